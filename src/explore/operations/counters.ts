/**
 * Finds the counters among the entries that look like a cache. A copy has the same value however often it is filled, but a
 * counter grows each time that an operation runs, and nothing can restore it.
 */

import { groupBy, without } from "../../base/support/index.ts";
import type { GeneratedValues } from "./generated-values.ts";
import { type Entry, entryPathOf, type RunOutcome } from "./run-outcome.ts";
import { leavesOf, type Tree } from "./trees.ts";

/** Redis keeps numbers as text. */
export const numbersIn = (tree: Tree): readonly number[] =>
  leavesOf(tree).flatMap((leaf) => (/^-?\d+(?:\.\d+)?$/.test(String(leaf)) ? Number(leaf) : []));

/**
 * The paths of the entries in which a number differs between one run of an operation and two. A number that has changed in
 * the same way in other data is a copy of that.
 */
export function countersIn(once: RunOutcome, twice: RunOutcome, generated: GeneratedValues): readonly string[] {
  const before = groupBy(once.entries, entryPathOf);
  const numbersOf = (entries: readonly Entry[]) =>
    entries.flatMap((entry) => numbersIn(generated.mask(entry, []).value));
  const changes = [...groupBy(twice.entries, entryPathOf)].flatMap(([path, entries]) => {
    const earlier = before.get(path);
    if (earlier?.length !== entries.length || twice.results.has(entries[0]!.owner)) return [];
    const [added, removed] = [without(entries, earlier, ({ key }) => key), without(earlier, entries, ({ key }) => key)];
    return { path, isHinted: entries[0]!.cacheHint, numbers: without(numbersOf(added), numbersOf(removed), String) };
  });
  const originals = changes.flatMap(({ isHinted, numbers }) => (isHinted ? [] : numbers));
  return changes.flatMap(({ path, isHinted, numbers }) =>
    isHinted && numbers.some((number) => !originals.includes(number)) ? path : [],
  );
}
