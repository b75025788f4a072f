/** The paper's invariants (§3.1) and the liveness goal, stated over the states of all nodes. */
import type { Master } from "./model.ts";
import type { State } from "./server.ts";

type States = ReadonlyMap<string, State & Master["state"]>;

/** Builds an invariant over each pair of consecutive servers that are up and known to have the full history. */
const neighbourInvariant =
  (holds: (earlier: State, later: State) => boolean, otherwise: string) => (states: States) => {
    const { chain = [], extending } = states.get("master") ?? {};
    const names = (extending ? chain.slice(0, -1) : chain).filter((name) => states.has(name));
    const wrong = names.slice(1).find((name, at) => !holds(states.get(names[at]!)!, states.get(name)!));
    return wrong && `${wrong} ${otherwise}`;
  };

export const properties = () => ({
  UpdatePropagation: neighbourInvariant(
    ({ hist }, later) =>
      later.hist.every(({ client, sequence }, at) => hist[at]?.client === client && hist[at].sequence === sequence),
    "has an update that its predecessor does not have",
  ),
  InprocessRequests: neighbourInvariant(
    ({ acked }, { hist }) => acked <= hist.length,
    "is missing an update that will never be resent",
  ),
});

export function missing(states: States): string | undefined {
  if (!states.has("master")) return "the master is down";
  const { chain, epoch, extending } = states.get("master")!;
  for (const [name, state] of states) {
    if (name === "master") continue;
    if (state.phase !== "Serving" || state.epoch !== epoch) return `${name} is not in the chain`;
    if (state.acked < state.hist.length) return `${name} is waiting for an acknowledgement`;
  }
  return extending ? `the master is waiting for ${chain.at(-1)}` : undefined;
}
