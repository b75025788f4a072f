/**
 * Rejects characters that make the displayed text differ from the parsed text: bidirectional controls (CVE-2021-42574)
 * and line separators that only some editors display. They are errors everywhere, including in comments and strings.
 */
import { codePoint, type Diagnostic, type Source } from "../../../base/source/index.ts";

const names: Readonly<Record<string, string>> = {
  "\v": "vertical tab",
  "\f": "form feed",
  "\r": "a carriage return without a line feed",
  "\u0085": "next line",
  "\u061c": "Arabic letter mark",
  "\u200e": "left-to-right mark",
  "\u200f": "right-to-left mark",
  "\u2028": "line separator",
  "\u2029": "paragraph separator",
  "\u202a": "left-to-right embedding",
  "\u202b": "right-to-left embedding",
  "\u202c": "pop directional formatting",
  "\u202d": "left-to-right override",
  "\u202e": "right-to-left override",
  "\u2066": "left-to-right isolate",
  "\u2067": "right-to-left isolate",
  "\u2068": "first strong isolate",
  "\u2069": "pop directional isolate",
  "\ufeff": "zero-width no-break space",
};

// A byte order mark is allowed at the start of the file.
const hidden = /[\v\f\u0085\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]|\r(?!\n)|(?<!^)\ufeff/g;

export function hiddenCharacters(source: Source, limit: number): readonly Diagnostic[] {
  const found: Diagnostic[] = [];
  for (const { index, 0: character } of source.text.matchAll(hidden)) {
    if (found.length >= limit) break;
    const span = { source, start: index, end: index + 1 };
    found.push({
      rule: "hidden-character",
      span,
      message: `invisible character ${codePoint(character)} (${names[character]}) can change how the text is displayed`,
      hint: "remove it",
      fix: { title: `remove ${codePoint(character)}`, edits: [{ span, text: "" }] },
    });
  }
  return found;
}
