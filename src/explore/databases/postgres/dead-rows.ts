/**
 * Keeps the dead rows of a run in place, so that the order of rows depends only on the writes.
 *
 * Any query that visits a nearly full page may prune it, and later rows then take the freed places. Lockstep's own queries
 * differ between a first run and its replay, and the server skips a page that a background process happens to be writing.
 * The server prunes nothing that a snapshot may still see, so one connection holds a snapshot from the start of the run.
 * It has no lock and no transaction id, which would change the conflicts of SERIALIZABLE.
 */
import type { Backend } from "./backend.ts";

/** Matches code that waits until all older snapshots have ended. It cannot run in a function. */
const waitsForSnapshots = /\b(?:index|reindex|detach)\b[^;]*\b(?:concurrently|finalize)\b/;

export class DeadRows {
  areKept = false;
  readonly #holder: Backend;

  constructor(holder: Backend) {
    this.#holder = holder;
  }

  /** Call it at the start of a run. */
  async keep(): Promise<void> {
    await this.#holder.query("rollback; begin isolation level repeatable read; select");
    this.areKept = true;
  }

  /** Gives up the snapshot for the rest of the run if this code would wait for it. */
  async makeWayFor(code: string): Promise<void> {
    if (!this.areKept || !waitsForSnapshots.test(code)) return;
    await this.#holder.query("rollback");
    this.areKept = false;
  }
}
