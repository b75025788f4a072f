/** Reads a comparison of integers as a sum of terms, such as `2 * n - Max + 1` for `2 * n >= Max - 1`. */
import type { Expr } from "../../../language/ir/index.ts";

export type Comparison = Extract<Expr, { readonly kind: "compare" }>;

export interface LinearForm {
  /** Each expression that is not a sum or a multiple, with its factor. */
  readonly terms: readonly (readonly [Expr, number])[];
  readonly constant: number;
}

/** Returns the left side minus the right side. A literal that `varies` is a term. */
export function differenceOf({ left, right }: Comparison, varies: (literal: Expr) => boolean): LinearForm {
  const terms: [Expr, number][] = [];
  let constant = 0;
  const numberOf = (expr: Expr) => (expr.kind === "literal" && !varies(expr) ? Number(expr.value) : undefined);
  const add = (expr: Expr, factor: number): void => {
    const number = numberOf(expr);
    if (number !== undefined) constant += factor * number;
    else if (expr.kind === "arithmetic" && (expr.operator === "+" || expr.operator === "-")) {
      add(expr.left, factor);
      add(expr.right, expr.operator === "+" ? factor : -factor);
    } else if (expr.kind === "arithmetic" && expr.operator === "*" && (numberOf(expr.left) ?? numberOf(expr.right)))
      add(numberOf(expr.left) ? expr.right : expr.left, factor * (numberOf(expr.left) ?? numberOf(expr.right))!);
    else terms.push([expr, factor]);
  };
  add(left, 1);
  add(right, -1);
  return { terms, constant };
}
