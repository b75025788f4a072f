/** Strong eventual consistency (Shapiro et al., §2.2), stated over the states of all replicas. */
import { isSame } from "lockstep";
import type { State } from "./replica.ts";
import { covers } from "./version-vector.ts";

type States = ReadonlyMap<string, State>;

export function properties() {
  /** The values that any replica has ever held, indexed by version vector. */
  const held = new Map<string, string>();
  const last = new Map<string, State>();
  return {
    StrongConvergence(states: States) {
      for (const [name, { clock, versions }] of states) {
        const [writes, now] = [JSON.stringify(clock), JSON.stringify(versions.map(({ value }) => value))];
        const earlier = held.get(writes) ?? now;
        if (earlier !== now) return `${name} holds ${now}, but the same writes previously produced ${earlier}`;
        held.set(writes, now);
      }
      return undefined;
    },

    NothingIsForgotten(states: States) {
      for (const [name, state] of states) {
        const { clock, sessions } = last.get(name) ?? state;
        if (!covers(state.clock, clock) || !covers(state.sessions, sessions)) return `${name} has lost a write`;
        last.set(name, state);
      }
      return undefined;
    },
  };
}

/** The liveness goal: eventual delivery, and therefore convergence. */
export function missing(states: States): string | undefined {
  const [first, ...others] = [...states].map(([name, { versions, clock }]) => ({ name, has: { versions, clock } }));
  const other = others.find(({ has }) => !isSame(has, first!.has));
  return other && `${first!.name} and ${other.name} have not converged`;
}
