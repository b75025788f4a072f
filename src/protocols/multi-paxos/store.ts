/**
 * The state machine: a key–value store, and a session for each client. A client that hears nothing asks again, so a command may be
 * chosen for several slots; its session sees to it that it is executed once.
 */
import { type PersistentMap, persistentMap } from "lockstep";

export type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put"; readonly key: string; readonly value: string }
  | { readonly kind: "cas"; readonly key: string; readonly expected: string | null; readonly value: string };

/** A client numbers its commands 1, 2, …, and waits for each before the next. */
export interface Command {
  readonly client: string;
  readonly sequence: number;
  readonly operation: Operation;
}

/** What was read, or whether it was written. */
export type Result = string | null | boolean;

export interface Store {
  readonly values: PersistentMap<string, string>;
  /** By client: its last command. */
  readonly sessions: PersistentMap<string, { readonly sequence: number; readonly result: Result }>;
}

export const emptyStore: Store = { values: persistentMap(), sessions: persistentMap() };

export const isExecuted = ({ sessions }: Store, { client, sequence }: Command): boolean =>
  sequence <= (sessions.get(client)?.sequence ?? 0);

export function execute(store: Store, command: Command): Store {
  if (isExecuted(store, command)) return store;
  const { client, sequence, operation } = command;
  const current = store.values.get(operation.key, null);
  const writes = operation.kind === "put" || (operation.kind === "cas" && operation.expected === current);
  return {
    values: writes ? store.values.set(operation.key, operation.value) : store.values,
    sessions: store.sessions.set(client, { sequence, result: operation.kind === "get" ? current : writes }),
  };
}
