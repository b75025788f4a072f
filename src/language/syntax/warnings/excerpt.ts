/** Quotes source text in warnings. */
import type { Source } from "../../../base/source/index.ts";

const maxWords = 16;

/** A part of an expression on one line, without comments. The middle of a long part is left out. */
export function excerpt({ text }: Source, start: number, end: number): string {
  const words = text
    .slice(start, end)
    .replace(/\/\/.*/g, "")
    .trim()
    .split(/\s+/);
  const half = maxWords / 2;
  return (words.length > maxWords ? [...words.slice(0, half), "…", ...words.slice(-half)] : words).join(" ");
}
