/**
 * A key–value store with strong, causal or eventual consistency (the model parameter `level`) and the session
 * guarantees of Terry et al. ("Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994).
 */
import type { NodeContext, Protocol } from "lockstep";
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

const put = (replica: string) => ({ type: "put", value: "v1", replica });
const get = (replica: string) => ({ type: "get", replica });

/**
 * Lock-step operations. A single session moves between replicas. With several sessions, one writes and the others read.
 */
function operationsOf({ name, peers, nodes }: NodeContext) {
  if (peers.length > 0) return [name === "s1" ? put("r1") : get("r1")];
  const other = nodes.Replica.at(-1);
  const malformed = [{ type: "put", replica: "r1" }, get("nobody"), { ...get("r1"), key: undefined }];
  return [put("r1"), get(other), put(other), get("r1"), put("r1"), ...malformed];
}

/** Each request may be delayed, duplicated or lost. */
const sessionInputs = (me: NodeContext) => [
  ...operationsOf(me).map((operation, at) => ({ key: "k1", ...operation, from: "client", number: at + 1 })),
  { type: "timeout", from: me.name },
];

const log = ({ writes }: Replica) => Object.values(writes).flat();
const server = ({ request, caller }: Session) => (request && request.value !== null ? caller!.replica : null);

const keyValueStore: Protocol = {
  model: { ...KeyValueStore, config: "small" },
  set: { Guarantees: true },
  searches: {
    small: {},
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
  object: "kv",
  linearizable: ({ level }) => level === "Strong",
  waits: { gossip: [250, 300], timeout: [200, 300] },
  properties,
};
export default keyValueStore;
