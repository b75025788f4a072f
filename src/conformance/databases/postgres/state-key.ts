/**
 * Decides which histories lead to the same state of the server (decision 0061).
 *
 * The committed rows can be read, but snapshots and locks cannot. So an open transaction is known by its log: a digest of
 * its requests and of all that each of them could have depended on. What else enters the log depends on its sensitivity:
 *
 *     none       nothing. Under READ COMMITTED, the next statement starts afresh.
 *     commits    the transactions that end while it is open, with which its snapshot may conflict
 *     all        every request of every session, in order: it has predicate locks, or is in the middle of a request
 */
import { digest } from "../core/bytes.ts";
import type { CommittedData } from "./working-copy.ts";

export type Sensitivity = "none" | "commits" | "all";

interface Transaction {
  readonly log: string;
  readonly sensitivity: Sensitivity;
  /** Whether it may change the session or the schema. */
  readonly customizes: boolean;
  readonly hasDdl: boolean;
}

/** What is remembered about the history of a state. The maps are by session. */
export interface Past {
  readonly transactions: ReadonlyMap<number, Transaction>;
  /** Digests of the logs of the ended transactions that may have changed a session, or the schema. */
  readonly customizations: ReadonlyMap<number, string>;
  readonly schema: string;
}

export const noPast: Past = { transactions: new Map(), customizations: new Map(), schema: "" };

export interface KeyStep extends Omit<Transaction, "log"> {
  readonly session: number;
  /** The request and its reply. */
  readonly exchange: unknown;
  /** Whether it neither sees nor affects others, like a BEGIN, which takes no snapshot. */
  readonly isPrivate: boolean;
  /** Whether nothing that it leaves behind depends on the committed rows. */
  readonly ignoresRows: boolean;
  /** Whether its effect may depend on the locks of others, although it does not wait for them. */
  readonly testsLocks: boolean;
  /** Whether a transaction may have committed during it, and whether one is open afterwards. */
  readonly mayCommit: boolean;
  readonly isOpen: boolean;
  readonly isClosed: boolean;
  readonly before: CommittedData;
  readonly after: CommittedData;
}

export const rowsKey = ({ tables }: CommittedData): string => tables.map((table) => table.digest).join();

export function pastAfter(past: Past, step: KeyStep): Past {
  const { session, before, after, sensitivity } = step;
  const own = past.transactions.get(session);
  const others = [...past.transactions].filter(([other]) => other !== session);
  const seesOthers = step.testsLocks || sensitivity === "all" || own?.sensitivity === "all";
  const met = !step.isPrivate && [
    step.ignoresRows || rowsKey(before),
    past.schema,
    before.sequences !== after.sequences && [before.sequences, after.sequences],
    seesOthers && [others.map(([, { log }]) => log).sort(), [...past.customizations.values()].sort()],
  ];
  const log = digest(own?.log, past.customizations.get(session), step.exchange, met);
  const isAffected = (other: Transaction) =>
    other.sensitivity === "all" ? !step.isPrivate : other.sensitivity === "commits" && step.mayCommit;
  const transactions = new Map(
    others.map(([id, other]) => [id, isAffected(other) ? { ...other, log: digest(other.log, log) } : other]),
  );
  const [customizes, hasDdl] = [step.customizes || Boolean(own?.customizes), step.hasDdl || Boolean(own?.hasDdl)];
  const customizations = new Map(past.customizations);
  if (step.isClosed) customizations.delete(session);
  else if (step.isOpen) transactions.set(session, { log, sensitivity, customizes, hasDdl });
  else if (customizes) customizations.set(session, log);
  return { transactions, customizations, schema: hasDdl && step.mayCommit ? digest(past.schema, log) : past.schema };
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
