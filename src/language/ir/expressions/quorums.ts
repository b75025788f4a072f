/** Lowers `isQuorum`: finds the whole if it is not given, and whether the set can have elements outside it. */
import { type Span, spanText } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import type { Expr } from "../model/model.ts";
import { partsOf } from "../model/parts.ts";
import { includes, join, showType } from "../model/relations.ts";
import { boundedPartsOf, cardinality } from "../model/type-facts.ts";
import { bool, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { alwaysIncludes, declaredItemTypes } from "./declared-types.ts";
import { checkCommonType, expression, lowerPair, mismatchKind, shorten, wrongCount } from "./expected.ts";

export function isQuorum(context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>): Expr {
  const { span } = node;
  const [first, second] = node.arguments;
  if (!first || node.arguments.length > 2) return wrongCount(context, node, "isQuorum(set) or isQuorum(set, of)");
  const [set, given] = second
    ? lowerPair(context, scope, first, second)
    : [expression(context, scope, first), undefined];
  if (set.type.kind !== "set") {
    mismatchKind(context, set, "a set");
    return context.poison(span, set);
  }
  if (
    given &&
    (given.type.kind === "never" || !checkCommonType(context, set, given, "the two sets of `isQuorum`", span))
  )
    return context.poison(span, given);
  const whole = given ?? implicitWhole(context, set, set.type.item, span);
  if (!given) recordWhole(context, set, whole, first.span);
  const call = { kind: "builtin", name: "isQuorum", arguments: [set, whole], type: bool, span } as const;
  return isSubset(context, set, whole) ? { ...call, isSubset: true } : call;
}

/** The values of the declared type of the elements. It is an error if that type is not evident. */
function implicitWhole(context: Context, set: Expr, inferred: Type, span: Span): Expr {
  const valuesOf = (of: Type): Expr => ({ kind: "domain", of, type: { kind: "set", item: of }, span });
  const report = (message: string): void =>
    context.reportAmbiguity({
      rule: "quorum-whole",
      span,
      message,
      hint: `give the set of all voters as the second argument: \`isQuorum(${shorten(spanText(set.span))}, …)\``,
    });
  if (inferred.kind === "never") return valuesOf(inferred);
  const { types, areDeclared, areRanges, areInConflict } = declaredItemTypes(context, set);
  if (!areDeclared || (areRanges && types.length === 1 && mayExceed(set, types[0]!))) {
    report("the elements of this set have no declared type, so `isQuorum` has to guess the whole from their values");
    // `join` copies the type without the formulas of its bounds, so that a proof is refused.
    return valuesOf(join(inferred, inferred));
  }
  const whole = types
    .map((type) => valuesOf(!context.sizes && includes(type, inferred) && includes(inferred, type) ? inferred : type))
    .reduce((left, right) => ({
      kind: "setOperation",
      operator: "union",
      left,
      right,
      type: join(left.type, right.type),
      span,
    }));
  const widest = types.find((type) => types.every((other) => includes(type, other)));
  if (areInConflict || !widest)
    report(
      `this set combines different types, so \`isQuorum\` takes ${types.map((type) => showType(type)).join(" and ")} as the whole`,
    );
  else if (mayExceed(set, widest))
    report(`this set may have elements outside ${showType(widest)}, which \`isQuorum\` does not count`);
  return whole;
}

/** Keeps the whole of a computed set of integers for the verdict. */
function recordWhole(context: Context, set: Expr, whole: Expr, span: Span): void {
  const typesOf = (part: Expr): readonly Type[] =>
    part.kind === "domain" ? [part.of] : partsOf(part).flatMap(typesOf);
  const types = typesOf(whole);
  if (isComputed(context, set) && types.some((type) => boundedPartsOf(type).length > 0))
    context.inferredWholes = [...context.inferredWholes, { span, types }];
}

/** Whether no declaration gives the type of the set itself. */
function isComputed(context: Context, written: Expr): boolean {
  const set = withoutNames(written);
  const binding = set.kind === "local" ? context.bindings.get(set.local.id) : undefined;
  if (set.kind === "local") return binding !== undefined && !("declared" in binding);
  return !hasDeclaredType(set) && set.kind !== "checked" && !context.declaredTypes.has(set);
}

/** Whether the bounds of the elements are known, and reach beyond `type`. */
function mayExceed(written: Expr, type: Type): boolean {
  const set = withoutNames(written);
  if (set.kind === "setOperation") return !isLimitedBy(set, (operand) => !mayExceed(operand, type));
  return set.type.kind === "set" && Number.isFinite(cardinality(set.type.item)) && !includes(type, set.type.item);
}

/** Whether the result of a set operation is within some set, given which operands are. */
function isLimitedBy(
  { operator, left, right }: Extract<Expr, { kind: "setOperation" }>,
  isWithin: (operand: Expr) => boolean,
): boolean {
  if (operator === "intersect") return isWithin(left) || isWithin(right);
  return isWithin(left) && (operator === "minus" || isWithin(right));
}

/** Replaces a definition that has no parameters, and no other `self`, by its body. */
const withoutNames = (expr: Expr): Expr =>
  expr.kind === "apply" && expr.arguments.length === 0 && (!expr.self || expr.self.kind === "self")
    ? withoutNames(expr.define.body)
    : expr;

/** Whether every element of `written` is evidently in `whole`, in every state and at every size. */
function isSubset(context: Context, written: Expr, whole: Expr): boolean {
  const [set, all] = [withoutNames(written), withoutNames(whole)];
  if (isSame(set, all)) return true;
  if (set.type.kind === "set" && all.type.kind === "set" && hasAllValues(all)) {
    const isReliable = !context.alwaysChecks(all.type.item) || (all.kind === "domain" && hasDeclaredType(set));
    if (isReliable && alwaysIncludes(context, all.type.item, set.type.item)) return true;
  }
  if (set.kind === "setOperation") return isLimitedBy(set, (operand) => isSubset(context, operand, all));
  if (set.kind !== "setOf") return false;
  const { value, binders } = set;
  return binders.some(
    ({ local, domain }) => value.kind === "local" && value.local.id === local.id && isSubset(context, domain, all),
  );
}

const constantOf = ({ type }: Expr): number | undefined =>
  type.kind === "int" && type.low === type.high ? type.low : undefined;

/** Whether the set consists of all values of its element type. */
function hasAllValues(set: Expr): boolean {
  if (set.kind === "range") return (constantOf(set.low) ?? Infinity) <= (constantOf(set.high) ?? -Infinity);
  if (set.kind !== "set" || set.type.kind !== "set") return set.kind === "domain";
  const values = new Set(set.items.map(constantOf));
  return !values.has(undefined) && values.size === cardinality(set.type.item);
}

/** Whether `value` is a type, a variable or a part of one. */
function hasDeclaredType(value: Expr): boolean {
  if (value.kind === "old") return hasDeclaredType(value.operand);
  if (value.kind === "field") return hasDeclaredType(value.record);
  return value.kind === "index" ? hasDeclaredType(value.collection) : value.kind === "read" || value.kind === "domain";
}

/** Whether two expressions evidently have the same value. */
function isSame(one: Expr, other: Expr): boolean {
  if (one === other) return true;
  const [parts, others] = [partsOf(one), partsOf(other)];
  return (
    one.kind === other.kind &&
    identityOf(one) === identityOf(other) &&
    parts.length === others.length &&
    parts.every((part, at) => isSame(part, others[at]!))
  );
}

/** What determines the value of an expression, apart from its kind and its parts. */
function identityOf(expr: Expr): unknown {
  switch (expr.kind) {
    case "local":
      return expr.local.id;
    case "read":
      return expr.variable;
    case "apply":
      return expr.define;
    case "literal":
      return JSON.stringify(expr.size ?? expr.value);
    case "member":
    case "field":
    case "caseField":
      return expr.name;
    case "arithmetic":
    case "setOperation":
      return expr.operator;
    case "self":
    case "index":
    case "valueOf":
    case "old":
    case "range":
    case "checked":
      return undefined;
    default:
      // Such an expression equals only itself, so the set is intersected with the whole.
      return expr;
  }
}
