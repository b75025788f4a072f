/** Quotes source text in warnings. */
import type { Source, Span } from "../../../base/source/index.ts";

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

/** The text of `whole`, with parentheses from `start` to `end`. */
export function grouped(whole: Span, start: number, end: number): string {
  const part = (from: number, to: number): string => excerpt(whole.source, from, to);
  return `${part(whole.start, start)} (${part(start, end)}) ${part(end, whole.end)}`.trim();
}
