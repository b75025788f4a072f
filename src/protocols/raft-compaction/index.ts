/**
 * Raft with log compaction by snapshots (Ongaro, "Consensus: Bridging Theory and Practice", 2014, chapter 5): a
 * key-value store whose log stays short.
 */
import type { Protocol } from "lockstep";
import { contractOf } from "../raft/contract.ts";
import raft from "../raft/index.ts";
import { usualInputs } from "../raft/inputs.ts";
import { obligations as raftDues } from "../raft/obligations.ts";
import { baseServer, serverOf } from "../raft/server.ts";
import { timingOf } from "../raft/timing.ts";
import type { ServerMe } from "../raft/types.ts";
import { capacity } from "./capacity.ts";
import { contract, properties, withSnapshotObligations } from "./contract.ts";
import { searches } from "./searches.ts";
import { messages, shows } from "./shown.ts";
import { withSnapshots } from "./snapshots.ts";

const obligations = withSnapshotObligations(raftDues);
const inputs = (me: ServerMe) => [...usualInputs(me), { type: "takeSnapshot", from: "client" }];

const raftCompaction: Protocol = {
  ...raft,
  model: "models/raft-compaction.spec",
  grow: ["MaxTerm", "MaxLog", "MaxElections", "InFlight"],
  partialDesign: true,
  /** Keeps three servers, which is the minimum for one to lag behind the committed entries. */
  set: { Heartbeats: true, MaxLog: 1 },
  // A follower that needs discarded entries gets the snapshot instead.
  sequences: [["appendEntries:", "installSnapshot"]],
  searches,
  runs: { "restart.total": 1 },
  sizes: [{ Servers: 4 }, { Servers: 5 }, { BatchSize: 2, SingleSteps: 1 }],
  processes: { Server: { ...serverOf(withSnapshots(baseServer)), shows, inputs } },
  /** This model has no type `Value`. */
  values: {},
  messages,
  contract: { ...contractOf(obligations), ...contract },
  timing: timingOf(obligations),
  properties: (parameters) => ({ ...raft.properties!(parameters), ...properties() }),
  capacity,
};
export default raftCompaction;
