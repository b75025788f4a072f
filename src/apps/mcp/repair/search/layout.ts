/** Helpers for editing statements, in a model or in code, while preserving the text's formatting. */
import { type Span, spanText } from "../../../../base/source/index.ts";
import { type CandidateFix, candidateFix } from "./search.ts";

/** Returns the line break and indentation before `span`, if it starts its line. */
export function breakBefore({ source: { text }, start }: Span): string | undefined {
  return /\r?\n[ \t]*$/.exec(text.slice(Math.max(0, text.lastIndexOf("\n", start - 1) - 1), start))?.[0];
}

/** Returns the empty span just after `span` and its trailing comment, if any. */
export function pastComment({ source, end }: Span): Span {
  const start = end + (/^[ \t]*\/\/.*/.exec(source.text.slice(end))?.[0].length ?? 0);
  return { source, start, end: start };
}

/** Removes `span` and its separator, and also its line if nothing else is on it. */
export function removal(span: Span, cost: number): CandidateFix {
  const [separator = "", lineEnd] = /^[,;]?[ \t]*(?=(\r?\n)?)/.exec(span.source.text.slice(span.end)) ?? [];
  const start = span.start - (lineEnd ? (breakBefore(span)?.length ?? 0) : 0);
  return candidateFix({ ...span, start, end: span.end + separator.length }, "", cost);
}

export function exchange(first: Span, second: Span, cost: number): CandidateFix {
  const between = first.source.text.slice(first.end, second.start);
  return candidateFix({ ...first, end: second.end }, spanText(second) + between + spanText(first), cost);
}

/** Returns the span of the operator `symbol` that follows `left`. */
export function operatorSpan(left: Span, symbol: string): Span {
  const start = left.source.text.indexOf(symbol, left.end);
  return { source: left.source, start, end: start + symbol.length };
}
