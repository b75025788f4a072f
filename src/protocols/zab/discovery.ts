/** Phase 1, discovery. A quorum promises a new epoch, and the leader selects the initial history of that epoch. */
import { lookForLeader, renewTimeout } from "./election.ts";
import { including, isQuorum, leadershipOf, othersOf, updateLeadership } from "./state.ts";
import { admit, synchronize } from "./synchronization.ts";
import type { Name, Rules, Turn } from "./types.ts";

function promise(turn: Turn, epoch: number): void {
  turn.keep({ acceptedEpoch: epoch });
  renewTimeout(turn);
}

/**
 * l.1.1: once it has the last promises of a quorum, the leader proposes a later epoch, and promises it first itself.
 */
function gatherPromise(turn: Turn, follower: Name, last: number): void {
  const { leadership, currentEpoch, history } = turn.state;
  const { promises } = updateLeadership(turn, { promises: { ...leadership!.promises, [follower]: last } });
  if (!isQuorum(turn, Object.keys(promises))) return;
  const epoch = Math.max(...Object.values(promises)) + 1;
  promise(turn, epoch);
  updateLeadership(turn, { followers: [turn.me.name], best: { currentEpoch, history } });
  turn.send({ type: "NewEpoch", to: othersOf(turn, Object.keys(promises)), epoch });
}

export const discovery: Rules = {
  CEpoch(turn, { from, epoch }) {
    const { leadership, acceptedEpoch, phase } = turn.state;
    if (!leadership) return;
    if (!leadership.best) gatherPromise(turn, from, epoch);
    // l.3.3: a late follower is sent the epoch or, if it has already promised that epoch, the history.
    else if (epoch < acceptedEpoch) turn.send({ type: "NewEpoch", to: from, epoch: acceptedEpoch });
    // This server has promised a later epoch and could never follow. Step down, so that a later epoch can include it.
    else if (epoch > acceptedEpoch) lookForLeader(turn);
    else if (phase !== "Discovery") admit(turn, from);
  },

  /** f.1.2: a follower promises an epoch at most once, and reports what it has accepted. */
  NewEpoch(turn, { from, epoch }) {
    const { leader, phase, acceptedEpoch, currentEpoch, history } = turn.state;
    if (from !== leader || phase !== "Discovery" || epoch <= acceptedEpoch) return;
    promise(turn, epoch);
    turn.send({ type: "AckEpoch", to: from, epoch, currentEpoch, history });
  },

  /** l.1.2: among a quorum's histories, the leader selects the longest one of the latest epoch. */
  AckEpoch(turn, { from, epoch, currentEpoch, history }) {
    const leadership = leadershipOf(turn.state, epoch);
    if (!leadership) return;
    if (turn.state.phase !== "Discovery") return admit(turn, from);
    const best = leadership.best!;
    const ahead = currentEpoch - best.currentEpoch || history.length - best.history.length;
    if (ahead > 0) updateLeadership(turn, { best: { currentEpoch, history } });
    const { followers } = updateLeadership(turn, { followers: including(leadership.followers, from) });
    if (isQuorum(turn, followers)) synchronize(turn);
  },
};
