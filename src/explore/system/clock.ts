/**
 * The virtual time of a row, and the moves in which it passes.
 *
 * Moving the clock past pending work costs one `late`, and marks that work as delayed. While all pending work is delayed,
 * the clock moves on for free. Beside a periodic timer that would never end, so without `until` a delay has a limit.
 */

import { Interner } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import { Move } from "./moves.ts";
import type { ColumnValue, NodeColumn, NodeMove } from "./node-column.ts";
import { columns, type Row } from "./rows.ts";

interface Delay {
  /** How often the clock has moved since it began, and how far. */
  readonly advances: number;
  readonly elapsed: number;
  /** The time from its beginning to the last deadline that a store held then. */
  readonly horizon: number;
}

/**
 * The number of advances that a delay outlasts: in any case; if it is the first, and the code reads the clock, so that it
 * may have a deadline of its own; and while a store's deadline or a long timer is still ahead. With `operations`,
 * `housekeeping` replaces the first two while the only timers of the user's are those of the start.
 */
const delayLimits = { always: 50, withClock: 350, most: 1000, housekeeping: 3 };

export interface ClockSetting {
  readonly until: number;
  /** Whether delays have a limit. A single run needs none, and neither does a search with `until`. */
  readonly limitsDelays: boolean;
  /** Whether the code is known to read the clock. */
  readonly isRead: boolean;
  /** The last virtual time that a store in this row holds as a deadline. */
  deadlineIn(row: Row, now: number): number;
  /** The next time at which a lease in a store's data may have run out. */
  nextLeaseEnd(row: Row): number;
  /** The next time at which a blocked request times out on a server. */
  serverDue(row: Row): number;
  /** The next time at which a key expires on a server. */
  nextExpiry(row: Row): number;
  /** The next time at which something happens in a row with a paused node. */
  dueInPause(row: Row): number;
  /** Whether rows that differ only in the time count as one. It must not be asked unless the answer is used. */
  shiftsTime(): boolean;
}

export class Clock {
  /** Moves to the next timer when nothing else is left to do. */
  readonly advance: NodeMove = new Move("advance");
  /** Moves to the next timer although work is pending. */
  readonly lateAdvance: NodeMove = new Move("advance");
  /** Moves to the next timer while only delayed work is pending. */
  readonly furtherAdvance: NodeMove = new Move("advance");
  /** Like the last two, but they move to the expiry of a key, which comes before the next timer. */
  readonly lateExpiry: NodeMove = new Move("expire");
  readonly furtherExpiry: NodeMove = new Move("expire");
  /** Like the last two, but they move past a time in a store's data (see `stored-deadlines.ts`). */
  readonly lateLeaseEnd: NodeMove = new Move("outlast");
  readonly furtherLeaseEnd: NodeMove = new Move("outlast");
  /** Like `advance`, in or before a pause, while starts and requests wait (see `pauses.ts`). */
  readonly defer: NodeMove = new Move("defer");
  /** Lets 1 ms pass after a request that takes time (see `ServerSearch.takesTime`). It is no fault, and delays no work. */
  readonly elapse: NodeMove = new Move<NodeColumn>("elapse", undefined, undefined, 1);
  /** The shortest time after which a delay has reached its limit. */
  cutDelay = Number.POSITIVE_INFINITY;
  readonly #nodes: readonly NodeColumn[];
  readonly #setting: ClockSetting;
  readonly #times: number[] = [0];
  readonly #timeIds = new Map([[0, 0]]);
  readonly #delays = new Interner<Delay>();

  constructor(nodes: readonly NodeColumn[], setting: ClockSetting) {
    this.#nodes = nodes;
    this.#setting = setting;
  }

  timeOf(row: Row): number {
    return this.#times[row[columns.time]!]!;
  }

  /** A copy of a row in which the clock shows another time. */
  rowAt(row: Row, time: number): Row {
    const copy = row.slice();
    this.#set(copy, time);
    return copy;
  }

  /** Whether the delayed work of a row may be passed once more. `besideHousekeeping` selects the lowest limit. */
  mayExtendDelay(row: Row, besideHousekeeping = false): boolean {
    const { advances, elapsed, horizon } = this.#delayIn(row);
    const { limitsDelays, isRead } = this.#setting;
    const usual = isRead && row[columns.late] === 1 ? "withClock" : "always";
    if (!limitsDelays || advances < delayLimits[besideHousekeeping ? "housekeeping" : usual]) return true;
    const longest = Math.max(...this.#valuesIn(row).flatMap(({ loop }) => loop.timers.map(({ delay }) => delay)));
    if (advances < delayLimits.most && elapsed <= horizon + 2 * longest) return true;
    this.cutDelay = Math.min(this.cutDelay, elapsed);
    return false;
  }

  /** Whether a move only extends a delay or makes use of a pause, so that it costs no fault. */
  extendsDelay(move: NodeMove): boolean {
    return (
      move === this.furtherAdvance ||
      move === this.furtherExpiry ||
      move === this.furtherLeaseEnd ||
      move === this.defer
    );
  }

  /** Whether a move of the clock passes pending work. */
  isLate(move: NodeMove): boolean {
    return move !== this.advance && move !== this.elapse && move !== this.defer;
  }

  /** Whether `elapse` would reach no timer, timeout or expiry. Only `late` lets those overtake pending work. */
  mayElapse(row: Row): boolean {
    const time = this.timeOf(row) + this.elapse.argument;
    return (
      !this.#passesTimer(row, time) && time < Math.min(this.#setting.serverDue(row), this.#setting.nextExpiry(row))
    );
  }

  /** Applies a move of the clock to a row. */
  pass(row: Row, move: NodeMove): void {
    const now = this.timeOf(row);
    const values = this.#valuesIn(row);
    const isPaused = row[columns.paused] !== 0;
    let time = now + move.argument;
    if (move.kind === "expire") time = this.#setting.nextExpiry(row);
    else if (move.kind === "outlast") time = this.#setting.nextLeaseEnd(row);
    else if (move.kind === "advance" || move.kind === "defer")
      time = isPaused
        ? this.#setting.dueInPause(row)
        : Math.min(this.#setting.serverDue(row), ...values.map(({ due }) => due));
    const isNew = !this.extendsDelay(move);
    if (this.isLate(move)) {
      const { advances, elapsed, horizon } = isNew
        ? { advances: 0, elapsed: 0, horizon: this.#setting.deadlineIn(row, now) - now }
        : this.#delayIn(row);
      // The stored times are finite, so a move past one need not count towards the limit.
      const delay = this.#idOf({
        advances: advances + Number(move.kind !== "outlast"),
        elapsed: elapsed + time - now,
        horizon,
      });
      for (const [at, node] of this.#nodes.entries())
        row[columns.actors + node.index] = node.delayed(values[at]!, delay, isNew);
      if (isNew) row[columns.late]!++;
    }
    // While a node has not returned, time must grow: a run in which it waits forever is no cycle that passes.
    if (!isPaused && values.every(({ state }) => state.status === "returned") && this.#setting.shiftsTime()) {
      for (const [at, value] of this.#valuesIn(row).entries())
        row[columns.actors + this.#nodes[at]!.index] = this.#nodes[at]!.shifted(value, -time);
      this.#set(row, 0);
    } else this.#set(row, time);
  }

  /** Moves the clock to a prompt timer, unless that would make another timer due, which only an advance may do. */
  reachPromptTimer(row: Row, time: number): void {
    if (time > this.timeOf(row) && time <= this.#setting.until && !this.#passesTimer(row, time)) this.#set(row, time);
  }

  #passesTimer(row: Row, time: number): boolean {
    const now = this.timeOf(row);
    return this.#valuesIn(row).some(({ loop }) =>
      loop.timers.some(({ due, isPrompt }) => !isPrompt && due > now && due <= time),
    );
  }

  #set(row: Row, time: number): void {
    row[columns.time] = cached(this.#timeIds, time, () => this.#times.push(time) - 1);
  }

  #valuesIn(row: Row): readonly ColumnValue[] {
    return this.#nodes.map((node) => node.valueIn(row));
  }

  /** Without a limit, all delays are alike. */
  #idOf(delay: Delay): number {
    const key = !this.#setting.limitsDelays ? "" : `${delay.advances} ${delay.elapsed} ${delay.horizon}`;
    return this.#delays.idOf(key, () => delay) + 1;
  }

  /** All delayed work in a row has the same delay. */
  #delayIn(row: Row): Delay {
    const id = Math.max(...this.#valuesIn(row).flatMap((value) => [value, ...value.calls].map(({ delay }) => delay)));
    return this.#delays.values[id - 1]!;
  }
}
