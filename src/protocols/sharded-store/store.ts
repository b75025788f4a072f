/**
 * The contents of one shard: its keys, and each client's last command on it. The sessions move with the keys, so a
 * command that is retried after a move is not executed again.
 */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

export type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put"; readonly key: string; readonly value: unknown }
  | { readonly kind: "cas"; readonly key: string; readonly expected: unknown; readonly value: unknown };

/** A client numbers its commands 1, 2, …, and has one outstanding at a time. */
export interface Command {
  readonly client: string;
  readonly sequence: number;
  readonly operation: Operation;
}

interface Session {
  readonly sequence: number;
  /** The version that the command produced. */
  readonly version: number;
  readonly result: unknown;
}

export interface Store {
  /** The number of commands applied. */
  readonly version: number;
  readonly values: PersistentMap<string, unknown>;
  readonly sessions: PersistentMap<string, Session>;
}

/** A store as plain data, for the disk and the network. */
export interface Snapshot {
  readonly version: number;
  readonly values: readonly (readonly [string, unknown])[];
  readonly sessions: readonly (readonly [string, Session])[];
}

export const emptySnapshot: Snapshot = { version: 0, values: [], sessions: [] };

export const snapshotOf = ({ version, values, sessions }: Store): Snapshot => ({
  version,
  values: [...values],
  sessions: [...sessions],
});

export const restore = ({ version, values, sessions }: Snapshot): Store => ({
  version,
  values: persistentMap(values),
  sessions: persistentMap(sessions),
});

export function apply({ version, values, sessions }: Store, { client, sequence, operation }: Command): Store {
  const current = values.get(operation.key, null);
  const writes = operation.kind === "put" || (operation.kind === "cas" && matches(operation, current));
  const result = operation.kind === "get" ? current : writes;
  return {
    version: version + 1,
    values: writes ? values.set(operation.key, operation.value) : values,
    sessions: sessions.set(client, { sequence, version: version + 1, result }),
  };
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 3 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
