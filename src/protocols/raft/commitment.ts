/** Commits log entries and applies them to the state machine (§5.3, §5.4.2). */

import { entryAt, lastIndexOf, termAt } from "./log.ts";
import { isMajority } from "./state.ts";
import { applyCommand, findResult } from "./store.ts";
import type { Rules, Turn } from "./types.ts";

/**
 * §5.4.2: an entry from the current term is committed once a majority stores it. Entries from earlier terms are
 * committed along with it.
 */
export function advanceCommitIndex(turn: Turn): void {
  const { state, me } = turn;
  const stored = (index: number) =>
    me.nodes.Server.filter((server) => server === me.name || state.matchIndex[server]! >= index);
  const isCommitted = (index: number) => termAt(state, index) === state.currentTerm && isMajority(turn, stored(index));
  let index = lastIndexOf(state);
  while (index > state.commitIndex && !isCommitted(index)) index--;
  commitUpTo(turn, index);
}

/** Advances the commit index. A delayed message cannot move it backwards. */
export function commitUpTo({ state, update, later }: Turn, index: number): void {
  if (index <= state.commitIndex) return;
  update({ commitIndex: index });
  later({ type: "apply", after: 0 });
}

export const commitment: Rules = {
  /**
   * §5.3 and figure 2, rules for all servers: committed entries are applied in log order. The leader replies to the
   * client.
   */
  apply({ state, update, send, later }) {
    if (state.lastApplied === state.commitIndex) return;
    const lastApplied = state.lastApplied + 1;
    update({ lastApplied });
    if (lastApplied < state.commitIndex) later({ type: "apply", after: 0 });
    const { value } = entryAt(state, lastApplied)!;
    if (!value) return;
    const store = applyCommand(state.store, value);
    update({ store });
    const result = findResult(store, value);
    if (state.role === "Leader" && result) send({ type: "done", to: value.client, sequence: value.sequence, result });
  },
};
