/**
 * The replicated state machine: a key–value store, plus the last result of each client. A command that a client retries
 * gets the stored result and changes nothing (Ongaro's dissertation, §6.3). A client numbers its commands 1, 2, … and
 * waits for each before sending the next.
 */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

export type Operation =
  | { readonly kind: "get"; readonly key: string }
  /** Null deletes the key. */
  | { readonly kind: "put"; readonly key: string; readonly value: string | null }
  /** Sets the value if it is `expected`; null stands for no value. */
  | { readonly kind: "cas"; readonly key: string; readonly expected: string | null; readonly value: string };

export interface Command {
  readonly client: string;
  readonly sequence: number;
  readonly operation: Operation;
}

export type Result =
  | { readonly kind: "value"; readonly value: string | null }
  | { readonly kind: "written" }
  | { readonly kind: "swapped"; readonly swapped: boolean };

export interface Session {
  readonly sequence: number;
  readonly result: Result;
}

export interface Store {
  readonly values: PersistentMap<string, string>;
  /** Keyed by client. */
  readonly sessions: PersistentMap<string, Session>;
}

export const emptyStore: Store = { values: persistentMap(), sessions: persistentMap() };

/** Applies a command. The store is unchanged if this command, or a later one of its client, was already applied. */
export function applyCommand(store: Store, { client, sequence, operation }: Command): Store {
  // A log from before data version 2 may hold anything that a client has sent.
  if (!["get", "put", "cas"].includes(operation?.kind)) return store;
  const session = store.sessions.get(client);
  if (session && sequence <= session.sequence) return store;
  const { values, result } = execute(store.values, operation);
  return { values, sessions: store.sessions.set(client, { sequence, result }) };
}

/** Returns the stored result, if this is the client's last command. */
export function findResult(store: Store, { client, sequence }: Command): Result | undefined {
  const session = store.sessions.get(client);
  return session?.sequence === sequence ? session.result : undefined;
}

const write = (values: Store["values"], { key, value }: Extract<Operation, { value: unknown }>): Store["values"] =>
  value === null ? values.delete(key) : values.set(key, value);

function execute(values: Store["values"], operation: Operation): { values: Store["values"]; result: Result } {
  const current = values.get(operation.key) ?? null;
  switch (operation.kind) {
    case "get":
      return { values, result: { kind: "value", value: current } };
    case "put":
      return { values: write(values, operation), result: { kind: "written" } };
    case "cas": {
      const swapped = matches(operation, current);
      return {
        values: swapped ? write(values, operation) : values,
        result: { kind: "swapped", swapped },
      };
    }
  }
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 2 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
