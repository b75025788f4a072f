/** Convergence to the sum of all updates (§2.3), stated over the states of all replicas. */
import { payloadOf } from "./contract.ts";
import { versionOf } from "./counter.ts";
import type { State } from "./replica.ts";

type States = ReadonlyMap<string, State>;

export function properties() {
  /** The last known state of each replica, including replicas that are down. */
  const last = new Map<string, State>();
  return {
    /**
     * The contract checks a replica's own entries against its replies to clients. Together with this invariant, that
     * makes every value a sum of client updates.
     */
    NothingIsLostOrCountsTwice(states: States) {
      for (const [name, state] of states) {
        const before = last.get(name) ?? state;
        last.set(name, state);
        if (before === state) continue;
        for (const side of ["P", "N"] as const)
          for (const [origin, own] of last) {
            const count = state[side][origin]!;
            if (count < before[side][origin]!) return `${name} has lost an update from ${origin}`;
            if (count > own[side][origin]!) return `${name} has a higher count for ${origin} than ${origin} itself`;
          }
      }
      return undefined;
    },
  };
}

export function missing(states: States): string | undefined {
  for (const [name, state] of states)
    for (const [peer, theirs] of states) {
      if (payloadOf(state) !== payloadOf(theirs)) return `${name} and ${peer} have not converged`;
      if (name !== peer && state.acked[peer] !== versionOf(state))
        return `${name} is waiting for an acknowledgement from ${peer}`;
    }
  return undefined;
}
