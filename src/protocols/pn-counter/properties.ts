/** Convergence to the sum of all updates (§2.3), of all replicas together. */
import { payloadOf } from "./contract.ts";
import { versionOf } from "./counter.ts";
import type { State } from "./replica.ts";

type States = ReadonlyMap<string, State>;

export function properties() {
  /** Also of those that are down. */
  const last = new Map<string, State>();
  return {
    /** The contract holds a replica's own entries to what its clients are told. So each value is a sum of their updates. */
    NothingIsLostOrCountsTwice(states: States) {
      for (const [name, state] of states) {
        const before = last.get(name) ?? state;
        last.set(name, state);
        if (before === state) continue;
        for (const side of ["P", "N"] as const)
          for (const [origin, own] of last) {
            const count = state[side][origin]!;
            if (count < before[side][origin]!) return `${name} has forgotten an update of ${origin}`;
            if (count > own[side][origin]!) return `${name} counts more for ${origin} than ${origin} does`;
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
      if (name !== peer && state.acked[peer] !== versionOf(state)) return `${name} waits for ${peer} to acknowledge`;
    }
  return undefined;
}
