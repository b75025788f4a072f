/**
 * The object state that results from a history of updates (§2). Updates need not be idempotent, so each client's last
 * update is recorded for deduplication.
 */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

/** A client numbers its requests 1, 2, …, and has one request outstanding at a time. */
export interface Update {
  readonly client: string;
  readonly sequence: number;
  readonly key: string;
  readonly value: unknown;
  /** If present, the update is a compare-and-set against this value. */
  readonly expected?: unknown;
}

interface Session {
  readonly sequence: number;
  readonly result: boolean;
  /** The 1-based position of the update in the history. */
  readonly number: number;
}

export interface Objects {
  readonly values: PersistentMap<string, unknown>;
  readonly sessions: PersistentMap<string, Session>;
}

/** Applies an update. `before` is the number of updates that precede it in the history. */
export function apply({ values, sessions }: Objects, update: Update, before: number): Objects {
  const { client, sequence, key, value, expected } = update;
  const result = expected === undefined || matches(update, values.get(key, null));
  return {
    values: result ? values.set(key, value) : values,
    sessions: sessions.set(client, { sequence, result, number: before + 1 }),
  };
}

export const replay = (hist: readonly Update[]): Objects =>
  hist.reduce<Objects>(apply, { values: persistentMap(), sessions: persistentMap() });

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 2 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
