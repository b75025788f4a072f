/**
 * Recognizes commutative updates, such as `x := max(x, e)` and `if e > x { x := e }`. Updates of one kind give the same
 * result in every order, provided that their operands do not change. That includes errors:
 * - each kind moves the value in one direction, so some value is out of range exactly if the last one is;
 * - whatever is evaluated for only some values of the location, such as `e` in `x ∨ e`, cannot fail.
 */
import { canFail } from "../model/failing.ts";
import type { Expr } from "../model/model.ts";
import { asWritten, conjunctsOf, partsOf } from "../model/parts.ts";
import { constantText, isConstant } from "../model/type-values.ts";
import { type Access, isReadOf, isSameValue } from "./locations.ts";

export interface Operand {
  readonly expr: Expr;
  /** Whether the operand has no effect if it equals the location's value. */
  readonly isIdempotent?: boolean;
}

export interface Update {
  /** Undefined if the value stays the same. */
  readonly kind?: string;
  /** Everything that is evaluated, except the location itself. */
  readonly operands: readonly Operand[];
}

/** The update that stores `value` if all `conditions` hold. */
export function updateOf(place: Access, value: Expr, conditions: readonly Expr[]): Update | undefined {
  const update = guardedUpdate(place, conditions, unchecked(value));
  // A tuple can be out of range without being the largest.
  return isExtremum(update) && value.kind === "checked" && value.type.kind !== "int" ? undefined : update;
}

/** Whether storing `value` can fail, even if the operands of its update do not. */
export const canUpdateFail = (value: Expr, update: Update | undefined): boolean =>
  isExtremum(update) ? value.kind === "checked" : canFail(value);

/** Whether `value` is a constant, or has the form of `insert`, `remove`, `+=` or `-=`. */
export function isBasicUpdate(place: Access, value: Expr): boolean {
  const stored = unchecked(value);
  const isBasic =
    stored.kind === "arithmetic" || (stored.kind === "builtin" && ["insert", "remove"].includes(stored.name));
  return isBasic ? isReadOf(place, partsOf(stored)[0]!, Object.is) : isConstant(stored);
}

export const unchecked = (expr: Expr): Expr => (expr.kind === "checked" ? expr.operand : expr);

const isExtremum = (update: Update | undefined): boolean => update?.kind === "max" || update?.kind === "min";

/** Combines updates of one kind. */
function joined(one: Update | undefined, other: Update | undefined): Update | undefined {
  if (!one || !other || (one.kind && other.kind && one.kind !== other.kind)) return undefined;
  return { kind: one.kind ?? other.kind, operands: [...one.operands, ...other.operands] };
}

const reading = (exprs: readonly Expr[]): Update => ({ operands: exprs.map((expr) => ({ expr })) });

function updateIn(place: Access, value: Expr): Update | undefined {
  if (isConstant(value)) return { kind: `:= ${constantText(value)}`, operands: [] };
  if (isReadOf(place, value)) return { operands: [] };
  if (value.kind === "if") {
    const { condition, then, otherwise } = value;
    if (isReadOf(place, otherwise)) return guardedUpdate(place, conjunctsOf(condition), then);
    const selected = isReadOf(place, then) ? extremumOf(place, condition, otherwise, true) : undefined;
    return selected ?? joined(reading([condition]), joined(updateIn(place, then), updateIn(place, otherwise)));
  }
  const parts = operandsOf(value);
  for (const [at, part] of parts.entries()) {
    const inner = updateIn(place, part);
    const operator = inner && operatorOf(value, at);
    if (!operator) continue;
    const operands = parts.toSpliced(at, 1).map((expr) => ({ expr, isIdempotent: operator.isIdempotent }));
    const update = joined(inner, { kind: operator.kind, operands });
    if (update) return update;
  }
  return undefined;
}

/** The parts of `value`, where `max({a, b})` counts as `max(a, b)`. */
function operandsOf(value: Expr): readonly Expr[] {
  const parts = partsOf(value);
  return value.kind === "builtin" && parts.length === 1 && parts[0]!.kind === "set" ? partsOf(parts[0]!) : parts;
}

type Operator = Pick<Update, "kind"> & Pick<Operand, "isIdempotent">;

/** How `value` updates its operand at this position. */
function operatorOf(value: Expr, at: number): Operator | undefined {
  switch (value.kind) {
    case "builtin": {
      const { name } = value;
      if (name === "insert" || name === "remove")
        return at === 0 && value.type.kind !== "seq" ? { kind: name } : undefined;
      const isJoin = ["max", "min", "bitOr", "bitAnd"].includes(name) && operandsOf(value).length > 1;
      return isJoin ? { kind: name, isIdempotent: true } : undefined;
    }
    case "arithmetic": {
      const { operator } = value;
      const { type } = at === 0 ? value.right : value.left;
      if (operator !== "+" && (operator !== "-" || at > 0)) return undefined;
      if (type.kind !== "int" || (type.low < 0 && type.high > 0)) return undefined;
      return { kind: type.low >= 0 === (operator === "+") ? "up" : "down" };
    }
    case "setOperation": {
      const isSet = value.type.kind === "set";
      if (value.operator === "union") return { kind: "insert", isIdempotent: isSet };
      if (value.operator === "intersect") return { kind: isSet ? "remove" : "intersect", isIdempotent: true };
      return value.operator === "minus" && at === 0 ? { kind: "remove" } : undefined;
    }
    case "logic":
      if ((value.operator !== "and" && value.operator !== "or") || value.operands.slice(1).some(canFail))
        return undefined;
      return { kind: `:= ${value.operator === "or"}`, isIdempotent: true };
    case "apply": {
      // A definition that only combines its parameters, such as `larger(a, b) = if a > b then a else b`.
      const { parameters, body } = value.define;
      const root = parameters[value.self ? at - 1 : at];
      const update = root && updateIn({ root, steps: [] }, body);
      if (!update?.kind || update.operands.some(({ expr }) => expr.kind !== "local" || expr.local === root))
        return undefined;
      return { kind: update.kind, isIdempotent: update.operands.every(({ isIdempotent }) => isIdempotent) };
    }
    default:
      // Without an update, the orders of the loop are compared.
      return undefined;
  }
}

/** One of the conditions may read the location, in order to select an extremum or to skip an update without effect. */
function guardedUpdate(place: Access, conditions: readonly Expr[], value: Expr): Update | undefined {
  const plain = updateIn(place, value);
  const operands = conditions.map((condition, at): Operand => {
    // `if e { x := True }` is `x := x ∨ e`.
    const tested = value.kind === "literal" && testedFor(value.value, condition);
    return tested && !conditions.slice(at + 1).some(canFail)
      ? { expr: tested, isIdempotent: true }
      : { expr: condition };
  });
  for (const [at, condition] of conditions.entries()) {
    const update = isRedundant(place, condition, value) ? plain : extremumOf(place, condition, value, false);
    if (update && !conditions.slice(at + 1).some(canFail))
      return joined(update, { operands: operands.toSpliced(at, 1) });
  }
  return joined(plain, { operands });
}

/** The Boolean expression that equals `value` exactly if `condition` holds. */
function testedFor(value: boolean | number, condition: Expr): Expr | undefined {
  if (typeof value !== "boolean") return undefined;
  if (condition.kind === "not") return testedFor(!value, condition.operand);
  if (condition.kind === "compare" && ["=", "!="].includes(condition.operator)) {
    const { operator, left, right } = condition;
    if (right.kind === "literal" && left.type.kind === "bool")
      return testedFor(right.value === (operator === "=") ? value : !value, left);
  }
  return value ? condition : undefined;
}

/** Whether `condition` is false only if the location already has this value. */
function isRedundant(place: Access, condition: Expr, value: Expr): boolean {
  const tested = value.kind === "literal" && testedFor(!value.value, condition);
  if (tested) return isReadOf(place, tested);
  if (value.kind !== "builtin" || value.type.kind !== "set" || condition.kind !== "setOperation") return false;
  const [set, item] = value.arguments as readonly [Expr, Expr];
  return (
    ["notin insert", "in remove"].includes(`${condition.operator} ${value.name}`) &&
    isReadOf(place, set) &&
    isReadOf(place, condition.right) &&
    isSameValue(condition.left, item)
  );
}

/** Recognizes a condition that compares `value` with the location: `e > x`, or `x = None ∨ e > x.value` for `Some(e)`. */
function extremumOf(place: Access, condition: Expr, value: Expr, isNegated: boolean): Update | undefined {
  if (condition.kind === "not") return extremumOf(place, condition.operand, value, !isNegated);
  if (condition.kind !== "logic") return comparedWith((expr) => isReadOf(place, expr), condition, value, isNegated);
  const [test, comparison, ...others] = condition.operands as readonly [Expr, Expr, ...Expr[]];
  const [content] = value.kind === "construct" ? value.arguments : [];
  if (isNegated || condition.operator !== "or" || others.length > 0 || !content || !isNoneTest(place, test))
    return undefined;
  // The test can skip the comparison, and a later condition the assignment.
  if (canFail(content)) return undefined;
  return comparedWith((expr) => expr.kind === "valueOf" && isReadOf(place, expr.option), comparison, content, false);
}

function isNoneTest(place: Access, test: Expr): boolean {
  if (test.kind === "is") return test.caseIndex === 0 && isReadOf(place, test.operand);
  if (test.kind !== "compare" || test.operator !== "=") return false;
  return isReadOf(place, test.left) && test.right.kind === "construct" && test.right.caseIndex === 0;
}

function comparedWith(
  isOld: (expr: Expr) => boolean,
  condition: Expr,
  value: Expr,
  isNegated: boolean,
): Update | undefined {
  const comparison = asWritten(condition);
  if (comparison.kind !== "compare" || comparison.operator === "=" || comparison.operator === "!=") return undefined;
  const { operator, left, right } = comparison;
  const [larger, smaller] = operator.startsWith(">") === isNegated ? [right, left] : [left, right];
  const operands = [{ expr: value, isIdempotent: true }];
  if (isOld(smaller) && isSameValue(larger, value)) return { kind: "max", operands };
  return isOld(larger) && isSameValue(smaller, value) ? { kind: "min", operands } : undefined;
}
