/** Changes of a text that a program can make: the quick fixes of editors, and what agents are offered. */
import { type Source, type Span, spanText } from "./text.ts";

/** `text` takes the place of `span`. */
export interface SourceEdit {
  readonly span: Span;
  readonly text: string;
}

export interface Fix {
  /** For a menu: "replace `tern` with `term`". */
  readonly title: string;
  /** They belong together, and do not overlap. */
  readonly edits: readonly SourceEdit[];
}

export const before = (span: Span): Span => ({ ...span, end: span.start });
export const behind = (span: Span): Span => ({ ...span, start: span.end });

const isWord = (text: string): boolean => /^[\p{L}\p{N}_]{2}$/u.test(text);
const quoted = (text: string): string => `\`${text.trim().replace(/\s+/g, " ")}\``;

/** `text` as it is put into `source`: with CRLF, if its first line ends so. */
export const withLineEndsOf = (source: Source, text: string): string =>
  /^.*\r\n/.test(source.text) ? text.replace(/\r?\n/g, "\r\n") : text;

/** The fix of one edit. A word is kept apart from its neighbours: `!x` becomes `not x`. */
export function replace(span: Span, text: string): Fix {
  const old = spanText(span);
  const all = span.source.text;
  const left = isWord(all.charAt(span.start - 1) + text.charAt(0)) ? " " : "";
  const right = isWord(text.slice(-1) + all.charAt(span.end)) ? " " : "";
  const change = text === "" ? `remove ${quoted(old)}` : `replace ${quoted(old)} with ${quoted(text)}`;
  return {
    title: old === "" ? `insert ${quoted(text)}` : change,
    edits: [{ span, text: left + withLineEndsOf(span.source, text) + right }],
  };
}

/** `text` after `edits`, which are all of it. */
export function applyEdits(text: string, edits: readonly SourceEdit[]): string {
  return edits
    .toSorted((a, b) => b.span.start - a.span.start)
    .reduce((edited, edit) => edited.slice(0, edit.span.start) + edit.text + edited.slice(edit.span.end), text);
}
