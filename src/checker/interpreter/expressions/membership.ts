/**
 * Evaluates `∈`, `∉` and `⊆` without building sets whose membership can be tested structurally (see
 * `language/ir/model/membership.ts`).
 */
import { Set as ImmutableSet, type List } from "immutable";
import {
  type Expr,
  inverseOf,
  isTestedByStructure,
  type SetComprehension,
  subsetOperands,
} from "../../../language/ir/index.ts";
import { findTypeMismatch } from "../values/domains.ts";
import { type CaseValue, equal, MapOrBag, type Value } from "../values/values.ts";
import { someAssignment } from "./bind.ts";
import { matchArm } from "./match.ts";
import { combine } from "./operators.ts";
import { evaluate, evaluateNumber, holds, type Scope } from "./scope.ts";

type MembershipTest = (value: Value) => boolean;

/** `value ∈ collection`. */
export const contains = (collection: Expr, value: Value, scope: Scope): boolean => testOf(collection, scope)(value);

/** `left ⊆ right`, of sets or of bags. */
export function isSubset(expr: Extract<Expr, { kind: "setOperation" }>, scope: Scope): boolean {
  const [left, right] = subsetOperands(expr.left, expr.right);
  const items = evaluate(left, scope);
  if (!isTestedByStructure(right)) return combine("subset", items, evaluate(right, scope)) as boolean;
  return allPass(items, testOf(right, scope));
}

/** Tests every item without short-circuiting, so that a model error does not depend on the order of the items. */
function allPass(set: Value, test: MembershipTest): boolean {
  let result = true;
  for (const item of set as ImmutableSet<Value>) if (!test(item)) result = false;
  return result;
}

/**
 * Returns a membership test. The collection's operands are evaluated eagerly, so that they fail as they would if it
 * were built.
 */
function testOf(collection: Expr, scope: Scope): MembershipTest {
  if (collection.kind === "set") {
    const items = collection.items.map((item) => evaluate(item, scope));
    return (value) => items.some((item) => equal(item, value));
  }
  if (collection.kind === "domain") return (value) => !findTypeMismatch(collection.of, value, scope.universe.order);
  if (collection.kind === "range") {
    const low = evaluateNumber(collection.low, scope);
    const high = evaluateNumber(collection.high, scope);
    return (value) => low <= (value as number) && (value as number) <= high;
  }
  const test = isTestedByStructure(collection) && structuralTest(collection, scope);
  if (!test) return builtTest(collection, scope);
  noteEvaluated(collection, scope);
  return test;
}

function operandTest(set: Expr, scope: Scope): MembershipTest {
  if (set.kind === "set" || set.kind === "domain" || set.kind === "range") noteEvaluated(set, scope);
  return testOf(set, scope);
}

/**
 * For coverage, a set that was tested counts as evaluated. Observers use only Boolean values, so an empty set will do.
 */
const noteEvaluated = (set: Expr, { evaluator }: Scope): void => evaluator.observer?.evaluated(set, ImmutableSet());

function builtTest(collection: Expr, scope: Scope): MembershipTest {
  const items = evaluate(collection, scope);
  if (items instanceof MapOrBag) return (value) => items.entries.has(value);
  return (value) => (items as ImmutableSet<Value> | List<Value>).includes(value);
}

function structuralTest(set: Expr, scope: Scope): MembershipTest | undefined {
  switch (set.kind) {
    case "builtin": {
      const isItem = operandTest(set.arguments[0]!, scope);
      return (value) => allPass(value, isItem);
    }
    case "setOperation": {
      const [inLeft, inRight] = [operandTest(set.left, scope), operandTest(set.right, scope)];
      if (set.operator === "union") return (value) => inLeft(value) || inRight(value);
      return (value) => inLeft(value) && inRight(value) === (set.operator === "intersect");
    }
    case "if":
      return operandTest(holds(set.condition, scope) ? set.then : set.otherwise, scope);
    case "match": {
      const inner = scope.withOwnLocals();
      return operandTest(matchArm(set.arms, evaluate(set.subject, scope) as CaseValue, inner), inner);
    }
    case "old":
      return operandTest(set.operand, scope.past());
    case "apply": {
      const values = set.arguments.map((argument) => evaluate(argument, scope));
      // The test runs later, possibly after another call of the same define has bound its parameters.
      const inner = (set.self ? scope.as(evaluate(set.self, scope) as string) : scope).withOwnLocals();
      for (const [at, { id }] of set.define.parameters.entries()) inner.locals.set(id, values[at]!);
      return operandTest(set.define.body, inner);
    }
    case "setOf":
      return comprehensionTest(set, scope);
    default:
      // The caller builds the set, which is always correct.
      return undefined;
  }
}

/** Returns a membership test for a comprehension, or undefined if the set is small enough to build. */
function comprehensionTest(set: SetComprehension, scope: Scope): MembershipTest | undefined {
  const { candidate, hasShape, parts, isSmall } = inverseOf(set);
  if (isSmall && holds(isSmall, scope)) return undefined;
  const { binders, where } = set;
  const inFirst = parts.has(binders[0]!.local.id) ? operandTest(binders[0]!.domain, scope) : undefined;
  return (value) => {
    scope.locals.set(candidate.id, value);
    if (!holds(hasShape, scope)) return false;
    const known = new Map([...parts].map(([id, part]) => [id, evaluate(part, scope)]));
    let isMember = false;
    const bindFrom = (at: number): false => {
      const binder = binders[at];
      const part = binder && known.get(binder.local.id);
      if (!binder) {
        if ((!where || holds(where, scope)) && equal(evaluate(set.value, scope), value)) isMember = true;
      } else if (part === undefined) someAssignment([binder], undefined, scope, () => bindFrom(at + 1));
      else if ((at === 0 ? inFirst! : operandTest(binder.domain, scope))(part)) {
        scope.locals.set(binder.local.id, part);
        bindFrom(at + 1);
      }
      return false;
    };
    bindFrom(0);
    return isMember;
  };
}
