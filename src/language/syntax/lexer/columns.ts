/**
 * Columns, by which lists of `∧` and `∨` group. A column is a number of characters as people count them; a tab is one.
 * Since editors show a tab as up to eight, an order of two columns that depends on it counts as none.
 */
import { lineStarts, positionAt, type Source, spanText } from "../../../base/source/index.ts";

export interface Column {
  readonly characters: number;
  /** The same with tabs that reach to the next multiple of eight, and ideographic spaces that are two wide. */
  readonly spread: number;
}

/** The characters of `text`: a letter outside the basic plane is one, and so is a letter with its accents. */
export function characters(text: string): number {
  return /[\u0300-\uffff]/.test(text) ? [...text.replace(/\p{M}/gu, "")].length : text.length;
}

/** Whether only space stands before `offset` on its line. */
export function startsLine(source: Source, offset: number): boolean {
  for (let at = offset - 1; at >= 0; at--) {
    const character = source.text[at] ?? "";
    if (character === "\n") return true;
    if (!/\s/.test(character)) return false;
  }
  return true;
}

/** The columns of one source. Asked from left to right, they cost one look at each line. */
export class Columns {
  private last = { line: 0, offset: 0, characters: 0, spread: 0 };

  constructor(readonly source: Source) {}

  at(offset: number): Column {
    const { line } = positionAt(this.source, offset);
    if (line !== this.last.line || offset < this.last.offset) {
      this.last = { line, offset: lineStarts(this.source)[line - 1] ?? 0, characters: 0, spread: 0 };
    }
    let { characters: count, spread } = this.last;
    for (const character of spanText({ source: this.source, start: this.last.offset, end: offset })) {
      if (/\p{M}/u.test(character)) continue;
      count++;
      spread += character === "\t" ? 8 - (spread % 8) : character === "\u3000" ? 2 : 1;
    }
    this.last = { line, offset, characters: count, spread };
    return this.last;
  }
}

/** Below 0 when `a` stands left of `b`, 0 when below it, above 0 when right of it; nothing when that depends on tabs. */
export function compareColumns(a: Column, b: Column): number | undefined {
  const order = Math.sign(a.characters - b.characters);
  return order === Math.sign(a.spread - b.spread) ? order : undefined;
}
