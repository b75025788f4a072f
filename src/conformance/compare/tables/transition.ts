/** Learned transitions: what a successor does to a row, in a form that applies to every row with the same key. */

import type { Successor } from "../product/outcome.ts";
import type { Divergence, ProductState } from "../product/product-state.ts";
import type { TimerEffects } from "../product/running-timers.ts";
import type { Trigger } from "../product/successors.ts";
import type { Counter, Tally } from "../product/tally.ts";
import type { Row, RowLayout } from "./row-layout.ts";
import type { RowTable } from "./row-table.ts";

export interface Transition {
  /** Set if the search ends here. It refers to the product state in which it was learned. */
  readonly divergence: Divergence | undefined;
  /** Undefined for a divergence. */
  readonly counter: Counter | undefined;
  /** Whether the transition has a target. One that a bound cuts has none. */
  readonly hasTarget: boolean;
  /** Pairs of a column and its new value. */
  readonly writes: readonly number[];
  /** Pairs of a column and the id of an edit to it. */
  readonly edits: readonly number[];
  /** See `TimerEffects`. */
  readonly timerEffect: number;
  /** The position among the adversary's transitions. */
  readonly rank: number;
}

/** The parts of a row by which a transition is looked up. */
export type TableKey = Pick<RowTable<unknown>, "whole" | "reads">;

const none: readonly number[] = [];

/** The row that is being expanded, and the means to learn its transitions. */
export class Cursor {
  readonly layout: RowLayout;
  readonly row: Row;
  /** Changes whenever the row does. */
  position = 0;
  readonly tally: Tally;
  readonly #timerEffects: TimerEffects | undefined;
  #state: ProductState | undefined;

  /** `timerEffects` is needed only if the goal will be checked. */
  constructor(layout: RowLayout, tally: Tally, timerEffects: TimerEffects | undefined) {
    this.layout = layout;
    this.row = layout.newRow();
    this.tally = tally;
    this.#timerEffects = timerEffects;
  }

  /** Must be called after `row` has been overwritten. */
  moved(): void {
    this.layout.derive(this.row);
    this.position++;
    this.#state = undefined;
  }

  /** The product state of the row. It is decoded only if a table misses. */
  get state(): ProductState {
    this.#state ??= this.layout.decode(this.row);
    return this.#state;
  }

  /** Converts a successor of the row to a transition for `table`. */
  learn(successor: Successor, table: TableKey, rank = 0): Transition {
    const { layout, row } = this;
    const [writes, edits]: [number[], number[]] = [[], []];
    const hasTarget = successor.kind === "pair";
    if (hasTarget) {
      const target = layout.encode(successor.pair, row);
      for (const [at, column] of layout.columns.entries()) {
        if (target[at] === row[at]) continue;
        if (table.whole.includes(at)) writes.push(at, target[at]!);
        else edits.push(at, column.editOf(row[at]!, target[at]!, table.reads));
      }
    }
    const isDivergence = successor.kind === "divergence";
    return {
      divergence: isDivergence ? successor.divergence : undefined,
      counter: isDivergence ? undefined : this.tally.counterOf(successor),
      hasTarget,
      // Copying drops the spare capacity of the arrays.
      writes: writes.length > 0 ? writes.slice() : none,
      edits: edits.length > 0 ? edits.slice() : none,
      timerEffect: (hasTarget && this.#timerEffects?.idOf(successor.event)) || 0,
      rank,
    };
  }

  /** Writes the target of a transition to `into`. */
  apply({ writes, edits }: Transition, into: Row): void {
    const { row } = this;
    const { columns, width } = this.layout;
    for (let at = 0; at < width; at++) into[at] = row[at]!;
    for (let at = 0; at < writes.length; at += 2) into[writes[at]!] = writes[at + 1]!;
    for (let at = 0; at < edits.length; at += 2) {
      const column = edits[at]!;
      into[column] = columns[column]!.edited.get(edits[at + 1]!, row[column]!);
    }
  }
}

/** Receives the transitions of a row in search order, each with its trigger. It returns false to end the expansion. */
export type TransitionVisitor = (transition: Transition, trigger: Trigger) => boolean;
