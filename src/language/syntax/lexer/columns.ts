/**
 * Computes the columns that determine the grouping of bulleted `∧` and `∨` lists. Columns count visible characters,
 * with a tab as one. Editors display a tab as up to eight columns, so two columns are incomparable if their order
 * depends on the tab width.
 */
import { lineStarts, positionAt, type Source, spanText } from "../../../base/source/index.ts";

export interface Column {
  readonly characters: number;
  /** The column with tab stops every eight characters, and ideographic spaces two columns wide. */
  readonly displayWidth: number;
}

/**
 * The number of visible characters in `text`. A surrogate pair counts as one, and so does a letter with combining
 * marks.
 */
export function characters(text: string): number {
  return /[\u0300-\uffff]/.test(text) ? [...text.replace(/\p{M}/gu, "")].length : text.length;
}

/** Whether only whitespace precedes `offset` on its line. */
export function startsLine(source: Source, offset: number): boolean {
  for (let at = offset - 1; at >= 0; at--) {
    const character = source.text[at] ?? "";
    if (character === "\n") return true;
    if (!/\s/.test(character)) return false;
  }
  return true;
}

/** Maps the offsets of one source to columns. Queries in increasing order scan each line only once. */
export class Columns {
  #last = { line: 0, offset: 0, characters: 0, displayWidth: 0 };

  constructor(readonly source: Source) {}

  at(offset: number): Column {
    const { line } = positionAt(this.source, offset);
    if (line !== this.#last.line || offset < this.#last.offset) {
      this.#last = { line, offset: lineStarts(this.source)[line - 1] ?? 0, characters: 0, displayWidth: 0 };
    }
    let { characters: count, displayWidth } = this.#last;
    for (const character of spanText({ source: this.source, start: this.#last.offset, end: offset })) {
      if (/\p{M}/u.test(character)) continue;
      count++;
      displayWidth += character === "\t" ? 8 - (displayWidth % 8) : character === "\u3000" ? 2 : 1;
    }
    this.#last = { line, offset, characters: count, displayWidth };
    return this.#last;
  }
}

/**
 * Negative if `a` is left of `b`, 0 if they are aligned, and positive if `a` is right of `b`. Undefined if that depends
 * on the tab width.
 */
export function compareColumns(a: Column, b: Column): number | undefined {
  const order = Math.sign(a.characters - b.characters);
  return order === Math.sign(a.displayWidth - b.displayWidth) ? order : undefined;
}
