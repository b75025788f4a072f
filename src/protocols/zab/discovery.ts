/** Phase 1, discovery: a quorum promises a new epoch, and the leader finds the history in which it begins. */
import { lookForLeader, trust } from "./election.ts";
import { including, isQuorum, leadershipOf, note, othersOf } from "./state.ts";
import { admit, synchronize } from "./synchronization.ts";
import type { Name, Rules, Turn } from "./types.ts";

function promise(turn: Turn, epoch: number): void {
  turn.keep({ acceptedEpoch: epoch });
  trust(turn);
}

/** l.1.1: with the last promises of a quorum, the leader proposes a later epoch, and is the first to promise it. */
function gatherPromise(turn: Turn, follower: Name, last: number): void {
  const { leadership, currentEpoch, history } = turn.state;
  const { promises } = note(turn, { promises: { ...leadership!.promises, [follower]: last } });
  if (!isQuorum(turn, Object.keys(promises))) return;
  const epoch = Math.max(...Object.values(promises)) + 1;
  promise(turn, epoch);
  note(turn, { followers: [turn.me.name], best: { currentEpoch, history } });
  turn.send({ type: "NewEpoch", to: othersOf(turn, Object.keys(promises)), epoch });
}

export const discovery: Rules = {
  CEpoch(turn, { from, epoch }) {
    const { leadership, acceptedEpoch, phase } = turn.state;
    if (!leadership) return;
    if (!leadership.best) gatherPromise(turn, from, epoch);
    // l.3.3: who comes late is told the epoch, or, having promised it before, the history.
    else if (epoch < acceptedEpoch) turn.send({ type: "NewEpoch", to: from, epoch: acceptedEpoch });
    // This one could never follow: it takes a later epoch to get it back.
    else if (epoch > acceptedEpoch) lookForLeader(turn);
    else if (phase !== "Discovery") admit(turn, from);
  },

  /** f.1.2: a follower promises an epoch once, and tells what it has accepted. */
  NewEpoch(turn, { from, epoch }) {
    const { leader, phase, acceptedEpoch, currentEpoch, history } = turn.state;
    if (from !== leader || phase !== "Discovery" || epoch <= acceptedEpoch) return;
    promise(turn, epoch);
    turn.send({ type: "AckEpoch", to: from, epoch, currentEpoch, history });
  },

  /** l.1.2: of a quorum's histories, the leader takes that of the latest epoch, and of those the longest. */
  AckEpoch(turn, { from, epoch, currentEpoch, history }) {
    const leadership = leadershipOf(turn.state, epoch);
    if (!leadership) return;
    if (turn.state.phase !== "Discovery") return admit(turn, from);
    const best = leadership.best!;
    const ahead = currentEpoch - best.currentEpoch || history.length - best.history.length;
    if (ahead > 0) note(turn, { best: { currentEpoch, history } });
    const { followers } = note(turn, { followers: including(leadership.followers, from) });
    if (isQuorum(turn, followers)) synchronize(turn);
  },
};
