/**
 * Phase 2, synchronization. A quorum must have the initial history on disk before any of it is delivered, or anything
 * new is proposed.
 */
import { acknowledge, commit } from "./broadcast.ts";
import { renewTimeout } from "./election.ts";
import { including, leadershipOf, othersOf, updateLeadership } from "./state.ts";
import type { History, Name, Rules, Turn } from "./types.ts";

/**
 * f.2.1: the epoch and the history are saved in one write. A server with the new epoch but its old history would win
 * the next discovery and lose transactions.
 */
function acceptLeader(turn: Turn, history: History): void {
  turn.keep({ currentEpoch: turn.state.acceptedEpoch, history });
  turn.update({ phase: "Synchronization" });
  renewTimeout(turn);
}

/** l.2.1: the leader proposes itself, with the initial history. */
export function synchronize(turn: Turn): void {
  const { best, followers } = turn.state.leadership!;
  acceptLeader(turn, best!.history);
  acknowledge(turn, turn.me.name, best!.history.length);
  for (const follower of othersOf(turn, followers)) admit(turn, follower);
}

/** l.3.3: sends a follower everything proposed so far, and adds it to the recipients of future proposals. */
export function admit(turn: Turn, follower: Name): void {
  const { leadership, currentEpoch: epoch, history } = turn.state;
  updateLeadership(turn, { followers: including(leadership!.followers, follower) });
  turn.send({ type: "NewLeader", to: follower, epoch, history });
}

export const synchronization: Rules = {
  /**
   * f.2.1: a follower accepts the leader of the epoch that it promised, and replaces its own history with the leader's.
   */
  NewLeader(turn, { from, epoch, history }) {
    const { leader, phase, acceptedEpoch } = turn.state;
    if (from !== leader || phase !== "Discovery" || epoch !== acceptedEpoch) return;
    acceptLeader(turn, history);
    turn.send({ type: "AckLeader", to: from, epoch, upTo: history.length });
  },

  /**
   * l.2.2: a quorum commits the initial history. l.3.4: a follower that accepts it later is sent the commit position.
   */
  AckLeader(turn, { from, epoch, upTo }) {
    const { phase, delivered } = turn.state;
    if (!leadershipOf(turn.state, epoch)) return;
    const isAccepted = acknowledge(turn, from, upTo);
    if (isAccepted && (phase !== "Broadcast" || upTo > delivered)) commit(turn, upTo);
    else if (phase === "Broadcast") turn.send({ type: "Commit", to: from, epoch, upTo: delivered });
  },
};
