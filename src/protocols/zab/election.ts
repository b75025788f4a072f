/**
 * Phase 0, the leader oracle of §IV. A server follows the first leader that it hears from (`heartbeats.ts`), and
 * becomes a leader if it hears from none. The oracle may be arbitrarily wrong, because discovery gives each epoch to
 * only one leader and supplies it with the history. An operator may therefore also trigger each of these actions.
 */
import type { Name, Rules, Turn } from "./types.ts";

export function lookForLeader({ update, later }: Turn): void {
  update({ phase: "Election", leader: null, leadership: null });
  later({ type: "lead", after: "election" });
}

/**
 * Restarts the timeout after which a server abandons its leader or followers. It is called on each step of the
 * handshake, and then on heartbeats.
 */
export const renewTimeout = ({ later }: Turn): void => later({ type: "giveUp", after: "silence" });

/** f.1.1: a follower sends its last promised epoch to the prospective leader. */
export function follow(turn: Turn, leader: Name): void {
  turn.update({ phase: "Discovery", leader });
  turn.send({ type: "CEpoch", to: leader, epoch: turn.state.acceptedEpoch });
  renewTimeout(turn);
}

export const election: Rules = {
  start: lookForLeader,
  restart: lookForLeader,
  giveUp(turn) {
    if (turn.state.leader) lookForLeader(turn);
  },

  follow(turn, { other }) {
    if (!turn.state.leader && other !== turn.me.name) follow(turn, other);
  },

  lead(turn) {
    const { state, me } = turn;
    if (state.leader) return;
    const promises = { [me.name]: state.acceptedEpoch };
    const leadership = { promises, followers: [], best: null, accepted: {}, alive: [] };
    turn.update({ phase: "Discovery", leader: me.name, leadership });
    turn.later({ type: "heartbeat", after: 0 });
    renewTimeout(turn);
  },
};
