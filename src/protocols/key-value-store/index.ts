/**
 * A key–value store with strong, causal or eventual consistency (the model parameter `level`) and the session
 * guarantees of Terry et al. ("Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994).
 */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { KeyValueStore } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { type State as Replica, replica } from "./replica.ts";
import { type State as Session, session } from "./session.ts";
import { workload } from "./workload.ts";

const replicaInputs = ({ name: from, peers, nodes }: NodeContext) => [
  ...peers.map((peer) => ({ type: "gossip", from, peer })),
  ...nodes.Session.map((session: string) => ({ type: "serve", from, session })),
];

const put = (replica: string, key = "k1") => ({ type: "put", key, value: "v1", replica });
const get = (replica: string, key = "k1") => ({ type: "get", key, replica });

/**
 * Lock-step operations. A single session moves between replicas. With several sessions, one writes and the others read,
 * unless there is a second key: then each writes one key and reads the other.
 */
function operationsOf({ name, peers, nodes, parameters }: NodeContext) {
  const other = nodes.Replica.at(-1);
  if (parameters.Keys > 1) return name === "s1" ? [put("r1"), get("r1", "k2")] : [put(other, "k2"), get("r1")];
  if (peers.length > 0) return [name === "s1" ? put("r1") : get("r1")];
  const malformed = [{ type: "put", key: "k1", replica: "r1" }, get("nobody"), { ...get("r1"), key: undefined }];
  return [put("r1"), get(other), put(other), get("r1"), put("r1"), ...malformed];
}

/** Each request may be delayed, duplicated or lost. */
const sessionInputs = (me: NodeContext) => [
  ...operationsOf(me).map((operation, at) => ({ ...operation, from: "client", number: at + 1 })),
  { type: "timeout", from: me.name },
];

const log = ({ writes }: Replica) => Object.values(writes).flat();
const server = ({ request, caller }: Session) => (request && request.value !== null ? caller!.replica : null);

/** What the weaker levels do not promise to a session that requests no guarantees. */
const strongerGuarantees = [
  "SameEverywhere",
  "Linearizable",
  "ReadYourWrites",
  "MonotonicReads",
  "MonotonicWrites",
  "WritesFollowReads",
];

const keyValueStore: Protocol = {
  model: { ...KeyValueStore, config: "small" },
  grow: ["Keys", "Values", "Operations", "InFlight"],
  partialDesign: true,
  set: { Guarantees: true },
  // Two of the `sizes` have a weaker level. The searches at the strong level check this too.
  unchecked: ["SameEverywhere"],
  searches: {
    small: { unchecked: [] },
    // Only monotonic reads and writes follow reads are requested, and any node restarts.
    "read-guarantees": {
      set: { level: "Eventual", Replicas: 1, Operations: 3, RYW: false, MW: false, "restart.total": 1 },
      unchecked: [],
    },
    // Only monotonic reads and monotonic writes are requested, and requests and answers arrive late.
    "late-requests": {
      set: { level: "Eventual", Replicas: 1, Operations: 3, RYW: false, WFR: false, InFlight: 2 },
      unchecked: [],
    },
    // Two sessions write different keys at the same replica.
    "shared-replica": { set: { Replicas: 1, Sessions: 2, Keys: 2, Operations: 3 }, unchecked: [] },
    // A strong put whose updates and acknowledgements are reordered.
    "late-updates": { set: { Operations: 1, InFlight: 2 }, unchecked: [] },
    // A replica restarts during a strong put, and forgets what its peer has.
    restarts: { set: { Operations: 1, "restart.total": 1 }, unchecked: [] },
    // Two sessions write and read different keys at different replicas.
    "two-sessions": { set: { Sessions: 2, Keys: 2 }, unchecked: [] },
    // A session with all guarantees moves between replicas for three operations.
    eventual: { set: { level: "Eventual", Operations: 3 }, unchecked: ["SameEverywhere"] },
    // Without guarantees, three writes to one key arrive in an order that differs from that of their timestamps.
    "concurrent-writes": {
      set: { level: "Eventual", Guarantees: false, Operations: 3 },
      unchecked: strongerGuarantees,
    },
    // A strong put waits for two peers.
    "three-replicas": { set: { Replicas: 3, Operations: 1 }, unchecked: [] },
    // Writes to one key are concurrent, or reach a third replica before their dependencies.
    causal: { set: { level: "Causal", Guarantees: false, Replicas: 3 }, unchecked: strongerGuarantees },
  },
  runs: { Replicas: 3, Sessions: 3, "restart.total": 1, "duplication.total": 1 },
  sizes: [{ Replicas: 4 }, { Replicas: 5, level: "Causal" }, { Replicas: 2, level: "Eventual" }],
  processes: {
    Replica: { ...replica, inputs: replicaInputs, shows: { log } },
    Session: { ...session, inputs: sessionInputs, shows: { server } },
  },
  contract,
  goal: { missing },
  workload,
  requests: accepted,
  object: "kv",
  linearizable: ({ level }) => level === "Strong",
  waits: { gossip: [250, 300], timeout: [200, 300] },
  properties,
};
export default keyValueStore;
