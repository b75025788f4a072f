/**
 * The replicated state machine: a key–value store with one session per client. A client retries when it gets no reply,
 * so a command may be chosen for several slots. The session ensures that it is executed only once.
 */
import { type PersistentMap, persistentMap } from "lockstep";

export type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put"; readonly key: string; readonly value: string }
  | { readonly kind: "cas"; readonly key: string; readonly expected: string | null; readonly value: string };

/** A client numbers its commands 1, 2, …, and has one command outstanding at a time. */
export interface Command {
  readonly client: string;
  readonly sequence: number;
  readonly operation: Operation;
}

/** The value that was read, or whether the write succeeded. */
export type Result = string | null | boolean;

export interface Store {
  readonly values: PersistentMap<string, string>;
  /** Each client's last command, for deduplication. */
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
