/**
 * The state machine that transactions are delivered to: a key–value store with one session per client. A client numbers
 * its commands and waits for each. A retried command may appear in the history twice, but is executed once.
 */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

export type Operation = { readonly key: string } & (
  | { readonly kind: "get" }
  | { readonly kind: "put"; readonly value: string }
  | { readonly kind: "cas"; readonly expected: string | null; readonly value: string }
);

export interface Command {
  readonly client: string;
  readonly sequence: number;
  readonly operation: Operation;
}

export type Result =
  | { readonly kind: "value"; readonly value: string | null }
  | { readonly kind: "written" }
  | { readonly kind: "swapped"; readonly swapped: boolean };

export interface Store {
  readonly values: PersistentMap<string, string>;
  /** The last command of each client, with its result. */
  readonly sessions: PersistentMap<string, { readonly sequence: number; readonly result: Result }>;
}

export const emptyStore: Store = { values: persistentMap(), sessions: persistentMap() };

export function execute(store: Store, { client, sequence, operation }: Command): Store {
  const session = store.sessions.get(client);
  if (session && sequence <= session.sequence) return store;
  // A history from before data version 2 may hold a command without an operation.
  if (operation === undefined || operation === null) return store;
  const gives = (result: Result, values = store.values) => ({
    values,
    sessions: store.sessions.set(client, { sequence, result }),
  });
  const value = store.values.get(operation.key, null);
  if (operation.kind === "get") return gives({ kind: "value", value });
  const written = store.values.set(operation.key, operation.value);
  if (operation.kind === "put") return gives({ kind: "written" }, written);
  const swapped = matches(operation, value);
  return gives({ kind: "swapped", swapped }, swapped ? written : store.values);
}

/** Returns the result of a command if it is the last one executed for its client, and otherwise undefined. */
export function resultOf({ sessions }: Store, { client, sequence }: Command): Result | undefined {
  const session = sessions.get(client);
  return session?.sequence === sequence ? session.result : undefined;
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 2 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
