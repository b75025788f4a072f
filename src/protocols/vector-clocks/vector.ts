/** A count for each site. Vector clocks and version vectors have the same algebra, and differ in what they count. */

/** A site that is left out counts 0. */
export type Vector = { readonly [site: string]: number | undefined };

export type Order = "before" | "after" | "equal" | "concurrent";

const countOf = (vector: Vector, site: string): number => vector[site] ?? 0;

const isAhead = (one: Vector, other: Vector): boolean =>
  Object.keys(one).some((site) => countOf(one, site) > countOf(other, site));

/** Where the first stands, seen from the second. */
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
