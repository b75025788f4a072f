/**
 * Conflict resolution (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free Replicated Data Types", SSS 2011): a
 * register that accepts writes at any replica. The model parameter `policy` selects how conflicting writes are
 * resolved.
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { ConflictResolution } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { type Payload, replica } from "./replica.ts";
import { workload } from "./workload.ts";

/** The model identifies a version by its writer and timestamp, and has no values. */
const versions = (payload: Payload) => payload.versions.map(({ value: _, ...version }) => version);

/**
 * Lock-step inputs: two writes, which may be delayed or duplicated, a read by a new client, and one by a client that has
 * used another replica. If `Writes` allows, a second client writes too.
 */
const inputs = ({ name, peers, parameters }: NodeContext) => [
  { type: "write", from: "client", sequence: 1, value: name },
  { type: "write", from: "client", sequence: 2, value: name, seen: { [name]: 1 } },
  ...(parameters.Writes > 2 ? [{ type: "write", from: "other", sequence: 1, value: "other" }] : []),
  { type: "read", from: "reader", sequence: 1 },
  ...peers.map((peer) => ({ type: "read", from: "client", sequence: 3, seen: { [name]: 1, [peer]: 1 } })),
  ...peers.map((peer) => ({ type: "send", from: name, peer })),
];

const conflictResolution: Protocol = {
  model: { ...ConflictResolution, config: "small" },
  grow: ["Writes", "InFlight"],
  partialDesign: true,
  set: { Endless: true, policy: "Merge", Replicas: 2, Writes: 2, "restart.total": 1 },
  searches: {
    small: {},
    // Two clients write at the same replica, and retry after it restarts.
    "two-clients": { set: { Replicas: 1, Writes: 3 } },
    // The three policies that keep one write, with timestamps that tie or disagree with the order of the writers.
    "last-write": { set: { policy: "LastWrite", "restart.total": 0 } },
    "first-write": { set: { policy: "FirstWrite", "restart.total": 0 } },
    custom: { set: { policy: "Custom", "restart.total": 0 } },
    // An older state arrives after a newer one.
    "late-messages": { set: { InFlight: 2, "restart.total": 0 } },
    // Three siblings, relayed writes, and a write that replaces only some siblings.
    "three-replicas": { set: { Replicas: 3, Writes: 1, "restart.total": 0 } },
  },
  runs: { Replicas: 3, "duplication.total": 1, "partition.total": 1 },
  sizes: [
    { Replicas: 4 },
    { Replicas: 5, policy: "LastWrite" },
    { Replicas: 4, policy: "FirstWrite" },
    { Replicas: 2, policy: "Custom" },
  ],
  processes: { Replica: { ...replica, inputs, shows: { versions } } },
  messages: { State: (payload: Payload) => ({ ...payload, versions: versions(payload) }) },
  contract,
  goal: { missing },
  workload,
  requests: accepted,
  waits: { gossip: [200, 300] },
  properties,
};
export default conflictResolution;
