/**
 * §IV: the leader and its followers exchange heartbeats. These carry each side's progress, so they compensate for a
 * lost COMMIT or ACK, and reveal a gap at the end of the history. Nothing else is retransmitted: a follower that misses
 * a proposal rejoins from the start.
 */
import { deliver } from "./broadcast.ts";
import { follow, lookForLeader, renewTimeout } from "./election.ts";
import type { Rules } from "./types.ts";

export const heartbeats: Rules = {
  heartbeat({ state, me, send, later }) {
    if (!state.leadership) return;
    // A prospective leader sends epoch 0, so that its followers from an earlier epoch leave.
    const [epoch, committed] = state.phase === "Broadcast" ? [state.currentEpoch, state.delivered] : [0, 0];
    send({ type: "Ping", to: me.peers, epoch, proposed: state.history.length, committed });
    later({ type: "heartbeat", after: "heartbeat" });
  },

  Ping(turn, { from, epoch, proposed, committed }) {
    const { leader, phase, currentEpoch, history } = turn.state;
    if (!leader) return follow(turn, from);
    if (from !== leader || phase !== "Broadcast") return;
    if (epoch !== currentEpoch || proposed !== history.length) return lookForLeader(turn);
    deliver(turn, committed);
    turn.send({ type: "Ack", to: from, epoch, upTo: proposed });
    renewTimeout(turn);
  },
};
