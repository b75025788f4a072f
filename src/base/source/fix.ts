/** Machine-applicable source edits, used for editor quick fixes and for the suggestions offered to agents. */
import { type Source, type Span, spanText } from "./text.ts";

/** Replaces `span` with `text`. */
export interface SourceEdit {
  readonly span: Span;
  readonly text: string;
}

export interface Fix {
  /** A menu label, such as "replace `tern` with `term`". */
  readonly title: string;
  /** The edits must be applied together and do not overlap. */
  readonly edits: readonly SourceEdit[];
}

/** The empty span at the start of `span`. */
export const spanBefore = (span: Span): Span => ({ ...span, end: span.start });
/** The empty span at the end of `span`. */
export const spanAfter = (span: Span): Span => ({ ...span, start: span.end });

const isWord = (text: string): boolean => /^[\p{L}\p{N}_]{2}$/u.test(text);
const quoted = (text: string): string => `\`${text.trim().replace(/\s+/g, " ")}\``;

/** Converts the line endings of `text` to CRLF if the first line of `source` ends in CRLF. */
export const withLineEndingsOf = (source: Source, text: string): string =>
  /^.*\r\n/.test(source.text) ? text.replace(/\r?\n/g, "\r\n") : text;

/** Creates a fix with a single edit. Adds spaces where words would otherwise merge: `!x` becomes `not x`. */
export function replace(span: Span, text: string): Fix {
  const old = spanText(span);
  const all = span.source.text;
  const left = isWord(all.charAt(span.start - 1) + text.charAt(0)) ? " " : "";
  const right = isWord(text.slice(-1) + all.charAt(span.end)) ? " " : "";
  const change = text === "" ? `remove ${quoted(old)}` : `replace ${quoted(old)} with ${quoted(text)}`;
  return {
    title: old === "" ? `insert ${quoted(text)}` : change,
    edits: [{ span, text: left + withLineEndingsOf(span.source, text) + right }],
  };
}

/** Applies `edits` to `text`. All edits must refer to that text. */
export function applyEdits(text: string, edits: readonly SourceEdit[]): string {
  return edits
    .toSorted((a, b) => b.span.start - a.span.start)
    .reduce((edited, edit) => edited.slice(0, edit.span.start) + edit.text + edited.slice(edit.span.end), text);
}
