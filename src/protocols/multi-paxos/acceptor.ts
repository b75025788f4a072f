/** §2.2, the acceptor: one promise for all slots, and a proposal for each. Both are on the disk before anybody is told (§2.5). */
import { awaitLeader, type Rules, type Turn } from "./state.ts";

export const acceptor: Rules = {
  /** Phase 1 (b), §3: one answer tells what it has accepted in all slots that the proposer does not know. */
  Prepare(turn, { from, number, first }) {
    if (number <= turn.state.promised) return;
    promise(turn, number);
    const accepted = Object.fromEntries(turn.state.accepted.filter((_proposal, slot) => slot >= first));
    turn.send({ type: "Promise", to: from, number, accepted });
    awaitLeader(turn);
  },

  /** Phase 2 (b), P1a: it accepts, unless it has promised otherwise. Who asks again is told again. */
  Accept(turn, { number, slot, value }) {
    const { promised, accepted } = turn.state;
    if (number < promised) return;
    // It may have missed phase 1, and an older proposal must not take the place of this one.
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
