/** The interface of one column of a row. A column interns the values of one part of the product states as integers. */
import type { PairMemo } from "../../../base/row-search/index.ts";
import type { ReadSet } from "../memo/read-set.ts";

export interface Column {
  /**
   * Describes how a read set sees the column: not at all (undefined), or through a function that
   * returns equal strings for values that it cannot distinguish.
   */
  projection(reads: ReadSet): ((value: number) => string) | undefined;
  /**
   * Returns the id of an edit that turns `before` into `after`. The edit is also right for any other value with the
   * same projection under `reads`, which must be the read set of the step that made the change.
   */
  editOf(before: number, after: number, reads: ReadSet): number;
  /** Applies edits: `edited.get(edit, value)` is the new value. */
  readonly edited: PairMemo;
}
