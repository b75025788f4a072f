/**
 * Tracks comments for the formatter. Comments are not attached to tree nodes. The printer walks the tree in source
 * order, and at each node takes the comments that precede it and checks for a blank line.
 */
import { startsLine } from "../lexer/columns.ts";
import type { Comment, File } from "../tree/index.ts";
import { type Doc, suffix } from "./layout.ts";

export function commentText(comment: Comment): string {
  return `${comment.doc ? "///" : "//"}${comment.text}`;
}

/** A comment at the end of the current output line. */
export function trailing(comment: Comment): Doc {
  return suffix(commentText(comment));
}

export class Comments {
  #next = 0;
  readonly #comments: readonly Comment[];
  readonly #source: string;

  constructor(file: File) {
    this.#comments = file.comments;
    this.#source = file.span.source.text;
  }

  /** Takes the comments that start before `offset` and have not been printed yet. */
  takeBefore(offset: number): Comment[] {
    const taken: Comment[] = [];
    for (let at = this.#comments[this.#next]; at && at.span.start < offset; at = this.#comments[++this.#next])
      taken.push(at);
    return taken;
  }

  /** Takes the comment that follows `offset` on the same line, if only separators come between. */
  takeTrailing(offset: number): Doc[] {
    const at = this.#comments[this.#next];
    if (!at || at.span.start < offset || !/^[ \t;,]*$/.test(this.#source.slice(offset, at.span.start))) return [];
    this.#next++;
    return [trailing(at)];
  }

  /** Whether the text between two offsets starts with a comma and a comment on the same line. */
  followsComma(start: number, end: number): boolean {
    return /^[ \t]*,[ \t]*\/\//.test(this.#source.slice(start, end));
  }

  /** Whether `comment` is on a line of its own. */
  ownsLine(comment: Comment): boolean {
    return startsLine(comment.span.source, comment.span.start);
  }

  /** Whether `offset` starts a line that is preceded by a blank line. */
  blankBefore(offset: number): boolean {
    let newlines = 0;
    for (let at = offset - 1; at >= 0 && newlines < 2; at--) {
      const character = this.#source[at] ?? "";
      if (character === "\n") newlines++;
      else if (!/\s/.test(character)) return false;
    }
    return newlines >= 2;
  }

  /** Whether the source has a line break between two offsets. */
  brokenBetween(start: number, end: number): boolean {
    return this.#source.slice(start, end).includes("\n");
  }
}
