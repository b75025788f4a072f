/** The named lock-step searches. */
import { isSame, type Protocol } from "lockstep";
import type { ControllerState } from "./controller.ts";
import type { Replica } from "./replica.ts";

type Reason = { readonly left?: string; readonly suspected?: string };

/**
 * Allows only these reasons for a move, and only once every shard has been created. Each is written as the nodes that
 * are off the ring: `left: "n1"` or `suspected: "n1,n2"`.
 */
const only =
  (...reasons: readonly Reason[]): Protocol["within"] =>
  (states, parameters) => {
    const controller: ControllerState | undefined = states.get("controller");
    if (!controller) return true;
    const nodes = Array.from({ length: parameters.Nodes }, (_, at) => `n${at + 1}` as const);
    const left = nodes.filter((node) => !controller.members.includes(node));
    const off = { left: `${left}` || undefined, suspected: `${controller.suspected}` || undefined };
    const isCreated = Object.values(controller.placements).every(({ epoch }) => epoch > 0);
    return isSame(off, {}) || (isCreated && reasons.some((reason) => isSame(reason, off)));
  };

/** Like `only`, but the clients write in order, and shards move only after the last write. */
const afterWrites =
  (...reasons: readonly Reason[]): Protocol["within"] =>
  (states, parameters) => {
    const replicas = [...states.values()].flatMap(({ replicas = {} }) => Object.values<Replica>(replicas));
    const sessions = replicas.flatMap(({ store }) => [...store.sessions]);
    const clients = new Set(sessions.map(([client]) => Number(client.slice(1))));
    const isWritten = clients.size === parameters.Clients || states.size <= parameters.Nodes;
    return Math.max(0, ...clients) === clients.size && only(...(isWritten ? reasons : []))!(states, parameters);
  };

export const searches: Protocol["searches"] = {
  // A shard with one replica moves to another node, and a client retries there.
  small: { set: { Replicas: 1 }, within: only({ left: "n1" }) },
  // Any change of members and any suspicion, also while the shard is being created.
  membership: { set: { Replicas: 1 } },
  // Every kind of operation, from two clients.
  sessions: { set: { Nodes: 1, Epochs: 1, Clients: 2, Sequences: 2, "restart.total": 1 }, within: only() },
  // Two commands are replicated and checkpointed, and any node restarts.
  replication: { set: { Epochs: 1, Sequences: 2, "restart.total": 1 }, within: only() },
  // The primary waits for two backups.
  "three-replicas": { set: { Nodes: 3, Replicas: 3, Epochs: 1 }, within: only() },
  // The primary or the backup is suspected while a command is pending.
  failover: { within: only({ suspected: "n1" }, { suspected: "n2" }) },
  // A new replica is filled and takes the place of the primary.
  "new-replica": { set: { Nodes: 3 }, within: only({ left: "n3" }) },
  // The shard moves away and back while old copies and configurations are in flight.
  "away-and-back": { set: { Replicas: 1, Epochs: 3, Sequences: 2 }, within: only({ left: "n1" }) },
  // The source, the recipient or the controller restarts during a move.
  "interrupted-move": { set: { Replicas: 1, "restart.total": 1 }, within: only({ left: "n1" }) },
  // Two shards are created at the same time, and each gets a command.
  "two-shards": { set: { Replicas: 1, Shards: 2, Epochs: 1, Clients: 2 }, within: only() },
  // A shard moves in three parts, and any node restarts.
  parts: { set: { Replicas: 1, Clients: 3, PartSize: 1, "restart.total": 1 }, within: afterWrites({ left: "n1" }) },
  // A move in parts is replaced, or the shard moves back while old parts are in flight.
  "parts-and-back": { set: { Replicas: 1, Clients: 2, PartSize: 1, Epochs: 3 }, within: afterWrites({ left: "n1" }) },
  // A node gets the shard in parts twice, and any node restarts.
  "second-copy": {
    set: { Replicas: 1, Clients: 2, PartSize: 1, Epochs: 4, "restart.total": 1 },
    within: afterWrites({ left: "n1" }),
  },
  // Two shards replicate a command each.
  "two-primaries": { set: { Shards: 2, Clients: 2, Epochs: 1 }, within: afterWrites() },
  // Two shards replicate a command each, and then fail over together.
  "two-failovers": { set: { Shards: 2, Clients: 2 }, within: afterWrites({ suspected: "n1" }) },
};
