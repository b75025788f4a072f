/**
 * Virtual transaction ids, for `pg_current_xact_id()`, `pg_current_snapshot()` and their `txid_` forms. The real ids grow
 * with each replay of a history. As on a real server, a transaction gets its id when it first writes, locks a row or asks.
 */
import { ServerError } from "../core/server.ts";
import { type Progress, startsAnother } from "./clock.ts";
import type { Inputs } from "./instrumentation.ts";
import { refusalText } from "./sql-text.ts";

/** The ids from `end` on have not finished, nor have those in `running`. */
interface Snapshot {
  readonly end: number;
  readonly running: readonly number[];
}

interface Transaction {
  id?: number;
  snapshot?: Snapshot;
  /** Whether a statement has used `snapshot`. BEGIN takes none. */
  hasSnapshot?: boolean;
}

/** The server gets the running ids as the bits of one bigint. */
const maxDistance = 62;

export class TransactionIds {
  #next: number;
  /** By session. */
  readonly #open = new Map<number, Transaction>();

  constructor(first: number) {
    this.#next = first;
  }

  /**
   * Returns what a request needs to know: its id if it has or gets one, the end of its snapshot, and a mask in which bit n
   * says that the id `end - n` is running. `keepsSnapshot` holds for a resumed request, and above READ COMMITTED.
   */
  advance(session: number, keepsSnapshot: boolean): Inputs {
    const own = this.#open.get(session) ?? {};
    this.#open.set(session, own);
    if (!keepsSnapshot || !own.hasSnapshot) own.snapshot = this.#snapshot();
    const { end, running } = own.snapshot!;
    const mask = running.reduce((bits, id) => bits | (1n << BigInt(Math.min(end - id, maxDistance))), 0n);
    return { transaction_id: own.id ?? this.#next, snapshot_end: end, snapshot_mask: mask };
  }

  /** Notes what a request has done, and returns whether it has read an id. No ids are counted unless `isTracked`. */
  note(session: number, { code, tags, events, answer }: Progress, isTracked: boolean): boolean {
    const own = this.#open.get(session)!;
    const reads = events.flatMap((event) => (event[0] === "transactionId" ? [event[1]] : []));
    const realIds = new Set(reads.filter((id) => id !== null));
    const isChained = startsAnother(code, tags);
    if (realIds.size > 1 || (isChained && reads.length > 0))
      throw new ServerError(refusalText("the ids of several transactions in one query", "send each COMMIT by itself"));
    if (reads.length > 0 && /(?<!\bas )\bxmin\b/.test(code))
      throw new ServerError(
        refusalText("`xmin` together with a transaction id", "store `pg_current_xact_id()` in a column"),
      );
    if (reads.includes(null) && own.snapshot?.running.some((id) => own.snapshot!.end - id > maxDistance))
      throw new ServerError(
        refusalText(`a snapshot while a transaction outlasts ${maxDistance} others`, "use fewer transactions"),
      );
    const isFinished = answer.some(({ type }) => type === "Z");
    const locksRow =
      /\bfor (?:update|share|no key|key share)\b/.test(code) && tags.some((tag) => /^SELECT [1-9]/.test(tag));
    // A write that waits for a row already has its id.
    const writes = events.some(([kind]) => kind === "row" || kind === "ddl" || (kind === "table" && !isFinished));
    if (isTracked && (realIds.size > 0 || writes || locksRow)) own.id ??= this.#next++;
    const takesNoSnapshot = isFinished && tags.every((tag) => /^(?:BEGIN|START|SET|SHOW|LOCK|SAVEPOINT)/.test(tag));
    own.hasSnapshot ||= !takesNoSnapshot;
    if (isChained) this.#open.set(session, {});
    return reads.length > 0;
  }

  /** Forgets the transactions of the other sessions. */
  keep(isOpen: (session: number) => boolean): void {
    for (const session of this.#open.keys()) if (!isOpen(session)) this.#open.delete(session);
  }

  /** The part of a state's key, and that of a session's. */
  get key(): number {
    return this.#next;
  }

  keyOf(session: number, keepsSnapshot: boolean): unknown {
    const own = this.#open.get(session);
    return own && [own.id, keepsSnapshot && own.hasSnapshot ? own.snapshot : undefined];
  }

  /** A snapshot ends after the highest id that has finished. */
  #snapshot(): Snapshot {
    const running = [...this.#open.values()].flatMap(({ id }) => id ?? []).sort((one, other) => one - other);
    let end = this.#next;
    while (running.at(-1) === end - 1) end = running.pop()!;
    return { end, running };
  }
}
