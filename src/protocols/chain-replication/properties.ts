/** The paper's invariants (§3.1), and what the chain comes to, of all nodes together. */
import type { Master } from "./model.ts";
import type { State } from "./server.ts";

type States = ReadonlyMap<string, State & Master["state"]>;

/** Looks at each server that is up and known to be complete, with the next such one. */
const ofNeighbours = (holds: (earlier: State, later: State) => boolean, otherwise: string) => (states: States) => {
  const { chain = [], extending } = states.get("master") ?? {};
  const names = (extending ? chain.slice(0, -1) : chain).filter((name) => states.has(name));
  const wrong = names.slice(1).find((name, at) => !holds(states.get(names[at]!)!, states.get(name)!));
  return wrong && `${wrong} ${otherwise}`;
};

export const properties = () => ({
  UpdatePropagation: ofNeighbours(
    ({ hist }, later) =>
      later.hist.every(({ client, sequence }, at) => hist[at]?.client === client && hist[at].sequence === sequence),
    "has an update that its predecessor has not",
  ),
  InprocessRequests: ofNeighbours(
    ({ acked }, { hist }) => acked <= hist.length,
    "lacks an update that nobody will send again",
  ),
});

export function missing(states: States): string | undefined {
  if (!states.has("master")) return "the master is down";
  const { chain, epoch, extending } = states.get("master")!;
  for (const [name, state] of states) {
    if (name === "master") continue;
    if (state.phase !== "Serving" || state.epoch !== epoch) return `${name} is not in the chain`;
    if (state.acked < state.hist.length) return `${name} waits for an acknowledgement`;
  }
  return extending ? `the master waits for ${chain.at(-1)}` : undefined;
}
