/** Strong eventual consistency (Shapiro et al., §2.2), of all replicas together. */
import { isSame } from "lockstep";
import type { State } from "./replica.ts";
import { covers } from "./version-vector.ts";

type States = ReadonlyMap<string, State>;

export function properties() {
  /** By version vector: what was held with it, by anybody at any time. */
  const held = new Map<string, string>();
  const last = new Map<string, State>();
  return {
    StrongConvergence(states: States) {
      for (const [name, { clock, versions }] of states) {
        const [writes, now] = [JSON.stringify(clock), JSON.stringify(versions.map(({ value }) => value))];
        const earlier = held.get(writes) ?? now;
        if (earlier !== now) return `${name} makes ${now} of the writes that have made ${earlier}`;
        held.set(writes, now);
      }
      return undefined;
    },

    NothingIsForgotten(states: States) {
      for (const [name, state] of states) {
        const { clock, sessions } = last.get(name) ?? state;
        if (!covers(state.clock, clock) || !covers(state.sessions, sessions)) return `${name} has forgotten a write`;
        last.set(name, state);
      }
      return undefined;
    },
  };
}

/** Eventual delivery, and what comes of it. */
export function missing(states: States): string | undefined {
  const [first, ...others] = [...states].map(([name, { versions, clock }]) => ({ name, has: { versions, clock } }));
  const other = others.find(({ has }) => !isSame(has, first!.has));
  return other && `${first!.name} and ${other.name} have not converged`;
}
