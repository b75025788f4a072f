/** Remembers what comparisons have shown about unknown integers, so that `n < 10` cannot follow `n >= 50`. */
import { spanText } from "../../../base/source/index.ts";
import type { Expr, Variable } from "../../../language/ir/index.ts";
import { type Comparison, differenceOf } from "../sizes/linear-form.ts";

/** By the text of a sum of variables and growing parameters: its limits, which hold until one of the variables changes. */
export type Ranges = ReadonlyMap<string, { readonly low: number; readonly high: number; readonly reads: Variable[] }>;

const opposites: Record<string, string> = { "<": ">=", "<=": ">", ">": "<=", ">=": "<", "=": "!=", "!=": "=" };

/** Returns the ranges once a comparison has this truth value, or undefined if they rule that out. */
export function narrowed(
  ranges: Ranges,
  comparison: Comparison,
  truth: boolean,
  grows: (literal: Expr) => boolean,
): Ranges | undefined {
  if (comparison.left.type.kind !== "int" || comparison.right.type.kind !== "int") return ranges;
  const { terms, constant } = differenceOf(comparison, grows);
  const named: [string, number][] = [];
  const reads: Variable[] = [];
  for (const [term, factor] of terms)
    if (term.kind === "literal") named.push([`${spanText(term.span)}=${term.value}`, factor]);
    else if (term.kind === "read" && (term.variable.process?.members.length ?? 1) === 1) {
      named.push([`#${term.variable.id}`, factor]);
      reads.push(term.variable);
    } else return ranges;
  named.sort(([one], [other]) => (one < other ? -1 : 1));
  // `n < m` and `m > n` limit the same sum.
  const sign = named[0]![1] < 0 ? -1 : 1;
  const key = named.map(([name, factor]) => `${sign * factor}*${name}`).join("+");
  const operator = truth ? comparison.operator : opposites[comparison.operator]!;
  const { low: from = -Infinity, high: to = Infinity } = ranges.get(key) ?? {};
  if (operator === "!=") return from === to && sign * from + constant === 0 ? undefined : ranges;
  const least = (operator === ">" ? 1 : operator.startsWith("<") ? -Infinity : 0) - constant;
  const most = (operator === "<" ? -1 : operator.startsWith(">") ? Infinity : 0) - constant;
  const [low, high] = [Math.max(from, sign > 0 ? least : -most), Math.min(to, sign > 0 ? most : -least)];
  return low > high ? undefined : new Map(ranges).set(key, { low, high, reads });
}
