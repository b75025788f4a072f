/** Operations on lists in which the order does not matter. */
import { cached } from "./cached.ts";

/** `Map.groupBy`, which Node 20 does not have. */
export function groupBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) cached(groups, keyOf(item), () => []).push(item);
  return groups;
}

/** The first item with each key. */
export const distinct = <Item>(items: Iterable<Item>, keyOf: (item: Item) => string): Item[] =>
  Array.from(groupBy(items, keyOf).values(), ([first]) => first!);

/** The items of `all` that are left after one has been removed for each of `others` with the same key. */
export function without<Item>(all: readonly Item[], others: readonly Item[], key: (item: Item) => string): Item[] {
  const groups = groupBy(others, key);
  return all.filter((item) => groups.get(key(item))?.pop() === undefined);
}

/** Pairs the items of two lists, the most similar first. A negative similarity rules a pair out. */
export function pairsOf<Item>(
  ones: readonly Item[],
  others: readonly Item[],
  similarity: (one: Item, other: Item) => number,
): (readonly [Item, Item])[] {
  const candidates = ones.flatMap((one, left) =>
    others.map((other, right) => ({ left, right, score: similarity(one, other) })),
  );
  const [lefts, rights] = [new Set<number>(), new Set<number>()];
  return candidates
    .filter(({ score }) => score >= 0)
    .sort((one, other) => other.score - one.score)
    .flatMap(({ left, right }) => {
      if (lefts.has(left) || rights.has(right)) return [];
      lefts.add(left);
      rights.add(right);
      return [[ones[left]!, others[right]!] as const];
    });
}
