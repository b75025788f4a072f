/**
 * Maps the implementation's state and messages to the model's. The model treats a blank entry as an arbitrary command,
 * and applies entries as soon as they are committed.
 */
import type { Protocol } from "lockstep";
import { command } from "../raft/inputs.ts";
import type { Entry, ServerState } from "../raft/types.ts";

const shown = ({ term, value = command(1), configuration }: Entry) => ({
  term,
  content: configuration
    ? { Change: [{ [configuration.length > 1 ? "Joint" : "Simple"]: configuration }] }
    : { Command: [value] },
});

/** Caches the mapped logs, because tracing maps the state at every step and most steps do not change the log. */
const logs = new WeakMap<readonly Entry[], readonly object[]>();

export const shows = {
  log: ({ log }: ServerState) => logs.get(log) ?? logs.set(log, log.map(shown)).get(log),
  /** The implementation's own `lastApplied` is therefore not compared; the contract checks it. */
  lastApplied: ({ commitIndex }: ServerState) => commitIndex,
};

export const messages: Protocol["messages"] = {
  AppendEntries: (fields) => ({ ...fields, entries: fields.entries.map(shown) }),
};
