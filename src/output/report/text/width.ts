/**
 * Measures, pads, crops and wraps text by terminal columns. Chinese characters and most emoji take two columns,
 * combining marks none, and ∀ and ∧ one. All terminal alignment must use these functions, never a string's length.
 */

import { eastAsianWidth } from "get-east-asian-width";
import { printable } from "./escape.ts";
import { isUnbreakable, wordsOf } from "./words.ts";

const markOrFormat = /^[\p{Mn}\p{Me}\p{Cf}]$/u;

function characterWidth(character: string): number {
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x300) return 1;
  return markOrFormat.test(character) ? 0 : eastAsianWidth(code);
}

/** Returns the width of `printable(text)` in terminal columns. */
export function displayWidth(text: string): number {
  let width = 0;
  for (const character of printable(text)) width += characterWidth(character);
  return width;
}

/** Pads `text` with trailing spaces to `width` columns. */
export function pad(text: string, width: number): string {
  return printable(text) + " ".repeat(Math.max(0, width - displayWidth(text)));
}

/** Truncates `text` to at most `width` columns, ending with an ellipsis if anything was cut. */
export function crop(text: string, width: number): string {
  const shown = printable(text);
  if (displayWidth(shown) <= width) return shown;
  let taken = "";
  let used = 0;
  for (const character of shown) {
    used += characterWidth(character);
    if (used > width - 1) break;
    taken += character;
  }
  return `${taken}…`;
}

/**
 * Wraps `text` to lines of at most `width` columns. It breaks at spaces, or inside a word that is longer than a line.
 * A path or a command stays whole, even if it is longer.
 */
export function wrap(text: string, width: number, indent = ""): readonly string[] {
  const limit = Math.max(8, width);
  const lines: string[] = [];
  let line = "";
  const push = () => {
    lines.push(line.trimEnd());
    line = indent;
  };
  for (const word of wordsOf(printable(text))) {
    if (displayWidth(line) + displayWidth(word.trimEnd()) > limit && line.trim() !== "") push();
    if (displayWidth(line) + displayWidth(word.trimEnd()) <= limit || isUnbreakable(word)) {
      line += word;
      continue;
    }
    for (const piece of piecesOf(word, limit - displayWidth(indent))) {
      if (displayWidth(line) + displayWidth(piece.trimEnd()) > limit && line.trim() !== "") push();
      line += piece;
    }
  }
  if (line.trim() !== "" || lines.length === 0) lines.push(line.trimEnd());
  return lines;
}

/**
 * Splits a word that is longer than a line, preferably after an opening bracket, then after a comma or an ampersand, and
 * otherwise between characters. Brackets and commas stay with the text before them.
 */
function piecesOf(word: string, available: number): readonly string[] {
  const fits = (piece: string) => displayWidth(piece.trimEnd()) <= available;
  const split = (piece: string, at: RegExp): readonly string[] => (fits(piece) ? [piece] : piece.split(at));
  return word
    .split(/(?<=[([{])(?![)\]}])/u)
    .flatMap((piece) => split(piece, /(?<=[,&])(?! )/u))
    .flatMap((piece) => split(piece, /(?![()[\]{}, ])/u))
    .flatMap((piece) => split(piece, /(?! )/u));
}
