/** Names the capacities of the networks that have dropped or blocked a send, or refused a duplicate. */
import { BoundNames, hasExtraRoom, type Model } from "../../language/ir/index.ts";
import type { ReachedCapacity } from "./verdict.ts";

/** Names the networks with these ids. */
export function namedFullNetworks(model: Model, ids: ReadonlySet<number>): readonly ReachedCapacity[] {
  const names = new BoundNames(model);
  return model.networks
    .filter(({ id }) => ids.has(id))
    .map((network) => {
      const { text, settings } = names.ofNetwork(network);
      const overflow = hasExtraRoom(network) ? "error" : network.overflow === "drop" ? "drop" : "block";
      return { bound: text, parameters: settings.map(({ name }) => name), overflow, network: network.id + 1 };
    });
}
