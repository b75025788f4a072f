/** Decides until when a rival waits: the times at which a lease may have run out, with `late` and with `pause`. */
import type { Settings } from "../scenario/options.ts";
import type { Clock } from "./clock.ts";
import type { NodeMove } from "./node-column.ts";
import type { Deferral, Pauses } from "./pauses.ts";
import { columns, type Row } from "./rows.ts";
import type { ServerScheduling } from "./server-scheduling.ts";
import type { StoredDeadlines } from "./stored-deadlines.ts";

interface Parts {
  readonly clock: Clock;
  readonly deadlines: StoredDeadlines;
  readonly pauses: Pauses;
  readonly scheduling: ServerScheduling | undefined;
}

export class Leases {
  readonly #parts: Parts;
  readonly #settings: Settings;

  constructor(parts: Parts, settings: Settings) {
    this.#parts = parts;
    this.#settings = settings;
  }

  /** The time to which `expire` moves: the next expiry on a server, or infinity. */
  expiryIn(row: Row): number {
    return this.#parts.scheduling?.expiryAfter(row, this.#parts.clock.timeOf(row)) ?? Number.POSITIVE_INFINITY;
  }

  /** The time to which `outlast` moves, or infinity. */
  storedEndIn(row: Row): number {
    const { until, faultsUntil } = this.#settings;
    return this.#parts.deadlines.stopAfter(row, this.#parts.clock.timeOf(row), Math.min(until, faultsUntil));
  }

  /** Whether a store has an expiry or a time at which a lease may run out. */
  isShownIn(row: Row): boolean {
    return Number.isFinite(this.#shownEndIn(row));
  }

  /** What `defer` does in a pause: it holds starts and requests until the next time at which a lease may have run out. */
  deferralIn(row: Row): Deferral {
    const { clock, pauses } = this.#parts;
    const shown = this.#shownEndIn(row);
    return { until: Math.min(shown, pauses.leaseEndIn(row, clock.timeOf(row))), hasLease: Number.isFinite(shown) };
  }

  /** Whether all `moves` of a row can wait while the clock moves to `due`. */
  mayDeferAll(row: Row, moves: readonly NodeMove[], due: number): boolean {
    const { pauses } = this.#parts;
    if (row[columns.paused] === 0)
      return (
        due <= this.#settings.faultsUntil && moves.every(({ kind }) => kind === "start") && pauses.mayHoldStarts(row)
      );
    const mayDefer = (deferral: Deferral) => moves.every((move) => pauses.mayDefer(row, move, deferral));
    // The first test spares most rows the search for stored times.
    return mayDefer({ until: 0, hasLease: true }) && mayDefer(this.deferralIn(row));
  }

  #shownEndIn(row: Row): number {
    const { clock, deadlines } = this.#parts;
    return Math.min(this.expiryIn(row), deadlines.stopAfter(row, clock.timeOf(row), this.#settings.until));
  }
}
