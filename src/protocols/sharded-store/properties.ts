/** The invariants and the liveness goal, stated over the states of all nodes. */
import type { ControllerState } from "./controller.ts";
import type { NodeState } from "./node.ts";
import { committedOf, isPrimary, type Replica } from "./replica.ts";
import type { Name } from "./types.ts";

type States = ReadonlyMap<string, Partial<NodeState & ControllerState>>;

/** Every replica of every running node. */
function* replicasOf(states: States): Generator<readonly [node: Name, shard: number, replica: Replica]> {
  for (const [node, { replicas = {} }] of states)
    for (const [shard, replica] of Object.entries(replicas)) yield [node as Name, Number(shard), replica];
}

export function properties() {
  /** The highest version of each shard that a primary has committed so far. */
  const committed = new Map<number, number>();
  return {
    NothingLost(states: States) {
      const placements = states.get("controller")?.placements;
      for (const [node, shard, replica] of replicasOf(states)) {
        const version = committed.get(shard) ?? 0;
        if (isPrimary(replica, node) && committedOf(replica) > version) committed.set(shard, committedOf(replica));
        if (placements?.[shard]?.group.includes(node) && replica.store.version < version)
          return `${node} counts as a replica of shard ${shard}, but lacks a committed command`;
      }
      return undefined;
    },

    OneOwner(states: States) {
      const owners = new Map<number, Name>();
      for (const [node, shard, replica] of replicasOf(states)) {
        const follows = (other: Name) => states.get(other)?.replicas?.[shard]?.epoch === replica.epoch;
        if (!isPrimary(replica, node) || !replica.group.every(follows)) continue;
        if (owners.has(shard)) return `${owners.get(shard)} and ${node} can both serve shard ${shard}`;
        owners.set(shard, node);
      }
      return undefined;
    },
  };
}

/** Every move ends: each shard is served by equal replicas, no other node keeps it, and no member is suspected. */
export function missing(states: States): string | undefined {
  const { placements, moves, suspected } = states.get("controller") ?? {};
  if (!placements) return "the controller is down";
  const trusted = suspected!.find((node) => states.has(node));
  if (trusted) return `${trusted} is still suspected`;
  for (const [node, shard, replica] of replicasOf(states)) {
    const { epoch, group } = placements[shard]!;
    if (moves![shard] || epoch === 0) return `shard ${shard} is still moving`;
    if (replica.epoch !== epoch || replica.phase !== (group.includes(node) ? "Serving" : "Absent"))
      return `${node} does not follow the placement of shard ${shard}`;
    if (replica.pending.length > 0) return `${node} is waiting for an acknowledgement`;
    const primary = states.get(group[0]!)?.replicas?.[shard];
    if (group.includes(node) && replica.store.version !== primary?.store.version)
      return `${node} is missing a command of shard ${shard}`;
  }
  return undefined;
}
