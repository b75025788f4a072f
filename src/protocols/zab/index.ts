/**
 * Zab (Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems", DSN 2011): a replicated
 * key–value store.
 */
import type { Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { goal } from "./goal.ts";
import { Zab } from "./model.ts";
import { properties } from "./properties.ts";
import { searches } from "./searches.ts";
import { server } from "./server.ts";
import { status } from "./status.ts";
import type { Command } from "./store.ts";
import { workload } from "./workload.ts";

/**
 * The command for the model's n-th value. It is not idempotent, so executing it twice would give a different result.
 */
const command = (n: number): Command => ({
  client: `c${n}`,
  sequence: 1,
  operation: { kind: "cas", key: "x", expected: null, value: `v${n}` },
});

const zab: Protocol = {
  model: Zab,
  grow: ["MaxLog", "Values", "InFlight", "MaxElections", "MaxGivingUp"],
  partialDesign: true,
  dataVersion: 2,
  config: "losses",
  /** Two servers, one transaction, a crash and a loss. */
  set: { MaxLog: 1, InFlight: 1, MaxGivingUp: 0, MaxHeartbeats: 0, "restart.total": 1 },
  searches,
  runs: { Servers: 3 },
  sizes: [{ Servers: 4 }, { Servers: 5 }],
  processes: { Server: { ...server, status } },
  values: { Value: command },
  contract,
  goal,
  workload,
  requests: accepted,
  object: "kv",
  /**
   * The election timeout is longer than a heartbeat interval, and randomized so that two servers rarely time out
   * together.
   */
  waits: { heartbeat: [150, 150], election: [200, 500], silence: [600, 900] },
  properties,
  capacity: {
    data: ({ history }) => ({ "the history": history }),
    mayUseReserve: ({ value }) => value?.operation?.kind === "get",
    timeouts: ["silence"],
  },
};
export default zab;
