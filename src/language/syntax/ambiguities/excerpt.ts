/** Quotes source text in errors, and shows the groupings that it can have. */
import type { Fix, Source, Span } from "../../../base/source/index.ts";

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

/** One meaning of an expression: its text with parentheses, and the fix that inserts them. */
export interface Grouping {
  readonly text: string;
  readonly fix: Fix;
}

/** `whole`, with parentheses between each pair of `offsets`, which ascend. */
export function grouped(whole: Span, ...offsets: readonly number[]): Grouping {
  const { source } = whole;
  const text = [whole.start, ...offsets]
    .map((from, at) => excerpt(source, from, offsets[at] ?? whole.end))
    .map((part, at) => (at % 2 === 1 ? `(${part})` : part))
    .join(" ")
    .trim();
  const edits = offsets.map((start, at) => ({ span: { source, start, end: start }, text: at % 2 === 0 ? "(" : ")" }));
  return { text, fix: { title: `write \`${text}\``, edits } };
}
