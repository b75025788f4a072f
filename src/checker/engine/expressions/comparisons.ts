/** Compiles equality, ordering, membership, and the operators on sets and bags. */

import { assert } from "../../../base/support/index.ts";
import { type Expr, isTestedByStructure, subsetOperands } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { hold, truth } from "../code/values.ts";
import { equalValues } from "../values/equality.ts";
import { compareIntegers } from "../values/integers.ts";
import { caseParts, tagOf } from "../values/ordinals.ts";
import { combineBags, combineSets, isSubBag, isSubset } from "../values/sets.ts";
import { type Code, i32 } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { allPass, membershipTest } from "./membership.ts";

export function compare(expr: Extract<Expr, { kind: "compare" }>, scope: Scope): Code {
  const { routine } = scope;
  const { operator } = expr;
  if (operator === "=" || operator === "!=") {
    const same = equalTo(expr.left, expr.right, scope) ?? equalTo(expr.right, expr.left, scope);
    const code = same ?? equalValues(routine, evaluate(expr.left, scope), evaluate(expr.right, scope));
    return operator === "=" ? code : i32.eqz(code);
  }
  return compareIntegers(comparisons[operator], evaluate(expr.left, scope), evaluate(expr.right, scope));
}

/** Ordered members are compared by their numbers. */
const comparisons = { "<": "ltS", "<=": "leS", ">": "gtS", ">=": "geS" } as const;

/** A fast path for `left = Case(…)` and `left = []` that does not construct the right-hand value. */
function equalTo(left: Expr, right: Expr, scope: Scope): Code | undefined {
  const { routine } = scope;
  if (right.kind === "construct") {
    const whole = hold(routine, evaluate(left, scope));
    if (whole.value.type.kind !== "option" && whole.value.type.kind !== "variant") return undefined;
    if (whole.value.type.kind === "option" && whole.value.type.item.kind === "never") return undefined;
    return [whole.before, isCase(whole.value, right, scope)];
  }
  if (right.kind === "sequence" && right.items.length === 0) {
    const whole = hold(routine, evaluate(left, scope));
    return [whole.before, i32.eqz(tagOf(whole.value))];
  }
  return undefined;
}

/** Tests whether a held value is the given case with the given arguments. */
function isCase(whole: Value, expr: Extract<Expr, { kind: "construct" }>, scope: Scope): Code {
  const { routine } = scope;
  const values = expr.arguments.map((argument) => hold(routine, evaluate(argument, scope)));
  const parts = caseParts(routine, whole, expr.caseIndex);
  const same = i32.eq(tagOf(whole), i32.const(expr.caseIndex));
  const code = values.reduceRight<Code>((rest, { value }, at) => {
    const part = parts[at];
    assert(part, "each argument has a field");
    return i32.and(equalValues(routine, part, value), rest);
  }, i32.const(1));
  const before = values.map((value) => value.before);
  return [before, values.length === 0 ? same : when(same, code, i32.const(0), "i32")];
}

export function setOperation(expr: Extract<Expr, { kind: "setOperation" }>, scope: Scope): Value {
  const { routine } = scope;
  const { operator } = expr;
  if (operator === "in") return truth(isIn(expr.left, expr.right, scope));
  if (operator === "notin") return truth(i32.eqz(isIn(expr.left, expr.right, scope)));
  const operands = operator === "subset" ? subsetOperands(expr.left, expr.right) : ([expr.left, expr.right] as const);
  const left = evaluate(operands[0], scope);
  if (operator === "subset" && isTestedByStructure(operands[1])) {
    const items = hold(routine, left);
    const test = membershipTest(operands[1], scope);
    return truth([items.before, test.before, allPass(items.value, test, scope)]);
  }
  const right = evaluate(operands[1], scope);
  if (left.type.kind === "bag" || right.type.kind === "bag") {
    if (left.type.kind === "bag" && right.type.kind === "bag") {
      if (operator === "subset") return truth(isSubBag(routine, left, right));
      return combineBags(routine, operator, left, right);
    }
    assert(left.type.kind === "never" || right.type.kind === "never", "a bag is combined only with a bag");
    return operator === "union" && left.type.kind === "never" ? right : left;
  }
  if (operator === "subset") return truth(isSubset(routine, left, right));
  return combineSets(routine, operator, left, right);
}

function isIn(item: Expr, collection: Expr, scope: Scope): Code {
  const { routine } = scope;
  const held = hold(routine, evaluate(item, scope));
  if (collection.kind === "set" && collection.type.kind !== "bag") {
    // Evaluate all items, so that a failure does not depend on where the value is found.
    const tests = collection.items.map((candidate) => {
      if (candidate.kind === "construct" && (held.value.type.kind === "option" || held.value.type.kind === "variant")) {
        if (held.value.type.kind === "variant" || held.value.type.item.kind !== "never")
          return isCase(held.value, candidate, scope);
      }
      return equalValues(routine, held.value, evaluate(candidate, scope));
    });
    return [held.before, tests.reduce((sum, test) => i32.or(sum, test), i32.const(0))];
  }
  const { before, has } = membershipTest(collection, scope);
  return [held.before, before, has(held.value)];
}
