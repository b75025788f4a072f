/** Lowers the lexicographic comparison of two tuples to comparisons of their components. */

import type { Span } from "../../../base/source/index.ts";
import { comparison, conjunctionOf, literalOf, localOf } from "../model/builders.ts";
import type { Expr, OrderOperator } from "../model/model.ts";
import { bool } from "../model/types.ts";
import type { Context } from "../names/context.ts";

/**
 * Each operand is bound to a local, so it is evaluated once and completely, as for `=`. The size of the result is
 * linear in the number of components.
 */
export function tupleOrder(context: Context, operator: OrderOperator, left: Expr, right: Expr, span: Span): Expr {
  const [first, second] = [context.local("left", left.type), context.local("right", right.type)];
  const pairs = componentPairs(localOf(first, span), localOf(second, span));
  const last = pairs.pop();
  const body = pairs.reduceRight(
    (rest: Expr, pair): Expr => {
      const decides = comparison(operator.startsWith("<") ? "<" : ">", ...pair, span);
      const continues = conjunctionOf([comparison("=", ...pair, span), rest], span);
      return { kind: "logic", operator: "or", operands: [decides, continues], type: bool, span };
    },
    last ? comparison(operator, ...last, span) : literalOf(false, span),
  );
  const inner: Expr = { kind: "letIn", local: second, value: right, body, type: bool, span };
  return { kind: "letIn", local: first, value: left, body: inner, order: operator, type: bool, span };
}

/** The components that are not tuples, in order. A type without values has none, since its code never runs. */
function componentPairs(left: Expr, right: Expr): [Expr, Expr][] {
  const [one, other] = [left.type, right.type];
  if (one.kind === "never" || other.kind === "never") return [];
  if (one.kind !== "tuple" || other.kind !== "tuple") return [[left, right]];
  return one.items.flatMap((type, at) => {
    const field = { kind: "field", name: String(at), span: left.span } as const;
    return componentPairs({ ...field, record: left, type }, { ...field, record: right, type: other.items[at]! });
  });
}
