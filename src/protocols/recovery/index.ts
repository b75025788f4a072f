/** Crash recovery after PostgreSQL: a linearizable key–value store with a log, checkpoints, state transfer and standbys. */
import type { NodeContext, Process, Protocol } from "lockstep";
import { accepted } from "../primary-backup/accepted.ts";
import type { Request } from "../primary-backup/service.ts";
import { commands } from "./commands.ts";
import { contract } from "./contract.ts";
import { withDiskLoss } from "./disk-loss.ts";
import { manager } from "./manager.ts";
import { Recovery } from "./model.ts";
import { missing, properties } from "./properties.ts";
import { replica } from "./replica.ts";
import { searches } from "./searches.ts";
import type { Answer } from "./state.ts";
import { workload } from "./workload.ts";

/** The model's n-th request. A compare-and-set would fail if it were executed twice, and the read depends on the order. */
const requestOf = (n: number): Request =>
  n === 2
    ? { client: "c2", sequence: 1, kind: "get", key: "k1" }
    : { client: `c${n}`, sequence: 1, kind: "cas", key: `k${n}`, expected: null, value: n };
const inputOf = (n: number) => ({ type: "request", request: requestOf(n) });

/** Lock-step inputs, other than timers. Any request can reach any replica, any number of times. */
const inputs = ({ name, parameters }: NodeContext) => [
  ...Array.from({ length: parameters.Requests }, (_, at) => ({ ...inputOf(at + 1), from: "client" })),
  { type: "checkpoint", from: "client" },
  { type: "wipe", from: name },
];

const recovery: Protocol = {
  model: { ...Recovery, config: "small" },
  grow: ["ChunkSize", "Requests", "Epochs", "Disks"],
  partialDesign: true,
  dataVersion: 3,
  set: { Disks: 6 },
  searches,
  tunable: ["Interval", "ChunkSize"],
  runs: { Replicas: 3, Parts: 4, Interval: 32, Wipes: 0, "restart.total": 1 },
  sizes: [
    { Interval: 3, Wipes: 1 },
    { Replicas: 2, Interval: 2, Wipes: 1, ChunkSize: 40 },
    { Replicas: 5, Founders: 3, Copies: 3, Interval: 4, Wipes: 1 },
  ],
  processes: { Manager: manager, Replica: { ...withDiskLoss(replica as Process), inputs } },
  // In lock-step, the random id of r2's first disk is `r2#1`.
  values: { Request: requestOf, Disk: (n) => `r${Math.ceil(n / 2)}#${2 - (n % 2)}` },
  messages: {
    Fetch: ({ epoch, after, part }) => ({ epoch, after, part }),
    Chunk: ({ epoch, position, part }) => ({ epoch, position, part }),
  },
  contract,
  goal: {
    requests: [{ ...inputOf(1), to: "Replica" }],
    isAnswer: (answer: Answer) => answer.type === "response" && answer.result === true,
    missing,
  },
  workload,
  requests: accepted,
  commands,
  object: "kv",
  waits: { heartbeat: [150, 200], silence: [500, 600] },
  properties,
  capacity: {
    data: ({ log }) => ({ "the log": log }),
    mayUseReserve: ({ request }) => request?.kind === "get",
    timeouts: ["silence"],
    remedy: "run `checkpoint`",
  },
};
export default recovery;
