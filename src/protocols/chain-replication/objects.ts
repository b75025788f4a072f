/** What a history makes of the objects (§2). Updates need not be idempotent, so each client's last one is remembered. */
import { type PersistentMap, persistentMap } from "lockstep";

/** A client numbers its requests 1, 2, …, and waits for each before the next. */
export interface Update {
  readonly client: string;
  readonly sequence: number;
  readonly key: string;
  readonly value: unknown;
  /** If given, it writes only over this value. */
  readonly expected?: unknown;
}

interface Session {
  readonly sequence: number;
  readonly result: boolean;
  /** Its place in the history, from 1. */
  readonly number: number;
}

export interface Objects {
  readonly values: PersistentMap<string, unknown>;
  readonly sessions: PersistentMap<string, Session>;
}

/** `before`: how many updates precede it. */
export function apply({ values, sessions }: Objects, update: Update, before: number): Objects {
  const { client, sequence, key, value, expected } = update;
  const result = expected === undefined || expected === values.get(key, null);
  return {
    values: result ? values.set(key, value) : values,
    sessions: sessions.set(client, { sequence, result, number: before + 1 }),
  };
}

export const replay = (hist: readonly Update[]): Objects =>
  hist.reduce<Objects>(apply, { values: persistentMap(), sessions: persistentMap() });
