/** A Raft server: its recovery, and its rules, grouped by the sections of the paper. */
import { rules } from "lockstep";
import { commitment } from "./commitment.ts";
import { election } from "./election.ts";
import { replication } from "./replication.ts";
import { followerState } from "./state.ts";
import { statusOf } from "./status.ts";
import { emptyStore } from "./store.ts";
import type { Rules, ServerParts, ServerProcess } from "./types.ts";

/** A server that starts or restarts sets its election timer. */
const startup: Rules = {
  start: (turn) => turn.later({ type: "timeout", after: "election" }),
  restart: (turn) => turn.later({ type: "timeout", after: "election" }),
};

export const baseServer: ServerParts = {
  recover: ({ currentTerm = 0, votedFor = null, log = [] }, { nodes }) => ({
    currentTerm,
    votedFor,
    log,
    commitIndex: 0,
    lastApplied: 0,
    store: emptyStore,
    ...followerState(nodes.Server),
  }),
  rules: { ...startup, ...election, ...replication, ...commitment },
};

export const serverOf = (baseServer: ServerParts): ServerProcess => ({
  recover: baseServer.recover,
  step: rules(baseServer.rules),
  status: statusOf,
});

export const server = serverOf(baseServer);
