/** A sharded key–value store on a consistent-hash ring. It stays linearizable while nodes join, leave and fail. */
import type { NodeContext, Protocol } from "lockstep";
import { commands, membership } from "./commands.ts";
import { contract } from "./contract.ts";
import { controller } from "./controller.ts";
import { ShardedStore } from "./model.ts";
import { dataOf, node } from "./node.ts";
import { missing, properties } from "./properties.ts";
import { searches } from "./searches.ts";
import type { Operation } from "./store.ts";
import type { Answer } from "./types.ts";
import { workload } from "./workload.ts";

/**
 * Two operations for each client. The first would fail if it were executed twice, and the second causes a checkpoint.
 * With two shards, the keys are in different ones.
 */
const operations: readonly Operation[] = [
  { kind: "cas", key: "x", expected: null, value: 1 },
  { kind: "get", key: "x" },
  { kind: "put", key: "y", value: 2 },
  { kind: "cas", key: "y", expected: 1, value: 3 },
];

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

function requestOf(client: number, sequence: number) {
  const operation = operations[(2 * (client - 1) + sequence - 1) % operations.length]!;
  return { type: "request", client: `c${client}`, sequence, operation };
}

/** Lock-step inputs. Any request can reach any node, any number of times. */
const nodeInputs = ({ parameters }: NodeContext) =>
  upTo(parameters.Clients).flatMap((client) =>
    upTo(parameters.Sequences).map((sequence) => ({ ...requestOf(client, sequence), from: "client" })),
  );

const controllerInputs = ({ nodes }: NodeContext) => [
  { type: "lookup", from: "client" },
  ...nodes.Node!.flatMap((node: string) => ["join", "leave"].map((type) => ({ type, from: "client", node }))),
];

const shardedStore: Protocol = {
  model: { ...ShardedStore, config: "small" },
  searches,
  tunable: ["Replicas"],
  runs: { Nodes: 5, Founders: 3, Shards: 8, "restart.total": 1 },
  sizes: [
    { Nodes: 2, Founders: 2, Replicas: 1, Shards: 2 },
    { Founders: 5, Replicas: 3, Shards: 4 },
  ],
  processes: {
    Controller: { ...controller, inputs: controllerInputs },
    Node: { ...node, inputs: nodeInputs },
  },
  messages: {
    Copy: ({ shard, epoch, snapshot }) => ({ shard, epoch, data: dataOf(snapshot) }),
    HandOver: ({ shard, epoch, group }) => ({ shard, epoch, group }),
    Replicate: ({ operation: _operation, ...fields }) => fields,
  },
  contract,
  goal: {
    requests: [{ ...requestOf(1, 1), client: "last", to: "Node" } as { type: string }],
    isAnswer: (answer: Answer) => answer.type === "reply",
    missing,
  },
  workload,
  object: "kv",
  waits: { heartbeat: [450, 550], silence: [1200, 1400], startup: [2500, 3000], resend: [450, 550] },
  properties,
  commands,
  membership,
};
export default shardedStore;
