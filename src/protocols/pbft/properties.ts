/** Invariants over all correct nodes, checked in runs of any length (§4.5). */
import type { Client } from "./client.ts";
import type { State } from "./types.ts";

type States = ReadonlyMap<string, State | Client["state"]>;

/**
 * Builds an invariant that all replicas, at all times, agree with the first value seen for each key. `said` extracts
 * the key–value pairs from `field`.
 */
function agreed<Field extends keyof State>(
  field: Field,
  said: (value: State[Field], state: State) => readonly (readonly [string, string])[],
) {
  const first = new Map<string, string>();
  const seen = new Map<string, unknown>();
  return (states: States) => {
    for (const [name, state] of states) {
      if ("open" in state || seen.get(name) === state[field]) continue;
      seen.set(name, state[field]);
      for (const [subject, text] of said(state[field], state)) {
        if ((first.get(subject) ?? text) !== text)
          return `${name} has ${text} at ${subject}, expected ${first.get(subject)}`;
        first.set(subject, text);
      }
    }
    return undefined;
  };
}

export const properties = () => ({
  OnePreparedPerView: agreed("prepared", (prepared) =>
    Object.entries(prepared).map(([sequence, { view, request }]) => [`${sequence} of view ${view}`, request]),
  ),
  Agreement: agreed("committed", Object.entries),
  ExecutedOnce: agreed("service", ([, outcomes]) =>
    outcomes.map(([, [request, sequence]]) => [request, `${sequence}`]),
  ),
  SameState: agreed("executed", (executed, { service }) => [[`${executed}`, JSON.stringify(service)]]),
});

/**
 * The liveness goal (§4.5.2): the client gets its replies. A replica that left its view alone can catch up only through
 * checkpoints.
 */
export function missing(states: States): string | undefined {
  const stable = Math.max(...[...states.values()].map((state) => ("open" in state ? 0 : state.checkpoint.sequence)));
  for (const [name, state] of states)
    if ("open" in state ? Object.keys(state.open).length > 0 : state.checkpoint.sequence < stable)
      return `${name} is waiting for ${"open" in state ? "replies" : "a checkpoint"}`;
  return undefined;
}
