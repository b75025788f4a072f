/**
 * The paper's safety property (§2.1), checked for every slot in runs of any length: only one value is chosen, and only
 * a chosen value is learned.
 */
import type { State, Value } from "./state.ts";

const textOf = (value: Value): string =>
  value === "NoOp" ? value : `command ${value.Do[0].sequence} of ${value.Do[0].client}`;

export const properties = () => {
  /** The last known state of each node, including nodes that are down. */
  const last = new Map<string, State>();
  /** For each proposal, the acceptors that have ever accepted it. */
  const votes = new Map<string, Set<string>>();
  const chosen = new Map<number, string>();

  function vote(name: string, { accepted, quorum }: State, before: State | undefined): string | undefined {
    for (const [slot, proposal] of accepted === before?.accepted ? [] : accepted) {
      if (proposal === before?.accepted.get(slot)) continue;
      const value = textOf(proposal.value);
      const key = `${slot} ${proposal.number} ${value}`;
      const acceptors = (votes.get(key) ?? new Set<string>()).add(name);
      votes.set(key, acceptors);
      if (acceptors.size < quorum) continue;
      if ((chosen.get(slot) ?? value) !== value) return `${chosen.get(slot)} and ${value} are chosen for slot ${slot}`;
      chosen.set(slot, value);
    }
    return undefined;
  }

  function learn(name: string, { log }: State, before: State | undefined): string | undefined {
    if (log === before?.log) return undefined;
    const slot = log.findKey((value, slot) => value !== before?.log.get(slot) && textOf(value) !== chosen.get(slot));
    return slot === undefined ? undefined : `${name} has learned a value that was not chosen for slot ${slot}`;
  }

  return {
    Safety(states: ReadonlyMap<string, State>) {
      for (const [name, state] of states) {
        const before = last.get(name);
        last.set(name, state);
        const why = vote(name, state, before) ?? learn(name, state, before);
        if (why) return why;
      }
      return undefined;
    },
  };
};
