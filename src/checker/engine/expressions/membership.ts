/**
 * Compiles membership tests for sets that are tested structurally (see `language/ir/model/membership.ts`). It evaluates
 * the same operands as the interpreter's `membership.ts`, so that the same evaluations fail.
 */
import {
  type Expr,
  haveSameKeys,
  inverseOf,
  isTestedByStructure,
  type SetComprehension,
  withKeysOf,
} from "../../../language/ir/index.ts";
import { evaluate, holds } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { hold } from "../code/values.ts";
import { joinTypes } from "../layout/shapes.ts";
import { asParameter, convert, fits } from "../values/conversion.ts";
import { equalValues } from "../values/equality.ts";
import { compareIntegers } from "../values/integers.ts";
import { eachItem, itemTypeOf } from "../values/items.ts";
import { hasItem } from "../values/sets.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { bindArm, selectArm } from "./branching.ts";
import { eachInDomain } from "./comprehensions.ts";
import { enterDefine } from "./defines.ts";

interface MembershipTest {
  /** Evaluates the set's operands. It runs once, before any test. */
  readonly before: Code;
  /** Returns code that leaves 1 if a held value is a member, otherwise 0. */
  readonly has: (value: Value) => Code;
}

export function membershipTest(set: Expr, scope: Scope): MembershipTest {
  const { routine } = scope;
  if (set.kind === "domain") return { before: [], has: (value) => fits(routine, value, set.of) ?? i32.const(1) };
  if (set.kind === "range") {
    const low = hold(routine, evaluate(set.low, scope));
    const high = hold(routine, evaluate(set.high, scope));
    return {
      before: [low.before, high.before],
      has: (value) => i32.and(compareIntegers("leS", low.value, value), compareIntegers("leS", value, high.value)),
    };
  }
  return (isTestedByStructure(set) && structuralTest(set, scope)) || builtTest(set, scope);
}

/** Tests whether every item of a held set is a member. Like the interpreter, it does not short-circuit. */
export function allPass(set: Value, { has }: MembershipTest, { routine }: Scope): Code {
  if (itemTypeOf(set.type).kind === "never") return i32.const(1);
  const result = routine.local();
  return [
    local.set(result, i32.const(1)),
    eachItem(routine, set, (item) => local.set(result, i32.and(has(item), local.get(result)))),
    local.get(result),
  ];
}

function builtTest(set: Expr, scope: Scope): MembershipTest {
  const { before, value: items } = hold(scope.routine, evaluate(set, scope));
  return { before, has: (value) => hasItem(scope.routine, items, value) };
}

/**
 * Copies the bindings. A test is generated after its operands, and by then the same definition may have been bound to
 * other arguments.
 */
const withOwnNames = (scope: Scope): Scope => ({ ...scope, names: new Map(scope.names) });

function structuralTest(set: Expr, scope: Scope): MembershipTest | undefined {
  const { routine } = scope;
  switch (set.kind) {
    case "builtin": {
      const items = membershipTest(set.arguments[0]!, scope);
      return { before: items.before, has: (value) => allPass(value, items, scope) };
    }
    case "setOperation": {
      const [left, right] = [membershipTest(set.left, scope), membershipTest(set.right, scope)];
      const has = (value: Value): Code => {
        const [inLeft, inRight] = [left.has(value), right.has(value)];
        if (set.operator === "union") return when(inLeft, i32.const(1), inRight, "i32");
        return when(inLeft, set.operator === "intersect" ? inRight : i32.eqz(inRight), i32.const(0), "i32");
      };
      return { before: [left.before, right.before], has };
    }
    case "if":
      return either(set.condition, membershipTest(set.then, scope), membershipTest(set.otherwise, scope), scope);
    case "match": {
      const subject = hold(routine, evaluate(set.subject, scope));
      const tests = set.arms.map((arm) => {
        const inner = withOwnNames(scope);
        bindArm(arm, subject.value, inner);
        return membershipTest(arm.body, inner);
      });
      const select = (code: (test: MembershipTest) => Code) => selectArm(set.arms, subject.value, tests.map(code));
      const result = routine.local();
      return {
        before: [subject.before, select(({ before }) => before)],
        has: (value) => [select(({ has }) => local.set(result, has(value))), local.get(result)],
      };
    }
    case "old":
      return membershipTest(set.operand, { ...scope, state: scope.past, changes: false });
    case "apply": {
      const call = enterDefine(set, withOwnNames(scope));
      const { before, has } = membershipTest(set.define.body, call.inner);
      return { before: [call.before, before], has };
    }
    case "setOf": {
      const { isSmall } = inverseOf(set);
      const test = comprehensionTest(set, scope);
      return isSmall ? either(isSmall, builtTest(set, scope), test, scope) : test;
    }
    default:
      // The caller builds the set, which is always correct.
      return undefined;
  }
}

function either(condition: Expr, then: MembershipTest, otherwise: MembershipTest, scope: Scope): MembershipTest {
  const chosen = scope.routine.local();
  return {
    before: when(local.tee(chosen, holds(condition, scope)), then.before, otherwise.before),
    has: (value) => when(local.get(chosen), then.has(value), otherwise.has(value), "i32"),
  };
}

function comprehensionTest(set: SetComprehension, scope: Scope): MembershipTest {
  const { routine, names } = scope;
  const { binders, where } = set;
  const { candidate, hasShape, parts } = inverseOf(set);
  const first = parts.has(binders[0]!.local.id) ? membershipTest(binders[0]!.domain, scope) : undefined;
  const has = (value: Value): Code => {
    if (!haveSameKeys(value.type, candidate.type)) {
      const type = withKeysOf(value.type, candidate.type);
      return when(fits(routine, value, type) ?? i32.const(1), has(convert(routine, value, type)), i32.const(0), "i32");
    }
    // `{}` and `None` get the item type that `where` expects.
    const whole = hold(routine, asParameter(routine, value, joinTypes(value.type, candidate.type)));
    names.set(candidate.id, whole.value);
    const shaped = holds(hasShape, scope);
    const known = new Map([...parts].map(([id, part]) => [id, hold(routine, evaluate(part, scope))]));
    const isMember = routine.local();
    const bindFrom = (at: number): Code => {
      const binder = binders[at];
      if (!binder) {
        const isEqual = equalValues(routine, evaluate(set.value, scope), whole.value);
        const found = when(isEqual, local.set(isMember, i32.const(1)));
        return where ? when(holds(where, scope), found) : found;
      }
      const bindRest = (item: Value): Code => {
        names.set(binder.local.id, item);
        return bindFrom(at + 1);
      };
      const part = known.get(binder.local.id)?.value;
      if (!part) return eachInDomain(binder.domain, scope, bindRest);
      const domain = at === 0 ? { ...first!, before: [] } : membershipTest(binder.domain, scope);
      return [domain.before, when(domain.has(part), bindRest(part))];
    };
    return [
      whole.before,
      local.set(isMember, i32.const(0)),
      when(shaped, [[...known.values()].map(({ before }) => before), bindFrom(0)]),
      local.get(isMember),
    ];
  };
  return { before: first?.before ?? [], has };
}
