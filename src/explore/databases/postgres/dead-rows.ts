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
/** Matches code that may build an index. It would include the kept rows, whose values may not fit it. */
const buildsIndex = /\b(?:index|alter table)\b/;
const rebuildsIndexes = /\b(?:reindex|cluster|vacuum)\b/;

export class DeadRows {
  areKept = false;
  /** The tables with rows that have been updated or deleted in this run, in lower case and without their schemas. */
  readonly #tables = new Set<string>();
  readonly #holder: Backend;

  constructor(holder: Backend) {
    this.#holder = holder;
  }

  /** Call it at the start of a run. */
  async keep(): Promise<void> {
    await this.#holder.query("rollback; begin isolation level repeatable read; select");
    this.areKept = true;
    this.#tables.clear();
  }

  noteDeadRowIn(table: string): void {
    this.#tables.add(table.replace(/.*\./, "").toLowerCase());
  }

  /** Gives up the snapshot for the rest of the run if this code would wait for it, or could index a kept row. */
  async makeWayFor(code: string): Promise<void> {
    if (!this.areKept || !(waitsForSnapshots.test(code) || this.#mayIndexDeadRow(code))) return;
    await this.#holder.query("rollback");
    this.areKept = false;
  }

  #mayIndexDeadRow(code: string): boolean {
    if (this.#tables.size === 0) return false;
    const isNamed = (table: string) => code.toLowerCase().includes(table);
    return rebuildsIndexes.test(code) || (buildsIndex.test(code) && [...this.#tables].some(isNamed));
  }
}
