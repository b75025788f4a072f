/** What a card is laid out for: the terminal, and what its reader has asked to see. */
import type { Paint } from "../text/paint.ts";

export interface CardOptions {
  readonly width: number;
  readonly paint: Paint;
  /** Whole states after each step, or only the steps from `first` to `last`. */
  readonly trace: { readonly full: boolean; readonly first?: number; readonly last?: number };
  /** Whether a shortest trace was looked for, as breadth-first search does. */
  readonly shortest: boolean;
  /** The path of the model's file: places in it are given by line alone. */
  readonly path: string;
  /** The command that shows this again. */
  readonly again?: string;
}
