/** Chain replication (van Renesse and Schneider, OSDI 2004): a linearizable key–value store on fail-stop servers. */
import type { NodeContext, Protocol } from "lockstep";
import { contract } from "./contract.ts";
import { master } from "./master.ts";
import { ChainReplication } from "./model.ts";
import type { Update } from "./objects.ts";
import { missing, properties } from "./properties.ts";
import { type Answer, server } from "./server.ts";
import { workload } from "./workload.ts";

/** A compare-and-set that would fail if it were executed twice. */
const updateOf = (n: number): Update => ({ client: `c${n}`, sequence: 1, key: `k${n}`, expected: null, value: n });
const requestOf = (n: number) => ({ type: "update", update: updateOf(n) });

/** Lock-step inputs. Any request can reach any server, any number of times. */
const inputs = ({ name, parameters }: NodeContext) => [
  ...Array.from({ length: parameters.Updates }, (_, at) => ({ ...requestOf(at + 1), from: "client" })),
  { type: "query", from: "client", sequence: 1, key: "k1" },
  { type: "repeat", from: name },
];

const chainReplication: Protocol = {
  model: { ...ChainReplication, config: "small" },
  searches: {
    small: {},
  },
  runs: { "restart.total": 1 },
  sizes: [{ Servers: 2 }, { Servers: 4 }, { Servers: 5, Founders: 2 }],
  processes: {
    Master: { ...master, inputs: () => [{ type: "announce", from: "master" }] },
    Server: { ...server, inputs },
  },
  values: { Update: updateOf },
  contract,
  goal: {
    requests: [{ ...requestOf(1), to: "Server" }],
    isAnswer: (answer: Answer) => answer.type === "reply" && answer.result === true,
    missing,
  },
  workload,
  object: "kv",
  waits: { repeat: [200, 300] },
  properties,
};
export default chainReplication;
