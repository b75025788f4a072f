/**
 * The failure detectors of a simulated run. Each polls at random intervals and notifies its node of the nodes that have
 * failed since the last poll. It is therefore accurate unless a partition misleads it, but may miss a node that
 * restarts quickly.
 */

import type { EnabledFaults } from "./enabled-faults.ts";
import type { EventQueue } from "./event-queue.ts";
import type { Random } from "./random.ts";
import type { SimulatedNetwork } from "./simulated-network.ts";
import type { SimulatedNode } from "./simulated-node.ts";

interface DetectorContext {
  readonly eventQueue: EventQueue;
  readonly random: Random;
  readonly network: SimulatedNetwork;
  readonly enabledFaults: EnabledFaults;
}

const pollInterval = [1, 80] as const;

export function detectFailures(
  nodes: readonly SimulatedNode[],
  { eventQueue, random, network, enabledFaults }: DetectorContext,
): void {
  for (const node of nodes) {
    const { detector } = node.plan.code;
    if (!detector) continue;
    const poll = () => {
      for (const { name, condition } of nodes) {
        const isGone = condition === "down" || (enabledFaults.partition && network.separates(node.name, name));
        if (!isGone) node.reported.delete(name);
        else if (node.condition === "up" && !node.reported.has(name)) {
          node.reported.add(name);
          node.take({ ...detector(name), from: node.name });
        }
      }
      eventQueue.after(random.between(...pollInterval), poll);
    };
    poll();
  }
}
