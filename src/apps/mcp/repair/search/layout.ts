/** Edits of statements, in a model or in code, that leave the text laid out as its author would. */
import { type Span, spanText } from "../../../../base/source/index.ts";
import { type CandidateFix, candidateFix } from "./search.ts";

/** A line break and the indentation, where `span` begins its line. */
export function breakBefore({ source: { text }, start }: Span): string | undefined {
  return /\r?\n[ \t]*$/.exec(text.slice(Math.max(0, text.lastIndexOf("\n", start - 1) - 1), start))?.[0];
}

/** Right behind `span`, and behind its comment if one ends the line. */
export function pastComment({ source, end }: Span): Span {
  const start = end + (/^[ \t]*\/\/.*/.exec(source.text.slice(end))?.[0].length ?? 0);
  return { source, start, end: start };
}

/** With its separator, and with its line if nothing else stands there. */
export function removal(span: Span, cost: number): CandidateFix {
  const [separator = "", lineEnd] = /^[,;]?[ \t]*(?=(\r?\n)?)/.exec(span.source.text.slice(span.end)) ?? [];
  const start = span.start - (lineEnd ? (breakBefore(span)?.length ?? 0) : 0);
  return candidateFix({ ...span, start, end: span.end + separator.length }, "", cost);
}

export function exchange(first: Span, second: Span, cost: number): CandidateFix {
  const between = first.source.text.slice(first.end, second.start);
  return candidateFix({ ...first, end: second.end }, spanText(second) + between + spanText(first), cost);
}

/** The place of the operator `sign` between its operands. */
export function signBetween(left: Span, sign: string): Span {
  const start = left.source.text.indexOf(sign, left.end);
  return { source: left.source, start, end: start + sign.length };
}
