/** What the shell command `status` prints for each node. */
import type { NodeContext } from "lockstep";
import type { State } from "./types.ts";

export function status({ leader, phase, currentEpoch: epoch, history, delivered }: State, { name }: NodeContext) {
  const ownRole = phase === "Broadcast" ? "leader" : "candidate";
  const role = leader === null ? "looking" : leader === name ? ownRole : "follower";
  return { role, leader, phase: phase.toLowerCase(), epoch, transactions: history.length, delivered };
}
