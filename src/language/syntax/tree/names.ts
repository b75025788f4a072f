/** The leaves of the syntax tree: names, strings, comments and citations. */
import type { Span } from "../../../base/source/index.ts";

/** An identifier and its location. The name of a part of a component has dots: `Data.Append`. */
export interface Name {
  readonly text: string;
  readonly span: Span;
}

/** A string literal. `value` has the quotes removed and the escapes decoded. */
export interface Text {
  readonly value: string;
  readonly span: Span;
}

/** A comment. `doc` is true for `///`. `text` is the text after the slashes, without trailing whitespace. */
export interface Comment {
  readonly doc: boolean;
  readonly text: string;
  readonly span: Span;
}

/** `cites "title", "section"`. */
export interface Cites {
  readonly texts: readonly Text[];
  readonly span: Span;
}
