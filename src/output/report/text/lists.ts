/** Lays out lists in a limited number of lines, without breaking their items. */

import { count } from "./numbers.ts";
import { displayWidth, wrap } from "./width.ts";

/**
 * Joins `pieces` with spaces into lines of at most `width` columns. Only a piece that is longer than a line is broken.
 */
export function packLines(pieces: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const piece of pieces.flatMap((one) => wrap(one, width))) {
    const last = lines.at(-1);
    if (last !== undefined && displayWidth(`${last} ${piece}`) <= width) lines[lines.length - 1] = `${last} ${piece}`;
    else lines.push(piece);
  }
  return lines;
}

/** Appends `separator` to every item but the last. */
export const separated = (items: readonly string[], separator = ","): readonly string[] =>
  items.map((item, at) => (at < items.length - 1 ? item + separator : item));

/** The first `shown` items as pieces for `packLines`, followed by the number of the others: `A,`, `B`, `and 3 more`. */
export const firstItems = (items: readonly string[], shown: number): readonly string[] => [
  ...separated(items.slice(0, shown)),
  ...(shown < items.length ? [`and ${count(items.length - shown)} more`] : []),
];

/** Fills lines with facts that are separated by dots. */
export const factLines = (facts: readonly string[], width: number): readonly string[] =>
  packLines(separated(facts, " ·"), width).map((line) => line.replace(/ ·$/, ""));
