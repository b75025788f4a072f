/** Primary–backup replication with failover (Lin, Yang, Zhang and Zhou, "PacificA", 2008): a linearizable key–value store. */
import type { NodeContext, Protocol } from "lockstep";
import { contract } from "./contract.ts";
import { manager } from "./manager.ts";
import { PrimaryBackup } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { type Answer, replica } from "./replica.ts";
import type { Request } from "./service.ts";
import { workload } from "./workload.ts";

/** A compare-and-set that would fail if it were executed twice. */
const requestOf = (n: number): Request => ({
  client: `c${n}`,
  sequence: 1,
  kind: "cas",
  key: `k${n}`,
  expected: null,
  value: n,
});
const inputOf = (n: number) => ({ type: "request", request: requestOf(n) });

/** Lock-step inputs. Any request can reach any replica, any number of times. */
const inputs = ({ name, peers, parameters }: NodeContext) => [
  ...Array.from({ length: parameters.Requests }, (_, at) => ({ ...inputOf(at + 1), from: "client" })),
  ...peers.map((peer) => ({ type: "suspect", from: name, peer })),
  { type: "beacon", from: name },
];

const primaryBackup: Protocol = {
  model: { ...PrimaryBackup, config: "small" },
  searches: {
    small: {},
  },
  runs: { Replicas: 3, "restart.total": 1 },
  sizes: [{ Replicas: 2 }, { Replicas: 4, Founders: 2 }, { Replicas: 5 }],
  processes: {
    Manager: { ...manager, inputs: () => [{ type: "announce", from: "manager" }] },
    Replica: { ...replica, inputs },
  },
  values: { Request: requestOf },
  contract,
  goal: {
    requests: [{ ...inputOf(1), to: "Replica" }],
    isAnswer: (answer: Answer) => answer.type === "response" && answer.result === true,
    missing,
  },
  workload,
  object: "kv",
  waits: { beacon: [150, 200], silence: [500, 700] },
  properties,
};
export default primaryBackup;
