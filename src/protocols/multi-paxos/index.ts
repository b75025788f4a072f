/** Multi-Paxos (Lamport, "Paxos Made Simple", 2001, §3): a replicated key–value store. */
import type { Goal, Protocol } from "lockstep";
import { accepted } from "./accepted.ts";
import { commandOf } from "./commands.ts";
import { contract } from "./contract.ts";
import { MultiPaxosService } from "./model.ts";
import { node } from "./node.ts";
import { properties } from "./properties.ts";
import { searches } from "./searches.ts";
import type { Answer, Node, State } from "./state.ts";
import { status } from "./status.ts";
import { workload } from "./workload.ts";

/** Lock-step inputs. The nth command goes to the nth server, any number of times. */
const inputs: NonNullable<Node["inputs"]> = ({ name: from, names, nodes, parameters }) => {
  const n = nodes.Server.indexOf(names.Server!) + 1;
  const asked =
    n <= parameters.Commands ? [{ type: "propose", from: "client", command: commandOf(`c${n}`) } as const] : [];
  return n === 0 ? [] : [{ type: "timeout", from }, { type: "heartbeat", from }, ...asked];
};

const request = { type: "propose", to: "Server", command: commandOf("somebody") };

/** The liveness goal: there is one leader, a client gets a reply, and every server has executed every proposed slot. */
const goal: Goal = {
  requests: [request],
  isAnswer: (answer: Answer) => answer.type === "done" && answer.result === true,
  missing(states: ReadonlyMap<string, State>) {
    const leaders = [...states.values()].filter(({ phase }) => phase === "Leading");
    if (leaders.length !== 1) return `there are ${leaders.length} leaders`;
    const slots = leaders[0]!.next - 1;
    const behind = [...states].find(([name, { executed }]) => name.startsWith("p") && executed !== slots);
    return behind && `${behind[0]} has executed ${behind[1].executed} of ${slots} slots`;
  },
};

const multiPaxos: Protocol = {
  model: MultiPaxosService,
  grow: ["Slots", "Rounds", "Commands", "News"],
  partialDesign: true,
  dataVersion: 2,
  /** A node implements two processes of the model, so one node failure counts as two. */
  set: { Acceptors: 1, Slots: 1, Commands: 2, "restart.total": 2 },
  searches,
  runs: { Servers: 3, Acceptors: 3, Window: 8 },
  sizes: [
    { Servers: 4, Acceptors: 4 },
    { Servers: 5, Acceptors: 5, Window: 2, Batch: 2 },
  ],
  processes: { Server: { ...node, inputs, status } },
  values: { Command: (n) => commandOf(`c${n}`) },
  contract,
  goal,
  workload,
  requests: accepted,
  object: "kv",
  /** §2.4: the election timeout is randomized, so that two proposers do not keep preempting each other. */
  waits: { election: [300, 500], heartbeat: [100, 100] },
  properties,
  capacity: {
    // A leader takes no commands while more slots than its window are pending.
    data: ({ log, pending }: State, { parameters }) => ({
      "the log": [log, pending.size > parameters.Window ? null : pending],
    }),
    mayUseReserve: ({ command }) => command?.operation?.kind === "get",
    timeouts: ["election"],
  },
};
export default multiPaxos;
