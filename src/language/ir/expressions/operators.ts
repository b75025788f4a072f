/**
 * Lowers unary and binary operators: checks the operand types, and computes the range or element type of the result.
 */

import { foreignWordHint, replace, type Span, spanText } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import type { ArithmeticOperator, ComparisonOperator, Expr, TemporalOperator } from "../model/model.ts";
import { compatible, join, showType } from "../model/relations.ts";
import { hasBag, isOrderedType } from "../model/type-facts.ts";
import { bool, integer, never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { euclidean } from "../program/constants.ts";
import { checkCommonType, condition, expression, lowerPair, mismatch, mismatchKind, typed } from "./expected.ts";
import { hasSetLiteral, isPlace, needsExpectedType } from "./open-types.ts";
import { missingSomeHint, optionAsValueHint } from "./option-hints.ts";
import { tupleOrder } from "./tuple-order.ts";
import { collectionExpression } from "./type-values.ts";

type Binary = Extract<Expression, { kind: "binary" }>;

export function binaryExpression(context: Context, scope: Scope, node: Binary, expected?: Type): Expr {
  const { span } = node;
  switch (node.operator) {
    case "iff":
    case "implies": {
      const operands = [condition(context, scope, node.left), condition(context, scope, node.right)];
      return { kind: "logic", operator: node.operator, operands, type: bool, span };
    }
    case "leadsto":
    case "until":
      return temporal(context, scope, span, node.operator, node.symbol, [node.left, node.right]);
    case "=":
    case "!=":
    case "<":
    case "<=":
    case ">":
    case ">=":
      return comparison(context, scope, node, node.operator);
    case "in":
    case "notin":
      return membership(context, scope, node, node.operator);
    case "subset": {
      const [left, right] = sets(context, scope, node);
      if (left.type.kind === "never" || right.type.kind === "never") return context.poison(span, left, right);
      return { kind: "setOperation", operator: "subset", left, right, type: bool, span };
    }
    case "union":
    case "intersect":
    case "minus": {
      const [left, right] = sets(context, scope, node, expected);
      if (left.type.kind === "never" || right.type.kind === "never") return context.poison(span, left, right);
      const type = node.operator === "union" ? unionType(left.type, right.type) : left.type;
      return { kind: "setOperation", operator: node.operator, left, right, type, span };
    }
    case "..": {
      const low = typed(context, scope, node.left, integer(0, 0), "the lower bound of the range");
      const high = typed(context, scope, node.right, integer(0, 0), "the upper bound of the range");
      const item =
        low.type.kind === "int" && high.type.kind === "int"
          ? integer(low.type.low, Math.max(low.type.low, high.type.high))
          : never;
      return { kind: "range", low, high, type: { kind: "set", item }, span };
    }
    case "+":
      return plus(context, scope, node, expected);
    case "-":
    case "*":
    case "div":
    case "mod":
      return arithmetic(context, scope, node, node.operator);
  }
}

function comparison(context: Context, scope: Scope, node: Binary, operator: ComparisonOperator): Expr {
  const { span } = node;
  const [left, right] = lowerPair(context, scope, node.left, node.right);
  const needsOrder = operator !== "=" && operator !== "!=";
  if (!checkCommonType(context, left, right, `the two sides of \`${node.symbol}\``, span, needsOrder))
    return context.poison(span);
  if (needsOrder && ![left, right].every((side) => checkOrdered(context, node.symbol, side)))
    return context.poison(span);
  if (needsOrder && (left.type.kind === "tuple" || right.type.kind === "tuple"))
    return tupleOrder(context, operator, left, right, span);
  return { kind: "compare", operator, left, right, type: bool, span };
}

/**
 * Checks that `type`, which is that of the component of `operand` at `path`, is ordered, and reports an error if not.
 */
function checkOrdered(context: Context, symbol: string, operand: Expr, type = operand.type, path = ""): boolean {
  if (type.kind === "tuple")
    return type.items.every((item, at) => checkOrdered(context, symbol, operand, item, `${path}.${at}`));
  if (isOrdered(type)) return true;
  const part = path
    .split(".")
    .slice(1)
    .reduce((outer, at) => (outer.kind === "tuple" ? outer.items[Number(at)]! : outer), operand);
  const shown = showType(type, false);
  const what = path === "" ? `${shown}, which` : `this tuple: its component \`${path}\`, of type ${shown},`;
  context.report("unordered", part.span, `\`${symbol}\` cannot be applied to ${what} is not ordered`, {
    expected: "integers, members of a type declared `ordered`, or tuples of these",
  });
  return false;
}

const isOrdered = (type: Type): boolean => isOrderedType(type) || type.kind === "int" || type.kind === "never";

function membership(context: Context, scope: Scope, node: Binary, operator: "in" | "notin"): Expr {
  const { span } = node;
  let left: Expr;
  let right: Expr;
  if (needsExpectedType(scope, node.left) || (hasSetLiteral(node.left) && isPlace(node.right))) {
    right = collectionExpression(context, scope, node.right);
    const { type } = right;
    const item = type.kind === "set" || type.kind === "bag" || type.kind === "seq" ? type.item : undefined;
    left = expression(
      context,
      scope,
      node.left,
      needsExpectedType(scope, node.left) || (item && hasBag(item)) ? item : undefined,
    );
  } else {
    left = expression(context, scope, node.left);
    right = collectionExpression(
      context,
      scope,
      node.right,
      left.type.kind === "never" ? undefined : { kind: "set", item: left.type },
    );
  }
  if (right.type.kind !== "set" && right.type.kind !== "bag" && right.type.kind !== "seq") {
    const isLetBody = /\bin\s+$/.test(span.source.text.slice(Math.max(0, span.start - 40), span.start));
    const hint =
      "the first `in` ends the value of a `let`; put a membership test in parentheses: `let b = (x in S) in …`";
    mismatchKind(context, right, "a set, a bag, a sequence or a type", isLetBody ? { hint } : undefined);
    return context.poison(span, right);
  }
  if (!context.fits(left.type, right.type.item)) {
    context.report("type-mismatch", span, `the two sides of \`${node.symbol}\` have incompatible types`, {
      expected: `an element of the right side: ${showType(right.type.item, false)}`,
      found: showType(left.type, false),
      ...(missingSomeHint(left, right.type.item) ??
        (right.kind === "set" ? missingSomeHint(right, { kind: "set", item: left.type }) : undefined) ??
        optionAsValueHint(left, right.type.item)),
    });
    return context.poison(span);
  }
  return { kind: "setOperation", operator, left, right, type: bool, span };
}

function sets(context: Context, scope: Scope, node: Binary, expected?: Type): [Expr, Expr] {
  const [left, right] = lowerPair(context, scope, node.left, node.right, expected);
  for (const side of [left, right]) {
    if (side.type.kind !== "set" && side.type.kind !== "bag" && side.type.kind !== "never") {
      mismatchKind(context, side, "a set or a bag");
      return [context.poison(node.span), context.poison(node.span)];
    }
  }
  if (!checkCommonType(context, left, right, `the two sides of \`${node.symbol}\``, node.span)) {
    return [context.poison(node.span), context.poison(node.span)];
  }
  return [left, right];
}

function unionType(left: Type, right: Type): Type {
  if (left.kind === "bag" && right.kind === "bag")
    return { ...left, item: join(left.item, right.item), max: left.max + right.max };
  if (left.kind === "set" && right.kind === "set") return { kind: "set", item: join(left.item, right.item) };
  return left;
}

/** `+`, which adds integers or concatenates sequences. */
function plus(context: Context, scope: Scope, node: Binary, expected?: Type): Expr {
  const { span } = node;
  const sides = lowerPair(context, scope, node.left, node.right, expected?.kind === "seq" ? expected : undefined);
  if (sides.some(({ type }) => type.kind === "seq")) return concatenation(context, ...sides, span);
  const [left, right] = sides;
  if (isSetOrBag(left)) return rejectSetArithmetic(context, node, left, right);
  for (const side of sides)
    if (!compatible(integer(0, 0), side.type)) mismatch(context, side, integer(0, 0), "an operand of `+`");
  return { kind: "arithmetic", operator: "+", left, right, type: interval("+", left.type, right.type), span };
}

const isSetOrBag = ({ type }: Expr): boolean => type.kind === "set" || type.kind === "bag";
const setOperatorFor: Readonly<Record<string, string>> = { "+": "union", "-": "minus", "*": "intersect" };

function rejectSetArithmetic(context: Context, node: Binary, left: Expr, right: Expr): Expr {
  const operand = isSetOrBag(right) ? spanText(node.right.span) : `{${spanText(node.right.span)}}`;
  const text = `${spanText(node.left.span)} ${setOperatorFor[node.operator]} ${operand}`;
  context.report("type-mismatch", node.span, `\`${node.symbol}\` cannot be applied to a ${left.type.kind}`, {
    hint: `write \`${text.replace(/\s+/g, " ")}\``,
    fix: replace(node.span, text),
  });
  return context.poison(node.span);
}

function concatenation(context: Context, left: Expr, right: Expr, span: Span): Expr {
  if (left.type.kind === "seq" && right.type.kind === "seq" && context.fits(left.type, right.type)) {
    const type: Type = {
      kind: "seq",
      item: join(left.type.item, right.type.item),
      max: left.type.max + right.type.max,
    };
    return { kind: "builtin", name: "concat", arguments: [left, right], type, span };
  }
  const isItemOf = ({ type }: Expr, item: Expr) => type.kind === "seq" && compatible(type.item, item.type);
  const item = isItemOf(left, right) ? right : isItemOf(right, left) ? left : undefined;
  if (!item) checkCommonType(context, left, right, "the two sides of `+`", span);
  else if (item.type.kind !== "never")
    context.report("type-mismatch", item.span, "`+` concatenates two sequences, but this is a single element", {
      hint: `write \`[${spanText(item.span)}]\` for a sequence of one element`,
      fix: replace(item.span, `[${spanText(item.span)}]`),
    });
  return context.poison(span, left, right);
}

function arithmetic(context: Context, scope: Scope, node: Binary, operator: ArithmeticOperator): Expr {
  const { span } = node;
  const what = `an operand of \`${node.symbol}\``;
  const sides = [node.left, node.right].map((side) => expression(context, scope, side, integer(0, 0))) as [Expr, Expr];
  if (operator in setOperatorFor && isSetOrBag(sides[0])) return rejectSetArithmetic(context, node, ...sides);
  const [left, right] = sides.map((side) => {
    if (context.fits(integer(0, 0), side.type)) return side;
    mismatch(context, side, integer(0, 0), what);
    return context.poison(side.span);
  }) as [Expr, Expr];
  return { kind: "arithmetic", operator, left, right, type: interval(operator, left.type, right.type), span };
}

/** Computes the range of the result by interval arithmetic. Infinite bounds propagate. */
export function interval(operator: ArithmeticOperator, left: Type, right: Type): Type {
  if (left.kind !== "int" || right.kind !== "int") return never;
  const corners = (apply: (a: number, b: number) => number) => {
    const values = [
      apply(left.low, right.low),
      apply(left.low, right.high),
      apply(left.high, right.low),
      apply(left.high, right.high),
    ];
    const known = values.map((value) => (Number.isNaN(value) ? 0 : value));
    return integer(Math.min(...known), Math.max(...known));
  };
  switch (operator) {
    case "+":
      return integer(left.low + right.low, left.high + right.high);
    case "-":
      return integer(left.low - right.high, left.high - right.low);
    case "*":
      return corners((a, b) => a * b);
    case "div": {
      const largest = Math.max(Math.abs(left.low), Math.abs(left.high));
      if (right.low === right.high && right.low !== 0 && Number.isFinite(largest)) {
        return corners((a, b) => euclidean(a, b).quotient);
      }
      return integer(left.low >= 0 && right.low >= 0 ? 0 : -largest - 1, largest + 1);
    }
    case "mod": {
      const divisor = Math.max(Math.abs(right.low), Math.abs(right.high)) - 1;
      return integer(0, left.low >= 0 ? Math.min(left.high, Math.max(0, divisor)) : Math.max(0, divisor));
    }
  }
}

export function unaryExpression(context: Context, scope: Scope, node: Extract<Expression, { kind: "unary" }>): Expr {
  const { span } = node;
  switch (node.operator) {
    case "not":
      return { kind: "not", operand: condition(context, scope, node.operand), type: bool, span };
    case "negate": {
      const operand = typed(context, scope, node.operand, integer(0, 0), "the operand of `-`");
      const type = operand.type.kind === "int" ? integer(-operand.type.high, -operand.type.low) : never;
      return { kind: "negate", operand, type, span };
    }
    case "always":
    case "eventually":
      return temporal(context, scope, span, node.operator, node.symbol, [node.operand]);
  }
}

/** Type-checks a temporal operator. It is translated to a temporal formula later, when properties are lowered. */
export function temporal(
  context: Context,
  scope: Scope,
  span: Span,
  operator: TemporalOperator,
  symbol: string,
  operands: readonly Expression[],
): Expr {
  if (!scope.temporal) {
    context.report("temporal", span, `\`${symbol}\` is a temporal operator and cannot be used in a state formula`, {
      hint:
        operator === "initially" && scope.reads === "own"
          ? foreignWordHint("reset", "statement")
          : "use it in a `property` or an `axiom`",
    });
  }
  if (scope.usage) scope.usage.temporal = true;
  return {
    kind: "temporal",
    operator,
    operands: operands.map((operand) => condition(context, scope, operand)),
    type: bool,
    span,
  };
}
