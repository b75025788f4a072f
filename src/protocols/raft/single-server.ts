/** Raft with one server, which the model rules out but a stored data folder may hold. */
import { advanceCommitIndex } from "./commitment.ts";
import { becomeLeader } from "./election.ts";
import { baseServer, serverOf } from "./server.ts";
import type { Rules } from "./types.ts";

/** A single server is its own majority. It gets no responses, so it counts its own vote and log immediately. */
const alone: Rules = {
  timeout(turn, input) {
    baseServer.rules.timeout!(turn, input);
    if (turn.state.role === "Candidate") becomeLeader(turn);
  },
  clientRequest(turn, input) {
    baseServer.rules.clientRequest!(turn, input);
    if (turn.state.role === "Leader") advanceCommitIndex(turn);
  },
};

export const singleServer = {
  assumption: "assume Servers > 1",
  processes: { Server: serverOf({ ...baseServer, rules: { ...baseServer.rules, ...alone } }) },
};
