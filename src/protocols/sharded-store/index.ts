/** A sharded key–value store on a consistent-hash ring. It stays linearizable while nodes join, leave and fail. */
import type { NodeContext, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { commands, membership } from "./commands.ts";
import { contract } from "./contract.ts";
import { controller } from "./controller.ts";
import { ShardedStore } from "./model.ts";
import { dataOf, type NodeState, node } from "./node.ts";
import { missing, properties } from "./properties.ts";
import { requestOf } from "./requests.ts";
import { searches } from "./searches.ts";
import type { Answer } from "./types.ts";
import { workload } from "./workload.ts";

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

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
  grow: ["Epochs", "Clients", "Sequences"],
  partialDesign: true,
  dataVersion: 3,
  searches,
  tunable: ["Replicas", "PartSize"],
  runs: { Nodes: 5, Founders: 3, Shards: 8, PartSize: 500_000, "restart.total": 1 },
  sizes: [
    { Nodes: 2, Founders: 2, Replicas: 1, Shards: 2 },
    { Founders: 5, Replicas: 3, Shards: 4 },
    { Nodes: 3, Shards: 1, PartSize: 1 },
  ],
  processes: {
    Controller: { ...controller, inputs: controllerInputs },
    Node: { ...node, inputs: nodeInputs },
  },
  messages: {
    Copy: ({ shard, epoch, snapshot }) => ({ shard, epoch, data: dataOf(snapshot) }),
    Part: ({ shard, epoch, first, values }) => ({ shard, epoch, count: first + values.length }),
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
  requests: accepted,
  object: "kv",
  waits: { heartbeat: [450, 550], silence: [1200, 1400], startup: [2500, 3000], resend: [450, 550] },
  properties,
  commands,
  membership,
  capacity: {
    data: ({ replicas = {} }: Partial<NodeState>) =>
      Object.fromEntries(
        Object.entries(replicas).map(([shard, { store }]) => [`the session table of shard ${shard}`, store.sessions]),
      ),
    mayUseReserve: ({ operation }) => operation?.kind === "get",
    timeouts: ["silence"],
  },
};
export default shardedStore;
