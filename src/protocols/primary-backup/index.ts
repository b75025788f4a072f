/** Primary–backup replication with failover (Lin, Yang, Zhang and Zhou, "PacificA", 2008): a linearizable key–value store. */
import { isSame, type NodeContext, type Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { manager } from "./manager.ts";
import { PrimaryBackup } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { type Answer, replica, type State } from "./replica.ts";
import type { Request } from "./service.ts";
import { managerStatus, replicaStatus } from "./status.ts";
import { workload } from "./workload.ts";

/** The first would fail if it were executed twice, and the results of the others depend on the order. */
const firstRequests: readonly Request[] = [
  { client: "c1", sequence: 1, kind: "cas", key: "k1", expected: null, value: 1 },
  { client: "c2", sequence: 1, kind: "cas", key: "k1", expected: 1, value: 2 },
  { client: "c2", sequence: 2, kind: "get", key: "k1" },
];

/** The model's n-th request. Those after the first three are writes to another key. */
const requestOf = (n: number): Request =>
  firstRequests[n - 1] ?? { client: `c${n}`, sequence: 1, kind: "put", key: "k2", value: n };
const inputOf = (n: number) => ({ type: "request", request: requestOf(n) });

/** Lock-step inputs. Any request can reach any replica, any number of times. */
const inputs = ({ name, peers, parameters }: NodeContext) => [
  ...Array.from({ length: parameters.Requests }, (_, at) => ({ ...inputOf(at + 1), from: "client" })),
  ...peers.map((peer) => ({ type: "suspect", from: name, peer })),
  { type: "beacon", from: name },
];

/** Allows only one order of the requests, and only one proposal: r2 takes over once it has `prepared` of them. */
const failoverAfter =
  (prepared: number): Protocol["within"] =>
  (states: ReadonlyMap<string, Partial<State>>) =>
    [...states].every(
      ([name, { proposal, prepared: list = [] }]) =>
        list.every((request, at) => isSame(request, requestOf(at + 1))) &&
        (!proposal || (name === "r2" && list.length >= prepared)),
    );

const primaryBackup: Protocol = {
  model: { ...PrimaryBackup, config: "small" },
  grow: ["Requests", "Versions"],
  partialDesign: true,
  dataVersion: 2,
  searches: {
    small: {},
    // Every kind of request, a client's second request, and a new primary that inherits four requests.
    sessions: { set: { Requests: 4, Versions: 1 }, within: failoverAfter(4) },
    // The old and the new primary prepare different requests, and any node restarts.
    "diverging-lists": { set: { Requests: 2, Versions: 1, "restart.total": 1 } },
    // A candidate is admitted and then takes over or is removed, and any node restarts.
    candidate: { set: { Founders: 1, "restart.total": 1 } },
    // A candidate catches up while the primary waits for a backup.
    "second-backup": { set: { Replicas: 3, Founders: 2, Versions: 1 } },
    // Three replicas make competing proposals, and a backup follows a new primary.
    "three-replicas": { set: { Replicas: 3, Versions: 1 } },
    // Two backups have lists of different lengths when one of them takes over.
    "uneven-backups": { set: { Replicas: 3, Requests: 2, Versions: 1 }, within: failoverAfter(1) },
  },
  runs: { Replicas: 3, "restart.total": 1 },
  sizes: [{ Replicas: 2 }, { Replicas: 4, Founders: 2 }, { Replicas: 5 }],
  processes: {
    Manager: { ...manager, status: managerStatus, inputs: () => [{ type: "announce", from: "manager" }] },
    Replica: { ...replica, inputs, status: replicaStatus },
  },
  values: { Request: requestOf },
  contract,
  goal: {
    requests: [{ ...inputOf(1), to: "Replica" }],
    isAnswer: (answer: Answer) => answer.type === "response" && answer.result === true,
    missing,
  },
  workload,
  requests: accepted,
  object: "kv",
  waits: { beacon: [150, 200], silence: [500, 700] },
  properties,
  capacity: {
    data: ({ prepared }) => ({ "the prepared list": prepared }),
    mayUseReserve: ({ request }) => request?.kind === "get",
    timeouts: ["silence"],
  },
};
export default primaryBackup;
