/** What the shell command `status` prints for each node. */
import type { NodeContext } from "lockstep";
import type { State } from "./state.ts";

export function status({ phase, promised, log, executed }: State, { nodes, names }: NodeContext) {
  // The owner of the highest number that this node has promised.
  const leader = nodes.Server[(promised - 1) % nodes.Server.length] ?? null;
  const role = leader !== names.Server ? "follower" : phase === "Leading" ? "leader" : "candidate";
  return { role, leader, promised, chosen: log.size, executed };
}
