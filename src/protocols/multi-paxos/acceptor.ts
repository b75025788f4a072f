/**
 * The acceptor (§2.2). It keeps one promise for all slots and one accepted proposal per slot, and persists both before
 * replying (§2.5).
 */
import { awaitLeader, type Rules, type Turn } from "./state.ts";

export const acceptor: Rules = {
  /** Phase 1 (b), §3: a single reply reports the accepted proposals for all slots that the proposer has not learned. */
  Prepare(turn, { from, number, first }) {
    if (number <= turn.state.promised) return;
    promise(turn, number);
    const accepted = Object.fromEntries(turn.state.accepted.filter((_proposal, slot) => slot >= first));
    turn.send({ type: "Promise", to: from, number, accepted });
    awaitLeader(turn);
  },

  /**
   * Phase 2 (b), P1a: accepts unless it has promised a higher number. A retransmitted request is acknowledged again.
   */
  Accept(turn, { number, slot, value }) {
    const { promised, accepted } = turn.state;
    if (number < promised) return;
    // Raise the promise in case this acceptor missed phase 1, so that an older proposal cannot replace this one.
    if (number > promised) promise(turn, number);
    if (accepted.get(slot)?.number !== number) {
      const proposal = { number, value };
      turn.update({ accepted: accepted.set(slot, proposal) });
      turn.append({ accepted: [[slot, proposal]] });
    }
    turn.send({ type: "Accepted", to: turn.me.nodes.Server, number, slot, value });
  },
};

function promise({ update, store }: Turn, promised: number): void {
  update({ promised });
  store({ promised });
}
