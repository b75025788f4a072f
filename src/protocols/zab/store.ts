/**
 * What transactions are delivered to: keys with values, and a session for each client. A client numbers its commands and waits for
 * each; one that it repeats may be in the history twice, and is executed once.
 */
import { type PersistentMap, persistentMap } from "lockstep";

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
  /** By client: its last command. */
  readonly sessions: PersistentMap<string, { readonly sequence: number; readonly result: Result }>;
}

export const emptyStore: Store = { values: persistentMap(), sessions: persistentMap() };

export function execute(store: Store, { client, sequence, operation }: Command): Store {
  const session = store.sessions.get(client);
  if (session && sequence <= session.sequence) return store;
  const gives = (result: Result, values = store.values) => ({
    values,
    sessions: store.sessions.set(client, { sequence, result }),
  });
  const value = store.values.get(operation.key, null);
  if (operation.kind === "get") return gives({ kind: "value", value });
  const written = store.values.set(operation.key, operation.value);
  if (operation.kind === "put") return gives({ kind: "written" }, written);
  const swapped = value === operation.expected;
  return gives({ kind: "swapped", swapped }, swapped ? written : store.values);
}

/** Nothing, unless it is the last command of its client that was executed. */
export function resultOf({ sessions }: Store, { client, sequence }: Command): Result | undefined {
  const session = sessions.get(client);
  return session?.sequence === sequence ? session.result : undefined;
}
