/**
 * Vectors with one counter per site. Vector clocks and version vectors share these operations, and differ only in what
 * they count.
 */

/** A missing site has the count 0. */
export type Vector = { readonly [site: string]: number | undefined };

export type Order = "before" | "after" | "equal" | "concurrent";

const countOf = (vector: Vector, site: string): number => vector[site] ?? 0;

const isAhead = (one: Vector, other: Vector): boolean =>
  Object.keys(one).some((site) => countOf(one, site) > countOf(other, site));

/** Compares two vectors. For example, `before` means that `one` is before `other`. */
export function compare(one: Vector, other: Vector): Order {
  if (isAhead(one, other)) return isAhead(other, one) ? "concurrent" : "after";
  return isAhead(other, one) ? "before" : "equal";
}

export const increment = (vector: Vector, site: string): Vector => ({ ...vector, [site]: countOf(vector, site) + 1 });

/** The least upper bound. */
export const join = (one: Vector, other: Vector): Vector =>
  Object.fromEntries(
    Object.keys({ ...one, ...other }).map((site) => [site, Math.max(countOf(one, site), countOf(other, site))]),
  );
