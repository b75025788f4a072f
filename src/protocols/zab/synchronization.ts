/** Phase 2, synchronization: a quorum has the initial history on disk before anything of it is delivered, or anything new proposed. */
import { acknowledge, commit } from "./broadcast.ts";
import { trust } from "./election.ts";
import { including, leadershipOf, note, othersOf } from "./state.ts";
import type { History, Name, Rules, Turn } from "./types.ts";

/** f.2.1, in one write: with the new epoch and its old history, a server would win the next discovery, and lose transactions. */
function acceptLeader(turn: Turn, history: History): void {
  turn.keep({ currentEpoch: turn.state.acceptedEpoch, history });
  turn.update({ phase: "Synchronization" });
  trust(turn);
}

/** l.2.1: the leader proposes itself, with the initial history. */
export function synchronize(turn: Turn): void {
  const { best, followers } = turn.state.leadership!;
  acceptLeader(turn, best!.history);
  acknowledge(turn, turn.me.name, best!.history.length);
  for (const follower of othersOf(turn, followers)) admit(turn, follower);
}

/** l.3.3: a follower is sent all that has been proposed so far, and from now on each proposal. */
export function admit(turn: Turn, follower: Name): void {
  const { leadership, currentEpoch: epoch, history } = turn.state;
  note(turn, { followers: including(leadership!.followers, follower) });
  turn.send({ type: "NewLeader", to: follower, epoch, history });
}

export const synchronization: Rules = {
  /** f.2.1: a follower accepts the leader of the epoch that it has promised, and that one's history in place of its own. */
  NewLeader(turn, { from, epoch, history }) {
    const { leader, phase, acceptedEpoch } = turn.state;
    if (from !== leader || phase !== "Discovery" || epoch !== acceptedEpoch) return;
    acceptLeader(turn, history);
    turn.send({ type: "AckLeader", to: from, epoch, upTo: history.length });
  },

  /** l.2.2: a quorum commits the initial history. l.3.4: who accepts it later is told what is committed. */
  AckLeader(turn, { from, epoch, upTo }) {
    const { phase, delivered } = turn.state;
    if (!leadershipOf(turn.state, epoch)) return;
    const isAccepted = acknowledge(turn, from, upTo);
    if (isAccepted && (phase !== "Broadcast" || upTo > delivered)) commit(turn, upTo);
    else if (phase === "Broadcast") turn.send({ type: "Commit", to: from, epoch, upTo: delivered });
  },
};
