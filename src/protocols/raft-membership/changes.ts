/** The leader's side of membership changes, from §4.1 and §4.3 of the thesis. */
import { advanceCommitIndex } from "../raft/commitment.ts";
import { entriesAfter, lastIndexOf, termAt } from "../raft/log.ts";
import { appendToLog } from "../raft/replication.ts";
import { becomeFollower, isMember } from "../raft/state.ts";
import type { Configuration, ServerState, Turn } from "../raft/types.ts";

/**
 * A client that receives `changing` retries with the current leader. The request is idempotent, so it needs no session.
 */
export type Status = "invalid" | "notLeader" | "changing" | "done";

const isConfigurationCommitted = (state: ServerState): boolean =>
  !entriesAfter(state, state.commitIndex).some((entry) => entry.configuration);

/**
 * Whether the server is out of the cluster. §4.2.2: until a configuration without it is committed, it may still be
 * needed as the leader.
 */
export const isOutside = (turn: Turn): boolean => !isMember(turn, turn.me.name) && isConfigurationCommitted(turn.state);

/** Takes the next step towards the requested membership, if one is possible now. */
export function reconfigure(turn: Turn, names: readonly string[]): Status {
  const { state, me } = turn;
  const wanted = me.nodes.Server.filter((server) => names.includes(server));
  if (state.role !== "Leader") return "notLeader";
  if (wanted.length === 0 || wanted.length !== names.length) return "invalid";
  // §4.1: one change at a time.
  if (!isConfigurationCommitted(state)) return awaitCommitment(turn);
  const members = state.configuration![0]!;
  const added = wanted.find((server) => !members.includes(server));
  const removed = members.find((server) => !wanted.includes(server));
  if (!added && !removed) return "done";
  if (me.parameters.method === "JointConsensus") changeTo(turn, [members, wanted]);
  // Ongaro, raft-dev, 2015: first commit an entry of the current term, which supersedes any changes that earlier
  // leaders started.
  else if (termAt(state, state.commitIndex) !== state.currentTerm) return awaitCommitment(turn);
  // §4.1: if configurations differ by one server, any two majorities overlap. §4.4: adding before removing tolerates
  // more failures.
  else changeTo(turn, [added ? [...members, added] : members.filter((server) => server !== removed)]);
  return "changing";
}

/**
 * §3.6.2: a leader can commit nothing until it has an entry of its own term. If no client has supplied one, it appends
 * a blank entry.
 */
function awaitCommitment(turn: Turn): Status {
  const { state } = turn;
  if (termAt(state, lastIndexOf(state)) !== state.currentTerm) appendToLog(turn, {});
  return "changing";
}

/** §4.1: a configuration takes effect as soon as it is in the log, including for the commitment of its own entry. */
function changeTo(turn: Turn, configuration: Configuration): void {
  turn.update({ configuration });
  appendToLog(turn, { configuration });
}

/** Advances a membership change in progress. The leader calls this after each of its steps. */
export function completeChange(turn: Turn): void {
  // The sole member of a cluster receives no responses that would advance the commit index.
  advanceCommitIndex(turn);
  const [, newMembers] = turn.state.configuration!;
  // §4.3: once the joint configuration is committed, the old members cannot decide alone, so it is safe to move to the
  // new one.
  if (newMembers && isConfigurationCommitted(turn.state)) {
    changeTo(turn, [newMembers]);
    completeChange(turn);
  }
  if (isOutside(turn)) becomeFollower(turn); // §4.2.2
}
