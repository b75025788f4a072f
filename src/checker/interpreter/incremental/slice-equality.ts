/**
 * Rewrites `a[i..j] = b[i..j]` to a quantifier over the positions, whose blocks are shared between slices. Comparing every
 * prefix of two logs then takes linear time instead of quadratic, and appending an entry does not invalidate the comparisons.
 */
import type { Expr, Local } from "../../../language/ir/index.ts";
import { maxEnumeratedValues } from "../values/domains.ts";
import { inputsOf } from "./inputs.ts";

type Comparison = Extract<Expr, { kind: "compare" }>;

/** No other local has this id. Rewritten comparisons do not nest, so they can share it. */
const positionId = -1000;

/** Whether a sequence expression is cheap enough to re-evaluate for each position. */
const isCheap = (expr: Expr): boolean =>
  expr.kind === "local" ||
  (expr.kind === "read" && (!expr.owner || ["local", "self", "member"].includes(expr.owner.kind))) ||
  (expr.kind === "old" && isCheap(expr.operand)) ||
  (expr.kind === "field" && isCheap(expr.record)) ||
  (expr.kind === "index" && isCheap(expr.collection) && isCheap(expr.index));

/** If `guard` holds, the slices are equal exactly when `itemwise` holds. Undefined for other comparisons. */
export function asItemwise(expr: Comparison): { readonly guard: Expr; readonly itemwise: Expr } | undefined {
  const { operator, left, right, span, type: bool } = expr;
  if ((operator !== "=" && operator !== "!=") || left.kind !== "slice" || right.kind !== "slice") return undefined;
  const { type } = left.sequence;
  if (type.kind !== "seq" || type.max > maxEnumeratedValues || !inputsOf(expr).readsState) return undefined;
  if (!isCheap(left.sequence) || !isCheap(right.sequence)) return undefined;

  const int = left.high.type;
  const compare = (operator: Comparison["operator"], left: Expr, right: Expr): Expr => ({
    kind: "compare",
    operator,
    left,
    right,
    type: bool,
    span,
  });
  const length = (sequence: Expr): Expr => ({ kind: "builtin", name: "len", arguments: [sequence], type: int, span });
  const operands = [
    compare("<=", { kind: "literal", value: 1, type: int, span }, left.low),
    compare("<=", left.high, length(left.sequence)),
    compare("=", left.low, right.low),
    compare("=", left.high, right.high),
    compare("<=", right.high, length(right.sequence)),
  ];
  const local: Local = { id: positionId, name: "position", type: int };
  const index: Expr = { kind: "local", local, type: int, span };
  const item = (collection: Expr): Expr => ({ kind: "index", collection, index, type: type.item, span });
  const domain: Expr = { kind: "range", low: left.low, high: left.high, type: { kind: "set", item: int }, span };
  return {
    guard: { kind: "logic", operator: "and", operands, type: bool, span },
    itemwise: {
      kind: "quantifier",
      quantifier: operator === "=" ? "forall" : "exists",
      binders: [{ local, domain }],
      body: compare(operator, item(left.sequence), item(right.sequence)),
      type: bool,
      span,
    },
  };
}
