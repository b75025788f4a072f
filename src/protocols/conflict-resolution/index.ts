/**
 * Conflict resolution (Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free Replicated Data Types", SSS 2011): a
 * register that accepts writes at any replica. The model parameter `policy` selects how conflicting writes are
 * resolved.
 */
import type { NodeContext, Protocol } from "lockstep";
import { contract } from "./contract.ts";
import { ConflictResolution } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { type Payload, replica } from "./replica.ts";
import { workload } from "./workload.ts";

/** The model identifies a version by its writer and timestamp, and has no values. */
const versions = (payload: Payload) => payload.versions.map(({ value: _, ...version }) => version);

/**
 * Lock-step inputs: two writes, which may be delayed or duplicated, and a read by a client that has used another
 * replica.
 */
const inputs = ({ name, peers }: NodeContext) => [
  ...[1, 2].map((sequence) => ({
    type: "write",
    from: "client",
    sequence,
    value: name,
    seen: { [name]: sequence - 1 },
  })),
  { type: "read", from: "client", sequence: 3, seen: { [peers[0]]: 1 } },
  ...peers.map((peer) => ({ type: "send", from: name, peer })),
];

const conflictResolution: Protocol = {
  model: { ...ConflictResolution, config: "small" },
  set: { Endless: true, policy: "Merge", Replicas: 2, Writes: 2, "restart.total": 1 },
  searches: {
    small: {},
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
  waits: { gossip: [200, 300] },
  properties,
};
export default conflictResolution;
