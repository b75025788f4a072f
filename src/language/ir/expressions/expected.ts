/**
 * An expression with what is expected of it. Every form lowers its parts with these functions: `expression` goes by way of
 * the context, so that nobody here needs to know the other forms.
 */
import { type Guidance, type Span, spanText } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import type { Expr } from "../model/model.ts";
import { join, showType } from "../model/relations.ts";
import { bool, never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { isOpen, isPlace, isSetLiteral } from "./open-types.ts";
import { missingSomeHint, optionAsValueHint } from "./option-hints.ts";

/** The typed form of `node` in `scope`; `expected` is what its surroundings would like it to be. */
export function expression(context: Context, scope: Scope, node: Expression, expected?: Type): Expr {
  const result = context.lowerExpression(context, scope, node, expected);
  context.listener?.expression(node, result.type, expected);
  if (node.kind === "call" && result.type.kind === "never") typeSkipped(context, scope, node.arguments);
  return result;
}

/** What a mistake has made lowering pass over is of interest to a listener: in `f(msg.` an argument is still missing. */
export function typeSkipped(context: Context, scope: Scope, nodes: readonly Expression[]): void {
  for (const node of nodes) if (context.listener?.hasHeardOf(node) === false) expression(context, scope, node);
}

/** An expression that must be a Bool. */
export function condition(context: Context, scope: Scope, node: Expression): Expr {
  return typed(context, scope, node, bool, "a condition");
}

/** An expression that must be of a type, ranges aside. `what` names its place in the message. */
export function typed(context: Context, scope: Scope, node: Expression, type: Type, what: string, prefix = ""): Expr {
  const result = expression(context, scope, node, type);
  if (!context.fits(type, result.type)) {
    mismatch(context, result, type, what, prefix);
    return context.poison(result.span);
  }
  return result;
}

/** `prefix` is what a replacement of `found` must begin with. */
export function mismatch(context: Context, found: Expr, expected: Type, what: string, prefix = ""): void {
  context.report("type-mismatch", found.span, `${what} has the wrong type`, {
    // Operands of arithmetic are expected to be integers, whichever.
    expected: showType(expected, expected.kind !== "int" || expected.high > expected.low),
    found: `${showType(found.type, false)}: \`${shorten(spanText(found.span))}\``,
    ...(missingSomeHint(found, expected, prefix) ?? optionAsValueHint(found, expected)),
  });
}

export function mismatchKind(context: Context, found: Expr, expected: string, guidance?: Guidance): void {
  if (found.type.kind === "never") return;
  context.report("type-mismatch", found.span, "this has the wrong type", {
    expected,
    found: `${showType(found.type, false)}: \`${shorten(spanText(found.span))}\``,
    ...guidance,
  });
}

const shorten = (text: string) => (text.length > 60 ? `${text.slice(0, 57)}…` : text).replace(/\s+/g, " ");

/** Reports when two expressions that stand side by side can't have a common type. */
export function meet(context: Context, left: Expr, right: Expr, what: string, span: Span, needsOrder = false): boolean {
  if (context.fits(left.type, right.type)) return true;
  // Options have no order, so `Some(…)` would not help there.
  const hintFor = needsOrder ? optionAsValueHint : missingSomeHint;
  const guidance = hintFor(right, left.type) ?? hintFor(left, right.type);
  const [one, other] = [showType(left.type, false), showType(right.type, false)];
  context.report("type-mismatch", span, `${what} have different types`, {
    expected: `two of one type; left: ${one}`,
    found: `right: ${other}`,
    ...guidance,
    ...(one === other && {
      hint: `two types are called so, in two models or places: say which value is which, \`match x { A: B, … }\``,
    }),
  });
  return false;
}

/** Two expressions that must be alike: the one whose type is known gives the other its context. */
export function pair(
  context: Context,
  scope: Scope,
  left: Expression,
  right: Expression,
  expected?: Type,
): [Expr, Expr] {
  if (!expected && isOpen(scope, left)) {
    const second = expression(context, scope, right);
    return [expression(context, scope, left, second.type.kind === "never" ? undefined : second.type), second];
  }
  // `{a, a}` is a bag where the other side is one.
  if (!expected && isSetLiteral(left) && isPlace(right)) {
    const second = expression(context, scope, right);
    return [expression(context, scope, left, second.type.kind === "bag" ? second.type : undefined), second];
  }
  const first = expression(context, scope, left, expected);
  if (first.type.kind === "bag" && expected?.kind === "set")
    return [first, expression(context, scope, right, first.type)];
  return [first, expression(context, scope, right, expected ?? (first.type.kind === "never" ? undefined : first.type))];
}

/** Expressions that must all be alike, and the type that has them all. */
export function itemList(
  context: Context,
  scope: Scope,
  nodes: readonly Expression[],
  hint: Type | undefined,
  what: string,
): { items: Expr[]; type: Type } {
  let type: Type = never;
  const known = nodes.find((node) => !isOpen(scope, node));
  const context_ =
    hint ?? (known && nodes.some((node) => isOpen(scope, node)) ? expression(context, scope, known).type : undefined);
  const items = nodes.map((node) => {
    const item = expression(context, scope, node, context_ ?? (type.kind === "never" ? undefined : type));
    if (context.fits(type, item.type)) type = join(type, item.type);
    else mismatch(context, item, type, what);
    return item;
  });
  return { items, type };
}

/** Stores `value` in a place of type `type`: what may lie outside is checked when it happens. */
export function coerce(context: Context, value: Expr, type: Type, what: string, fits: boolean): Expr {
  if (!context.fits(type, value.type)) {
    mismatch(context, value, type, what);
    return value;
  }
  return fits ? value : { kind: "checked", operand: value, type, span: value.span };
}

/** Reports a call with too many or too few arguments. */
export function wrongCount(context: Context, node: Extract<Expression, { kind: "call" }>, expected: string): Expr {
  context.report("argument-count", node.span, `wrong number of arguments: ${node.arguments.length}`, { expected });
  return context.poison(node.span);
}
