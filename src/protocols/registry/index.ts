/**
 * A service registry in the style of etcd and Consul, on Raft with snapshots: membership by leases, watches,
 * configuration, access control, an audit log and alarms.
 */
import type { Protocol } from "lockstep";
import { timingOf } from "../raft/timing.ts";
import { accepted } from "./accepted.ts";
import { agent } from "./agent.ts";
import { capacity } from "./capacity.ts";
import { commands } from "./commands.ts";
import { contract, obligations, onlyFor } from "./contract.ts";
import { goal, properties } from "./properties.ts";
import { searches, serverInputs, watcherInputs } from "./searches.ts";
import { server } from "./server.ts";
import { messages, shows } from "./shown.ts";
import { leaseTiming, waits } from "./timing.ts";
import { watcher } from "./watcher.ts";
import { workload } from "./workload.ts";

const registry: Protocol = {
  model: "models/registry.spec",
  grow: [
    "MaxTerm",
    "MaxElections",
    "InFlight",
    "Services",
    "Clients",
    "Users",
    "Roles",
    "MaxRules",
    "MaxProbes",
    "Keys",
    "Values",
    "MaxGeneration",
    "HeartbeatsInFlight",
    "MaxRequests",
    "MaxLog",
    "MaxSequence",
  ],
  sequences: [["appendEntries:", "installSnapshot"]],
  partialDesign: true,
  dataVersion: 3,
  config: "small",
  set: { Heartbeats: true, Watches: false },
  searches,
  runs: {
    Servers: 3,
    Agents: 3,
    Retain: 1000,
    // These bounds are set high because `check conform` restarts every time it has to raise one.
    MaxLog: 128,
    MaxSequence: 1_000_000,
    "crash.total": 1,
    "restart.total": 1,
    "loss.total": 1,
    "duplication.total": 1,
  },
  /** With few events retained, watchers fall behind a compaction. */
  sizes: [
    { Agents: 1, Retain: 2 },
    { Servers: 5, Watchers: 2, Retain: 4 },
  ],
  processes: {
    Server: { ...server, shows, inputs: serverInputs },
    Agent: agent,
    Watcher: { ...watcher, inputs: watcherInputs },
  },
  messages,
  contract,
  goal,
  workload,
  requests: accepted,
  object: "kv",
  commands,
  waits,
  timing: (now) => onlyFor("Server", { ...timingOf(obligations, waits)(now), ...leaseTiming(now) } as never),
  properties,
  capacity,
};
export default registry;
