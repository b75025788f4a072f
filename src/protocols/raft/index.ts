/**
 * A replicated key–value store built on Raft, without membership changes or snapshots (Ongaro and Ousterhout, "In
 * Search of an Understandable Consensus Algorithm", 2014).
 */
import type { Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contractOf } from "./contract.ts";
import { isAnswer, missing, requests } from "./goal.ts";
import { command } from "./inputs.ts";
import { Raft } from "./model.ts";
import { obligations } from "./obligations.ts";
import { properties } from "./properties.ts";
import { searches } from "./searches.ts";
import { server } from "./server.ts";
import { timingOf, waits } from "./timing.ts";
import { workload } from "./workload.ts";

const raft: Protocol = {
  model: { ...Raft, config: "small" },
  grow: ["MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight"],
  partialDesign: true,
  dataVersion: 2,
  /** With `Heartbeats`, a leader sends AppendEntries even if it has no new entries. */
  set: { Heartbeats: true, Servers: 2 },
  searches,
  runs: { Servers: 3, "duplication.total": 1 },
  sizes: [{ Servers: 4 }, { Servers: 5 }, { BatchSize: 2, SingleSteps: 1 }],
  tunable: ["BatchSize", "SingleSteps"],
  processes: { Server: server },
  values: { Value: command },
  contract: contractOf(obligations),
  goal: { requests, isAnswer, missing },
  workload,
  requests: accepted,
  object: "kv",
  waits,
  timing: timingOf(obligations),
  properties,
};
export default raft;
