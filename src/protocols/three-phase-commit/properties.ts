/** Invariants over all sites, and the liveness goal. */
import { isDecided, type State } from "./state.ts";

type States = ReadonlyMap<string, State>;

export const properties = () => {
  /** Maps each decision to a site that has reached it. That site may since have failed. */
  const decided = new Map<string, string>();
  return {
    Atomicity(states: States) {
      for (const [name, state] of states) if (isDecided(state)) decided.set(state.phase, name);
      return decided.size > 1
        ? `${decided.get("Committed")} has committed, but ${decided.get("Aborted")} has aborted`
        : undefined;
    },

    /**
     * The fundamental nonblocking theorem, applied to a leader and the sites that it considers operational and that
     * follow it.
     */
    NobodyIsAhead(states: States) {
      for (const [name, { phase, announces, recovering, operational }] of states) {
        if (phase !== "Committed" || !announces || recovering) continue;
        const behind = operational.find((site) => isBehind(states.get(site), name));
        if (behind) return `${name} has committed, but ${behind} is not prepared`;
      }
      return undefined;
    },
  };
};

const isBehind = (state: State | undefined, leader: string) =>
  state?.coordinator === leader && !state.recovering && ["Initial", "Waiting"].includes(state.phase);

/** Every site must decide, unless all of them failed before a leader decided. */
export function missing(states: States): string | undefined {
  if ([...states.values()].every(({ recovering, announces }) => recovering && !announces)) return undefined;
  const [name, open] = [...states].find(([, state]) => !isDecided(state)) ?? [];
  return open && `${name} is still ${open.phase}`;
}
