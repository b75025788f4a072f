/**
 * An independent reference implementation of the store, so that a bug in the servers' store is not repeated in the
 * checks. It replays the applied entries from an empty store, executing each command only once.
 */
import { isSame } from "lockstep";
import { discarded, entriesUpTo } from "./log.ts";
import type { Command, Operation, Result, Store } from "./store.ts";
import type { Entry, ServerState } from "./types.ts";

interface Replayed {
  readonly values: ReadonlyMap<string, string>;
  /** The last command of each client, with its result. */
  readonly last: ReadonlyMap<string, { readonly sequence: number; readonly result: Result }>;
}

/**
 * Caches the replay of each verified store. Replaying a long log on every step would dominate the time of a simulated
 * run.
 */
const known = new WeakMap<Store, Replayed>();

const fromTheStart = (state: ServerState): Replayed =>
  replay(entriesUpTo(state, state.lastApplied), {
    values: new Map(Object.entries(state.snapshot?.values ?? {})),
    last: new Map(Object.entries(state.snapshot?.sessions ?? {})),
  });

const replayedBy = (state: ServerState): Replayed => known.get(state.store) ?? fromTheStart(state);

/** Whether a server's store equals the replay of its applied entries, starting from its snapshot if it has one. */
export function isReplayed(state: ServerState, before?: ServerState): boolean {
  const { store, snapshot, lastApplied } = state;
  const isContinuation = before && before.snapshot === snapshot && before.lastApplied <= lastApplied;
  if (isContinuation && before.store === store && before.lastApplied === lastApplied) return true;
  const expected = isContinuation
    ? replay(entriesUpTo(state, lastApplied).slice(before.lastApplied - discarded(state)), replayedBy(before))
    : fromTheStart(state);
  const matches =
    store.values.size === expected.values.size &&
    store.sessions.size === expected.last.size &&
    [...expected.values].every(([key, value]) => store.values.get(key) === value) &&
    [...expected.last].every(([client, { sequence, result }]) => {
      const session = store.sessions.get(client);
      return session?.sequence === sequence && isSame(session.result, result);
    });
  if (matches) known.set(store, expected);
  return matches;
}

/** Returns the result of a command, if it is the last one of its client. */
export function resultOf(state: ServerState, { client, sequence }: Command): Result | undefined {
  const session = replayedBy(state).last.get(client);
  return session?.sequence === sequence ? session.result : undefined;
}

function replay(entries: readonly Entry[], start: Replayed): Replayed {
  const [values, last] = [new Map(start.values), new Map(start.last)];
  for (const { value } of entries) {
    if (!value) continue;
    const { client, sequence, operation } = value;
    // Skip a command if it, or a later one of its client, was already executed.
    if ((last.get(client)?.sequence ?? 0) < sequence)
      last.set(client, { sequence, result: perform(operation, values) });
  }
  return { values, last };
}

function perform(operation: Operation, values: Map<string, string>): Result {
  const { kind, key } = operation;
  const value = values.get(key) ?? null;
  if (kind === "get") return { kind: "value", value };
  const isWritten = kind === "put" || value === operation.expected;
  if (isWritten && operation.value === null) values.delete(key);
  else if (isWritten) values.set(key, operation.value!);
  return kind === "put" ? { kind: "written" } : { kind: "swapped", swapped: isWritten };
}
