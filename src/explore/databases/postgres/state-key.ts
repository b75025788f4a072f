/**
 * Decides which histories lead to the same state of the server.
 *
 * Committed rows and writes can be read, but snapshots and row locks cannot. So an open transaction is known by its log: a
 * digest of its requests and of all that they could have depended on. What others add to it depends on its sensitivity:
 *
 *     none      READ COMMITTED     the writes that commit while one of its statements waits
 *     commits   REPEATABLE READ    all writes that commit, with which its snapshot may conflict
 *     all       SERIALIZABLE, or a hidden queue or cursor: every request of every session, in order
 *
 * Merging rests on an assumption: dead rows, the order of equal index entries and the real transaction ids are not in
 * the key.
 */
import { digest } from "../core/bytes.ts";
import type { CommittedData } from "./working-copy.ts";

export type Sensitivity = "none" | "commits" | "all";

/** A request that has not finished. */
interface Waiting {
  /** The committed rows that it has met, and the writes that have committed since it began. */
  readonly rows: readonly string[];
  readonly commits: readonly string[];
  /** The transactions that have stopped it, which determines how far it has got. */
  readonly blockers: string;
}

interface Transaction {
  readonly log: string;
  /** What a commit shows to others: its writes, and with hidden effects its log. Undefined until it has written. */
  readonly writes: string | undefined;
  readonly waiting: Waiting | undefined;
  readonly sensitivity: Sensitivity;
  /** Whether it may change the session or the schema, and whether a statement has had hidden effects. */
  readonly customizes: boolean;
  readonly hasDdl: boolean;
  readonly hidesEffects: boolean;
}

/** What is remembered about the history of a state. The maps are by session. */
export interface Past {
  readonly transactions: ReadonlyMap<number, Transaction>;
  /** The logs of the ended transactions that may have changed a session, or the schema. */
  readonly customizations: ReadonlyMap<number, string>;
  readonly schema: string;
}

export const noPast: Past = { transactions: new Map(), customizations: new Map(), schema: "" };

export interface KeyStep extends Pick<Transaction, "sensitivity" | "customizes" | "hasDdl"> {
  readonly session: number;
  /** The request and its time. Absent if they add nothing to the log. */
  readonly request: unknown;
  readonly answer: string;
  readonly writes: readonly unknown[];
  /** The sessions for which it waits afterwards. */
  readonly blockers: readonly number[];
  /** Set if it ends at a pause. `answer` and `writes` are then those so far. */
  readonly pause: { readonly isAtCommit: boolean; readonly row: unknown } | undefined;
  /** Whether it neither sees nor affects others, like a BEGIN, which takes no snapshot. */
  readonly isPrivate: boolean;
  /** Whether it may leave something behind that its writes do not show, such as a row lock. */
  readonly hidesEffects: boolean;
  /** Whether its effect may depend on the locks of others, although it does not wait for them. */
  readonly testsLocks: boolean;
  /** Whether a transaction may have committed during it, and whether one is open afterwards. */
  readonly mayCommit: boolean;
  readonly isOpen: boolean;
  readonly isClosed: boolean;
  readonly before: CommittedData;
  readonly after: CommittedData;
}

export const rowsKey = ({ tables }: CommittedData): string => digest(tables.map((table) => table.digest));

export function pastAfter(past: Past, step: KeyStep): Past {
  const { session, mayCommit } = step;
  const own = ownAfter(past, step);
  const committed = mayCommit ? own.writes : undefined;
  const transactions = new Map<number, Transaction>();
  for (const [id, other] of past.transactions) {
    const { sensitivity, waiting, log } = other;
    if (id === session) continue;
    if (sensitivity === "all" && !step.isPrivate) transactions.set(id, { ...other, log: digest(log, own) });
    else if (sensitivity === "commits" && committed) transactions.set(id, { ...other, log: digest(log, committed) });
    else if (waiting && committed)
      transactions.set(id, { ...other, waiting: { ...waiting, commits: [...waiting.commits, committed] } });
    else transactions.set(id, other);
  }
  const customizations = new Map(past.customizations);
  if (step.isClosed) customizations.delete(session);
  else if (step.isOpen) transactions.set(session, own);
  else if (own.customizes) customizations.set(session, own.log);
  return { transactions, customizations, schema: own.hasDdl && mayCommit ? digest(past.schema, own.log) : past.schema };
}

/** The transaction that takes a step, after that step. */
function ownAfter(past: Past, step: KeyStep): Transaction {
  const { session, before, after, sensitivity } = step;
  const own = past.transactions.get(session);
  const describe = (ids: readonly number[]) =>
    ids.map((id) => digest(past.transactions.get(id), past.customizations.get(id))).sort();
  let log = own?.log ?? past.customizations.get(session) ?? "";
  if (step.request !== undefined) log = digest(log, step.request, past.schema);
  if (before.sequences !== after.sequences) log = digest(log, before.sequences, after.sequences);
  if (!step.isPrivate && (step.testsLocks || sensitivity === "all" || own?.sensitivity === "all"))
    log = digest(
      log,
      describe([...past.transactions.keys(), ...past.customizations.keys()].filter((id) => id !== session)),
    );
  const rows = [...new Set([...(own?.waiting?.rows ?? []), rowsKey(before)])];
  const commits = own?.waiting?.commits ?? [];
  // A request that has only its commit left is like a finished statement in an open transaction. One that contains a
  // COMMIT may go on afterwards, with what it has read in its variables.
  const isMidway = step.pause !== undefined && (!step.pause.isAtCommit || step.mayCommit);
  if (isMidway) log = digest(log, step.pause, step.answer, step.writes, rowsKey(before), commits);
  const waiting =
    isMidway || step.blockers.length > 0 ? { rows, commits, blockers: digest(describe(step.blockers)) } : undefined;
  // A statement that has waited for a commit may have locked a row that then failed its condition.
  const isSelfContained = step.isPrivate || (sensitivity === "none" && !step.hidesEffects && commits.length === 0);
  if (!waiting) log = digest(log, step.answer, step.writes, isSelfContained || [rows, commits]);
  const hidesEffects = step.hidesEffects || Boolean(own?.hidesEffects);
  const hasWritten = step.writes.length > 0 || step.hasDdl || own?.writes !== undefined;
  return {
    log,
    writes:
      waiting && !step.mayCommit
        ? own?.writes
        : hasWritten
          ? digest(own?.writes, step.writes, hidesEffects && log)
          : undefined,
    waiting,
    sensitivity,
    customizes: step.customizes || Boolean(own?.customizes),
    hasDdl: step.hasDdl || Boolean(own?.hasDdl),
    hidesEffects,
  };
}

/** A version of a row that an open transaction has written. */
export interface Write {
  readonly oid: string;
  readonly position: number;
}

/** Where each write lies among the committed rows and all other writes. A query without ORDER BY will show that. */
export const ranksOf = (writes: readonly Write[], all: readonly Write[], { tables }: CommittedData): unknown[] =>
  writes.map(({ oid, position }) => [
    tables.find((table) => table.oid === oid)?.positions.findIndex((other) => other > position),
    all.filter((other) => other.oid === oid && other.position < position).length,
  ]);
