/** The client of primary–backup replication. In a simulation, it also requests checkpoints between the periodic ones. */
import type { Client } from "lockstep";
import { workload as operate } from "../primary-backup/workload.ts";

/** A simulated client requests a checkpoint once in this many operations. */
const period = 7;

export function* workload(operation: object, client: Client) {
  const replicas = client.nodes.Replica!;
  if (client.isSimulated && client.operation % period === 0)
    yield { to: replicas[Math.floor(client.random() * replicas.length)]!, request: { type: "checkpoint" }, within: 30 };
  return yield* operate(operation, client);
}
