/**
 * Helpers for lowering an expression against an expected type, and for reporting mismatches. Every expression form
 * lowers its operands with these. `expression` dispatches through the context, which avoids import cycles between the
 * forms.
 */

import { type Guidance, type Span, spanText } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { extentOfType, maxParts } from "../model/extent.ts";
import type { Expr } from "../model/model.ts";
import { join, showType } from "../model/relations.ts";
import { hasBag } from "../model/type-facts.ts";
import { bool, never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { withExactKeys } from "./map-joins.ts";
import { hasSetLiteral, isPlace, needsExpectedType } from "./open-types.ts";
import { missingSomeHint, optionAsValueHint } from "./option-hints.ts";

/** Lowers `node` in `scope`. `expected` is a hint for type inference and is not enforced. */
export function expression(context: Context, scope: Scope, node: Expression, expected?: Type): Expr {
  const result = withExactKeys(context, scope, node, context.lowerExpression(context, scope, node, expected), expected);
  // A type also doubles without any declaration, as in `let b = (a, a)`.
  if (extentOfType(result.type).parts > maxParts) {
    context.expansion.refuse("the type of this value", node.span);
    return context.poison(node.span);
  }
  context.listener?.expression(node, result.type, expected);
  if (node.kind === "call" && result.type.kind === "never") typeSkipped(context, scope, node.arguments);
  return context.resizing?.rewrite?.(result) ?? result;
}

/**
 * Lowers expressions that were skipped because of an error, so that a listener still gets their types. An editor needs
 * this for incomplete code such as `f(msg.`.
 */
export function typeSkipped(context: Context, scope: Scope, nodes: readonly Expression[]): void {
  for (const node of nodes) if (context.listener?.hasSeen(node) === false) expression(context, scope, node);
}

/** Lowers an expression that must be a Bool. */
export function condition(context: Context, scope: Scope, node: Expression): Expr {
  return typed(context, scope, node, bool, "the condition");
}

/**
 * Lowers an expression that must be compatible with `type`, ignoring ranges. `what` describes it in the error message.
 */
export function typed(context: Context, scope: Scope, node: Expression, type: Type, what: string, prefix = ""): Expr {
  const result = expression(context, scope, node, type);
  if (!context.fits(type, result.type)) {
    mismatch(context, result, type, what, prefix);
    return context.poison(result.span);
  }
  return result;
}

/** Reports a type mismatch. `prefix` is prepended to any suggested replacement of `found`. */
export function mismatch(context: Context, found: Expr, expected: Type, what: string, prefix = ""): void {
  context.report("type-mismatch", found.span, `${what} has the wrong type`, {
    // Arithmetic accepts any integer, so do not show the placeholder range.
    expected: showType(expected, expected.kind !== "int" || expected.high > expected.low),
    found: `${showType(found.type, false)}: \`${shorten(spanText(found.span))}\``,
    ...(missingSomeHint(found, expected, prefix) ??
      optionAsValueHint(found, expected) ??
      missingKeysHint(found, expected)),
  });
}

/** The hint for `{}` or a single value where a map is expected. */
function missingKeysHint({ type }: Expr, expected: Type): Guidance | undefined {
  if (expected.kind !== "map" || type.kind === "map") return undefined;
  return { hint: `a map has a value for every key; write \`{ k: … for k in ${showType(expected.key)} }\`` };
}

export function mismatchKind(context: Context, found: Expr, expected: string, guidance?: Guidance): void {
  if (found.type.kind === "never") return;
  context.report("type-mismatch", found.span, "this expression has the wrong type", {
    expected,
    found: `${showType(found.type, false)}: \`${shorten(spanText(found.span))}\``,
    ...guidance,
  });
}

/** Source text on one line and of limited length, for quoting in a message. */
export const shorten = (text: string): string =>
  (text.length > 60 ? `${text.slice(0, 57)}…` : text).replace(/\s+/g, " ");

/** Checks that two expressions have a common type, and reports an error if not. */
export function checkCommonType(
  context: Context,
  left: Expr,
  right: Expr,
  what: string,
  span: Span,
  needsOrder = false,
): boolean {
  if (context.fits(left.type, right.type)) return true;
  // Options are not ordered, so suggesting `Some(…)` would not help.
  const hintFor = needsOrder ? optionAsValueHint : missingSomeHint;
  const guidance = hintFor(right, left.type) ?? hintFor(left, right.type);
  const [one, other] = [showType(left.type, false), showType(right.type, false)];
  context.report("type-mismatch", span, `${what} have different types`, {
    expected: `the same type on both sides; left: ${one}`,
    found: `right: ${other}`,
    ...guidance,
    ...(one === other && {
      hint: `these are different types with the same name; convert between them with \`match x { A: B, … }\``,
    }),
  });
  return false;
}

/**
 * Lowers two expressions that must have a common type. The one whose type is known provides the expected type for the
 * other.
 */
export function lowerPair(
  context: Context,
  scope: Scope,
  left: Expression,
  right: Expression,
  expected?: Type,
): [Expr, Expr] {
  if (!expected && needsExpectedType(scope, left)) {
    const second = expression(context, scope, right);
    return [expression(context, scope, left, second.type.kind === "never" ? undefined : second.type), second];
  }
  // `{a, a}` is a bag if the other side is a bag.
  if (!expected && hasSetLiteral(left) && isPlace(right)) {
    const second = expression(context, scope, right);
    return [expression(context, scope, left, hasBag(second.type) ? second.type : undefined), second];
  }
  const first = expression(context, scope, left, expected);
  if (first.type.kind === "bag" && expected?.kind === "set")
    return [first, expression(context, scope, right, first.type)];
  return [first, expression(context, scope, right, expected ?? (first.type.kind === "never" ? undefined : first.type))];
}

/** Lowers expressions that must have a common type, and returns them with that type. */
export function itemList(
  context: Context,
  scope: Scope,
  nodes: readonly Expression[],
  hint: Type | undefined,
  what: string,
): { items: Expr[]; type: Type } {
  let type: Type = never;
  const known = nodes.find((node) => !needsExpectedType(scope, node));
  const itemHint =
    hint ??
    (known && nodes.some((node) => needsExpectedType(scope, node))
      ? expression(context, scope, known).type
      : undefined);
  const items = nodes.map((node) => {
    const item = expression(context, scope, node, itemHint ?? (type.kind === "never" ? undefined : type));
    if (context.fits(type, item.type)) type = join(type, item.type);
    else mismatch(context, item, type, what);
    return item;
  });
  return { items, type };
}

/**
 * Converts `value` for storage as `type`. Unless it is known to fit, it is wrapped in a run-time range and capacity
 * check.
 */
export function coerce(context: Context, value: Expr, type: Type, what: string, fits: boolean): Expr {
  if (!context.fits(type, value.type)) {
    mismatch(context, value, type, what);
    return value;
  }
  if (!fits || context.alwaysChecks(type)) return { kind: "checked", operand: value, type, span: value.span };
  context.declaredTypes.set(value, type);
  return value;
}

/** Reports a call with the wrong number of arguments. */
export function wrongCount(context: Context, node: Extract<Expression, { kind: "call" }>, expected: string): Expr {
  context.report("argument-count", node.span, `wrong number of arguments (got ${node.arguments.length})`, { expected });
  return context.poison(node.span);
}
