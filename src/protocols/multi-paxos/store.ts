/**
 * The replicated state machine: a key–value store with one session per client. A client retries when it gets no reply,
 * so a command may be chosen for several slots. The session ensures that it is executed only once.
 */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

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
  // A log from before data version 2 may hold a command without an operation.
  if (operation === undefined || operation === null) return store;
  const current = store.values.get(operation.key, null);
  const writes = operation.kind === "put" || (operation.kind === "cas" && matches(operation, current));
  return {
    values: writes ? store.values.set(operation.key, operation.value) : store.values,
    sessions: store.sessions.set(client, { sequence, result: operation.kind === "get" ? current : writes }),
  };
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 2 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
