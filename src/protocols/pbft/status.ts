/** What the shell command `status` prints for each node. */
import type { NodeContext } from "lockstep";
import type { Client } from "./client.ts";
import { primaryOf } from "./log.ts";
import type { Replica, State } from "./types.ts";

export function replicaStatus({ view, active, executed, checkpoint, pending }: State, me: NodeContext<Replica>) {
  const primary = primaryOf(view, me);
  const role = !active ? "changing-view" : primary === me.name ? "primary" : "backup";
  return { role, view, primary, executed, checkpoint: checkpoint.sequence, pending: pending.length };
}

export const clientStatus = ({ believed, open }: Client["state"]) => ({
  role: "client",
  answered: believed.size,
  open: Object.keys(open).length,
});
