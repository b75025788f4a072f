/** A Raft server: its recovery, and its rules, grouped by the sections of the paper. */
import { rules } from "lockstep";
import { commitment } from "./commitment.ts";
import { election } from "./election.ts";
import { replication } from "./replication.ts";
import { followerState } from "./state.ts";
import { emptyStore } from "./store.ts";
import type { Core, Rules, ServerProcess } from "./types.ts";

/** A server that starts or restarts sets its election timer. */
const beginning: Rules = {
  start: (turn) => turn.later({ type: "timeout", after: "election" }),
  restart: (turn) => turn.later({ type: "timeout", after: "election" }),
};

export const core: Core = {
  recover: ({ currentTerm = 0, votedFor = null, log = [] }, { nodes }) => ({
    currentTerm,
    votedFor,
    log,
    commitIndex: 0,
    lastApplied: 0,
    store: emptyStore,
    ...followerState(nodes.Server),
  }),
  rules: { ...beginning, ...election, ...replication, ...commitment },
};

export const serverOf = (core: Core): ServerProcess => ({ recover: core.recover, step: rules(core.rules) });

export const server = serverOf(core);
