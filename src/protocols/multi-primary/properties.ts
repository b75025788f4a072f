/**
 * The global guarantees of Terry et al. (§5, §6): all primaries agree on the order of stable writes, and their
 * databases eventually converge.
 */
import { isSame } from "lockstep";
import type { State } from "./primary.ts";
import type { Write } from "./write-log.ts";

type States = ReadonlyMap<string, State>;

export function properties() {
  /** The longest sequence of stable writes seen at any primary. */
  const order: Write[] = [];
  return {
    /** If this fails, the same writes are resent forever and the logs grow without bound. */
    VectorCoversLog(states: States) {
      for (const [name, { log, vector }] of states)
        if (log.tentative.some(({ time, origin }) => !(time <= vector[origin]!)))
          return `${name} has a write that its vector does not cover`;
      return undefined;
    },

    StableIsFinal(states: States) {
      for (const [name, { log }] of states) {
        order.push(...log.stable.slice(order.length));
        const at = log.stable.findIndex(
          ({ time, origin }, at) => order[at]!.time !== time || order[at]!.origin !== origin,
        );
        if (at >= 0) return `${name} has a different stable write at position ${at + 1}`;
      }
      return undefined;
    },
  };
}

export function missing(states: States): string | undefined {
  const [first] = states.values();
  for (const [name, { log }] of states) {
    if (log.tentative.length > 0) return `${name} has writes that are not stable`;
    const { values, results } = first!.log.full;
    if (!isSame(log.full.values, values) || !isSame(log.full.results, results)) return `${name} has not converged`;
  }
  return undefined;
}
