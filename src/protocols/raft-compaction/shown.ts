/**
 * Maps the implementation's state and messages to the model's. The model identifies an entry by its index and term, and
 * a state machine by the entries applied to it. Commands, values and sessions are not compared; the contract and the
 * client histories check those.
 */
import type { Protocol } from "lockstep";
import { entriesUpTo } from "../raft/log.ts";
import type { Entry, ServerState, Snapshot } from "../raft/types.ts";

const termsOf = (entries: readonly Entry[]) => entries.map(({ term }) => ({ term }));

const shown = ({ lastIndex = 0, lastTerm = 0, terms = {} }: Partial<Snapshot> = {}) => ({
  lastIndex,
  lastTerm,
  state: Object.entries(terms).flatMap(([term, count]) => Array<Entry>(count).fill({ term: Number(term) })),
});

export const shows = {
  log: ({ log }: ServerState) => termsOf(log),
  snapshot: ({ snapshot }: ServerState) => shown(snapshot),
  machine: (state: ServerState) => [...shown(state.snapshot).state, ...termsOf(entriesUpTo(state, state.lastApplied))],
};

export const messages: Protocol["messages"] = {
  AppendEntries: (fields) => ({ ...fields, entries: termsOf(fields.entries) }),
  InstallSnapshot: (fields) => ({ ...fields, snapshot: shown(fields.snapshot) }),
};
