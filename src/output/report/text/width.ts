/**
 * Measures, pads, crops and wraps text by terminal columns. Chinese characters and most emoji take two columns,
 * combining marks none, and ∀ and ∧ one. All terminal alignment must use these functions, never a string's length.
 */

import { printable } from "./escape.ts";

/** Ranges of code points that take two columns (East Asian Wide and Fullwidth), ascending. */
const wide: readonly (readonly [number, number])[] = [
  [0x1100, 0x115f],
  [0x231a, 0x231b],
  [0x2329, 0x232a],
  [0x23e9, 0x23ec],
  [0x23f0, 0x23f0],
  [0x23f3, 0x23f3],
  [0x25fd, 0x25fe],
  [0x2614, 0x2615],
  [0x2648, 0x2653],
  [0x267f, 0x267f],
  [0x2693, 0x2693],
  [0x26a1, 0x26a1],
  [0x26aa, 0x26ab],
  [0x26bd, 0x26be],
  [0x26c4, 0x26c5],
  [0x26ce, 0x26ce],
  [0x26d4, 0x26d4],
  [0x26ea, 0x26ea],
  [0x26f2, 0x26f3],
  [0x26f5, 0x26f5],
  [0x26fa, 0x26fa],
  [0x26fd, 0x26fd],
  [0x2705, 0x2705],
  [0x270a, 0x270b],
  [0x2728, 0x2728],
  [0x274c, 0x274c],
  [0x274e, 0x274e],
  [0x2753, 0x2755],
  [0x2757, 0x2757],
  [0x2795, 0x2797],
  [0x27b0, 0x27b0],
  [0x27bf, 0x27bf],
  [0x2b1b, 0x2b1c],
  [0x2b50, 0x2b50],
  [0x2b55, 0x2b55],
  [0x2e80, 0x303e],
  [0x3041, 0x33ff],
  [0x3400, 0x4dbf],
  [0x4e00, 0x9fff],
  [0xa000, 0xa4cf],
  [0xa960, 0xa97f],
  [0xac00, 0xd7a3],
  [0xf900, 0xfaff],
  [0xfe10, 0xfe19],
  [0xfe30, 0xfe6f],
  [0xff00, 0xff60],
  [0xffe0, 0xffe6],
  [0x16fe0, 0x18aff],
  [0x1b000, 0x1b2ff],
  [0x1f004, 0x1f004],
  [0x1f0cf, 0x1f0cf],
  [0x1f18e, 0x1f18e],
  [0x1f191, 0x1f19a],
  [0x1f200, 0x1f320],
  [0x1f32d, 0x1f335],
  [0x1f337, 0x1f37c],
  [0x1f37e, 0x1f393],
  [0x1f3a0, 0x1f3ca],
  [0x1f3cf, 0x1f3d3],
  [0x1f3e0, 0x1f3f0],
  [0x1f3f4, 0x1f3f4],
  [0x1f3f8, 0x1f43e],
  [0x1f440, 0x1f440],
  [0x1f442, 0x1f4fc],
  [0x1f4ff, 0x1f53d],
  [0x1f54b, 0x1f54e],
  [0x1f550, 0x1f567],
  [0x1f57a, 0x1f57a],
  [0x1f595, 0x1f596],
  [0x1f5a4, 0x1f5a4],
  [0x1f5fb, 0x1f64f],
  [0x1f680, 0x1f6c5],
  [0x1f6cc, 0x1f6cc],
  [0x1f6d0, 0x1f6d2],
  [0x1f6d5, 0x1f6d7],
  [0x1f6dc, 0x1f6df],
  [0x1f6eb, 0x1f6ec],
  [0x1f6f4, 0x1f6fc],
  [0x1f7e0, 0x1f7eb],
  [0x1f7f0, 0x1f7f0],
  [0x1f90c, 0x1f93a],
  [0x1f93c, 0x1f945],
  [0x1f947, 0x1f9ff],
  [0x1fa70, 0x1faff],
  [0x20000, 0x3fffd],
];

const markOrFormat = /^[\p{Mn}\p{Me}\p{Cf}]$/u;

function characterWidth(character: string): number {
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x300) return 1;
  if (markOrFormat.test(character)) return 0;
  let low = 0;
  let high = wide.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const range = wide[middle] ?? [0, 0];
    if (code < range[0]) high = middle - 1;
    else if (code > range[1]) low = middle + 1;
    else return 2;
  }
  return 1;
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
 */
export function wrap(text: string, width: number, indent = ""): readonly string[] {
  const limit = Math.max(8, width);
  const lines: string[] = [];
  let line = "";
  const push = () => {
    lines.push(line.trimEnd());
    line = indent;
  };
  for (const word of printable(text).split(/(?<= )/u)) {
    if (displayWidth(line) + displayWidth(word.trimEnd()) > limit && line.trim() !== "") push();
    if (displayWidth(line) + displayWidth(word.trimEnd()) <= limit) {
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
 * Splits a word that is longer than a line, preferably after an opening bracket and otherwise between characters.
 * Brackets and commas stay with the text before them.
 */
function piecesOf(word: string, available: number): readonly string[] {
  const fits = (piece: string) => displayWidth(piece.trimEnd()) <= available;
  const split = (piece: string, at: RegExp): readonly string[] => (fits(piece) ? [piece] : piece.split(at));
  return word
    .split(/(?<=[([{])(?![)\]}])/u)
    .flatMap((piece) => split(piece, /(?![()[\]{}, ])/u))
    .flatMap((piece) => split(piece, /(?! )/u));
}
