/** Chain replication (van Renesse and Schneider, OSDI 2004): a linearizable key–value store on fail-stop servers. */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { contract } from "./contract.ts";
import { master } from "./master.ts";
import { ChainReplication } from "./model.ts";
import type { Update } from "./objects.ts";
import { missing, properties } from "./properties.ts";
import { type Answer, server } from "./server.ts";
import { masterStatus, serverStatus } from "./status.ts";
import { workload } from "./workload.ts";

/** The first would fail if it were executed twice, and the second succeeds only after the first. */
const firstUpdates: readonly Update[] = [
  { client: "c1", sequence: 1, key: "k1", expected: null, value: 1 },
  { client: "c2", sequence: 1, key: "k1", expected: 1, value: 2 },
];

/** The model's n-th update. Those after the first two are the second client's writes to another key. */
const updateOf = (n: number): Update => firstUpdates[n - 1] ?? { client: "c2", sequence: n - 1, key: "k2", value: n };
const requestOf = (n: number) => ({ type: "update", update: updateOf(n) });

/** Lock-step inputs. Any request can reach any server, any number of times. */
const inputs = ({ name, parameters }: NodeContext) => [
  ...Array.from({ length: parameters.Updates }, (_, at) => ({ ...requestOf(at + 1), from: "client" })),
  { type: "query", from: "client", sequence: 1, key: "k1" },
  { type: "repeat", from: name },
];

const chainReplication: Protocol = {
  model: { ...ChainReplication, config: "small" },
  grow: ["Updates", "Epochs", "Incarnations"],
  partialDesign: true,
  dataVersion: 2,
  searches: {
    small: {},
    // A client's second update, another key, and a compare-and-set that fails.
    sessions: { set: { Servers: 2, Updates: 3, "crash.total": 0 } },
    // The master restarts while it removes a server or adds it again.
    "master-restart": { set: { Servers: 2, "restart.total": 1 } },
    // A former head rejoins with an update that never reached the tail.
    rejoin: { set: { Servers: 2, Updates: 2 } },
    // Any two of three servers fail for good, with two updates in Sent.
    "two-failures": { set: { Updates: 2, "crash.total": 2, "crash.restart": false } },
    // A server fails again while it rejoins, or both servers are down.
    "repeated-crashes": { set: { Servers: 2, "crash.total": 2 } },
    // Two servers ask to join at once, and either fails for good. The chain would not survive its only founder.
    "two-joins": { set: { Founders: 1, "crash.restart": false, "crash.who": "{s2, s3}" } },
    // One update is copied to a new tail while another is forwarded, and either server restarts.
    "updates-during-join": { set: { Servers: 2, Founders: 1, Updates: 2 } },
    // The head, the old tail or the new tail fails during a join, and restarts.
    "interrupted-join": { set: { Founders: 2 } },
  },
  runs: { "restart.total": 1 },
  sizes: [{ Servers: 2 }, { Servers: 4 }, { Servers: 5, Founders: 2 }],
  processes: {
    Master: { ...master, status: masterStatus, inputs: () => [{ type: "announce", from: "master" }] },
    Server: { ...server, inputs, status: serverStatus },
  },
  values: { Update: updateOf },
  contract,
  goal: {
    requests: [{ ...requestOf(1), to: "Server" }],
    isAnswer: (answer: Answer) => answer.type === "reply" && answer.result === true,
    missing,
  },
  workload,
  requests: accepted,
  object: "kv",
  waits: { repeat: [200, 300] },
  properties,
  capacity: { data: ({ hist }) => ({ "the history": hist }) },
};
export default chainReplication;
