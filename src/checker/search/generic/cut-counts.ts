/** Counts of cut steps, indexed by bound. They are undefined if the search does not count by bound. */

export type CutCounts = readonly number[] | undefined;

/** Adds `factor` times `other` to `one`. Missing entries are 0. */
export function addCutCounts(one: CutCounts, other: CutCounts, factor = 1): CutCounts {
  if (!other) return one;
  const length = Math.max(one?.length ?? 0, other.length);
  return Array.from({ length }, (_none, at) => (one?.[at] ?? 0) + factor * (other[at] ?? 0));
}

/** Counts one step for this bound, if there is one. */
export function countCut(counts: number[] | undefined, bound: number | undefined): number[] | undefined {
  if (bound === undefined) return counts;
  const updated = counts ?? [];
  while (updated.length <= bound) updated.push(0);
  updated[bound]! += 1;
  return updated;
}
