/** Lines up the outcomes of one serial run with different random values, times and sequences, and finds what varies. */

import { pairsOf, without } from "../../base/support/index.ts";
import { type Entry, type RunOutcome, treeOfEntry } from "./run-outcome.ts";
import type { Sequence } from "./sequences.ts";
import { type Template, templateOf, wordsOf } from "./templates.ts";
import { type Fields, isFields, keyOf, List, type Tree } from "./trees.ts";

/** A key or a value that differs between the runs. */
export interface Variation {
  /** The path of a value, in which a generated key is the text of its template. For a key, the result of `keysPlace`. */
  readonly place: string;
  /** In the first run. */
  readonly value: string;
  readonly template: Template;
}

export interface Alignment {
  readonly variations: readonly Variation[];
  /** Whether the outcomes differ in nothing else. */
  readonly isComplete: boolean;
}

export const keysPlace = (place: string): string => `${place}\0keys`;

const isScalar = (tree: Tree): tree is string | number => typeof tree === "string" || typeof tree === "number";

/** The share of common words. */
export function similarityOf(one: string, other: string): number {
  const [ones, others] = [wordsOf(one), wordsOf(other)];
  return 1 - (2 * without(ones, others, String).length + others.length - ones.length) / (ones.length + others.length);
}

/** `sequences` are those that were shifted in the second run. */
export function align(first: RunOutcome, second: RunOutcome, sequences: readonly Sequence[]): Alignment {
  const variations: Variation[] = [];
  let isComplete = true;

  function alignSets<Item>(
    ones: readonly Item[],
    others: readonly Item[],
    key: (item: Item) => string,
    similarity = (one: Item, other: Item) => similarityOf(key(one), key(other)),
  ): readonly (readonly [Item, Item])[] {
    const pairs = pairsOf(without(ones, others, key), without(others, ones, key), similarity);
    isComplete &&= ones.length === others.length && pairs.length === without(ones, others, key).length;
    return pairs;
  }

  function alignFields(ones: Fields, others: Fields, place: string): void {
    for (const [key, part] of ones) if (others.has(key)) alignTrees(part, others.get(key) as Tree, `${place}.${key}`);
    const textOf = (key: string, fields: Fields) => `${key} ${keyOf(fields.get(key) as Tree)}`;
    const similarity = (one: string, other: string) => similarityOf(textOf(one, ones), textOf(other, others));
    for (const [one, other] of alignSets([...ones.keys()], [...others.keys()], String, similarity)) {
      const template = templateOf(one, other, sequences);
      variations.push({ place: keysPlace(place), value: one, template });
      alignTrees(ones.get(one) as Tree, others.get(other) as Tree, `${place}.${template.text}`);
    }
  }

  function alignTrees(one: Tree, other: Tree, place: string): void {
    if (one === other) return;
    if (isFields(one) && isFields(other)) alignFields(one, other, place);
    else if (isScalar(one) && isScalar(other) && typeof one === typeof other)
      variations.push({ place, value: String(one), template: templateOf(one, other, sequences) });
    else if (!(one instanceof List && other instanceof List) || one.items.length !== other.items.length)
      isComplete = false;
    else if (one.isOrdered)
      for (const [at, item] of one.items.entries()) alignTrees(item, other.items[at] as Tree, place);
    else for (const pair of alignSets(one.items, other.items, (item) => keyOf(item))) alignTrees(...pair, place);
  }

  const similarity = (one: Entry, other: Entry): number => {
    const hasSameKeys = String(one.keys) === String(other.keys);
    if (one.owner !== other.owner || one.kind === "status" || (one.kind === "row" && !hasSameKeys)) return -1;
    return Number(hasSameKeys) + similarityOf(String(one.keys), String(other.keys)) + similarityOf(one.key, other.key);
  };
  for (const [one, other] of alignSets(first.entries, second.entries, ({ key }) => key, similarity))
    alignTrees(treeOfEntry(one), treeOfEntry(other), one.owner);
  return { variations, isComplete };
}
