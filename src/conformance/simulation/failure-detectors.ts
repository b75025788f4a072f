/**
 * The failure detectors of a simulated run. Each polls at random intervals and notifies its node of the nodes that have
 * failed since the last poll. It is therefore accurate unless a partition misleads it, but may miss a node that
 * restarts quickly.
 */
import type { Agenda } from "./agenda.ts";
import type { Hazards } from "./hazards.ts";
import type { Random } from "./random.ts";
import type { SimulatedNetwork } from "./simulated-network.ts";
import type { SimulatedNode } from "./simulated-node.ts";

interface Surroundings {
  readonly agenda: Agenda;
  readonly random: Random;
  readonly network: SimulatedNetwork;
  readonly hazards: Hazards;
}

const betweenLooks = [1, 80] as const;

export function detectFailures(
  nodes: readonly SimulatedNode[],
  { agenda, random, network, hazards }: Surroundings,
): void {
  for (const node of nodes) {
    const { detector } = node.plan.code;
    if (!detector) continue;
    const look = () => {
      for (const { name, condition } of nodes) {
        const isGone = condition === "down" || (hazards.partition && network.separates(node.name, name));
        if (!isGone) node.reported.delete(name);
        else if (node.condition === "up" && !node.reported.has(name)) {
          node.reported.add(name);
          node.take({ ...detector(name), from: node.name });
        }
      }
      agenda.after(random.between(...betweenLooks), look);
    };
    look();
  }
}
