/** A MapReduce program that counts words. A word is a run of characters other than white space, and case matters. */
import { compareText, cutText, type Program, resultOnly, upTo } from "./program.ts";

type Count = readonly [word: string, count: number];

const countsIn = (blocks: readonly string[]): readonly Count[] => blocks.flatMap((block) => JSON.parse(block));

function add(totals: Map<string, number>, word: string, count: number): void {
  totals.set(word, (totals.get(word) ?? 0) + count);
}

/** The 32-bit FNV-1a hash, which assigns words to reduce tasks. */
function hash(word: string): number {
  let value = 0x811c9dc5;
  for (let at = 0; at < word.length; at++) value = Math.imul(value ^ word.charCodeAt(at), 0x01000193);
  return value >>> 0;
}

/** Combines the counts of a split before it partitions them (§4.3). */
function map(split: string, tasks: number): readonly string[] {
  const totals = new Map<string, number>();
  for (const [word] of split.matchAll(/\S+/g)) add(totals, word, 1);
  const parts = upTo(tasks).map((): Count[] => []);
  for (const count of totals) parts[hash(count[0]) % tasks]!.push(count);
  return parts.map((part) => JSON.stringify(part));
}

function reduce(blocks: readonly string[]): string {
  const totals = new Map<string, number>();
  for (const [word, count] of countsIn(blocks)) add(totals, word, count);
  return JSON.stringify([...totals]);
}

export const wordcount: Program = {
  kind: "MapReduce",
  split: (text, tasks) => ({ splits: cutText(text, tasks, /\s/), context: "" }),
  run: (input) =>
    input.stage === 1
      ? { blocks: map(input.split, input.tasks), active: false }
      : resultOnly(input, reduce(input.blocks)),
  format: (results) =>
    countsIn(results)
      .toSorted((one, other) => other[1] - one[1] || compareText(one[0], other[0]))
      .map(([word, count]) => `${word} ${count}`),
};
