/** Writes a linear form as a comparison of two sums. */
import { columnsOf, type Vector } from "./linear.ts";
import { type Quantity, quantityText } from "./quantities.ts";

export interface Summand {
  readonly factor: number;
  readonly quantity: Quantity;
}

/** Fields come first, and constants last. Summands that differ only in their case become one. */
export function summandsOf(form: Vector, quantities: readonly Quantity[]): readonly Summand[] {
  const summands: Summand[] = [];
  const restOf = ({ value, binders, conditions }: Quantity) => `${value} ${binders} ${conditions}`;
  for (const column of columnsOf(form)) {
    const [factor, quantity] = [form[column]!, quantities[column]!];
    const at = summands.findIndex(
      (one) =>
        one.factor === factor &&
        quantity.subject &&
        one.quantity.subject === quantity.subject &&
        restOf(one.quantity) === restOf(quantity),
    );
    if (at < 0) summands.push({ factor, quantity });
    else
      summands[at] = { factor, quantity: { ...quantity, cases: [...summands[at]!.quantity.cases, ...quantity.cases] } };
  }
  const rankOf = ({ quantity: { source, value, binders } }: Summand) =>
    !source ? 3 : !value || "network" in source ? 2 : Math.min(1, binders.length);
  return summands.sort((a, b) => rankOf(a) - rankOf(b));
}

/** Says that the summands add up to 0, or to at least 0. */
export function comparisonText(summands: readonly Summand[], isEquality: boolean): string {
  const textOf = ({ factor, quantity }: Summand) =>
    [`${Math.abs(factor)}`, quantityText(quantity)].filter((text) => text !== "1").join(" * ") || "1";
  const side = (sign: number) =>
    summands.flatMap((one) => (one.factor * sign > 0 ? textOf(one) : [])).join(" + ") || "0";
  const { factor } = summands[0]!;
  return isEquality ? `${side(factor)} = ${side(-factor)}` : `${side(-1)} ≤ ${side(1)}`;
}
