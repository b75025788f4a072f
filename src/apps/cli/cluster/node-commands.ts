/** The shell commands that inspect nodes, inject faults and change the membership. */

import { setTimeout as sleep } from "node:timers/promises";
import { shorten } from "../../../base/support/index.ts";
import type { Cluster, ControlResult, Failure, Feedback, Shell } from "../../../conformance/cluster/index.ts";
import { pad } from "../../../output/report/index.ts";

export interface NodeSession {
  readonly shell: Shell;
  /** The node processes, if this command started them. */
  readonly nodes: Cluster | undefined;
  readonly names: readonly string[];
}

/** The result of a command, or the failure to start a node, which has an exit code of its own. */
export type NodeResult = Feedback | { readonly notStarted: Failure };

type Run<Session> = (session: Session, ...names: string[]) => NodeResult | Promise<NodeResult>;

export type NodeCommand = {
  readonly usage: string;
  readonly help: string;
  /** The allowed numbers of arguments, which are all node names. */
  readonly counts: readonly number[];
} & (
  | { readonly run: Run<NodeSession> }
  /** For a command that needs the nodes' processes, and so does not work with `--connect`. */
  | { readonly runLocally: Run<NodeSession & { readonly nodes: Cluster }> }
);

const done: Feedback = { lines: [] };
const usageError = (message: string, hint?: string): Feedback => ({ lines: [message], hint, mistaken: true });
const resultOf = (failure: Failure | undefined): Feedback =>
  failure ? usageError(failure.failure, failure.hint) : done;

/** The number of characters of a value in the overview of all nodes. */
const maxValueLength = 48;
/** How often `heal` asks whether the nodes have reconnected, and the milliseconds between the questions. */
const reconnection = { tries: 200, interval: 10 };

const onProcess = (
  verb: string,
  help: string,
  run: (nodes: Cluster, node: string) => NodeResult | Promise<NodeResult>,
) =>
  ({
    usage: `${verb} NODE`,
    help,
    counts: [1],
    runLocally: ({ nodes }, node) => run(nodes, node),
  }) satisfies NodeCommand;

export const nodeCommands: readonly NodeCommand[] = [
  { usage: "status [NODE]", help: "print the state of each node, or of one node in full", counts: [0, 1], run: status },
  onProcess("kill", "kill the node's process, like kill -9", (nodes, node) => nodes.kill(node).then(() => done)),
  onProcess("start", "restart the node with its stored data", start),
  onProcess("pause", "suspend the node", (nodes, node) => resultOf(nodes.pause(node))),
  onProcess("resume", "resume a paused node", (nodes, node) => resultOf(nodes.resume(node))),
  onProcess("wipe", "erase the stored data of a node that is down", (nodes, node) => resultOf(nodes.wipe(node))),
  { usage: "cut A B", help: "close the connections between two nodes, and keep them closed", counts: [2], run: cut },
  { usage: "heal [A B]", help: "reconnect two nodes, or all nodes", counts: [0, 2], run: heal },
  { usage: "join NODE", help: "start the node, and make it a member", counts: [1], run: join },
  { usage: "leave NODE", help: "remove the node from the members, and stop it", counts: [1], run: leave },
  {
    usage: "nodes",
    help: "list the nodes and their processes",
    counts: [0],
    runLocally: ({ nodes, names }) => ({
      lines: names.map(
        (name) => `${name} ${nodes.isRunning(name) ? `is running (pid ${nodes.pidOf(name)})` : "is down"}`,
      ),
    }),
  },
];

async function start(nodes: Cluster, node: string): Promise<NodeResult> {
  const failure = await nodes.start(node);
  return failure ? { notStarted: failure } : done;
}

async function status({ shell, nodes, names }: NodeSession, only?: string): Promise<Feedback> {
  const width = Math.max(...names.map(({ length }) => length)) + 2;
  const describe = async (node: string) => {
    const result = nodes?.isPaused(node) ? "paused" : await shell.control.ask(node, { control: "status", peers: [] });
    const report = typeof result === "object" ? result : undefined;
    const isSpare = result === "down" && nodes?.hasRun(node) === false;
    const condition = isSpare ? "spare" : typeof result === "object" ? "up" : conditions[result];
    const peers = report?.cut ?? nodes?.cutPeersOf(node) ?? [];
    const fields = report?.fields ?? [];
    const summary = only ? [] : fields.map(([name, value = ""]) => `${name}=${shorten(value, maxValueLength)}`);
    const parts = [summary.join(" "), report?.problem, peers.length > 0 && `(cut from ${peers.join(", ")})`];
    const head = `${pad(node, width)}${pad(condition, 6)}  ${parts.filter(Boolean).join("  ")}`.trimEnd();
    const lines = [head, ...(only ? fields.map(([name, value]) => `  ${name}=${value}`) : [])];
    return { lines, unknown: result === "silent" || report?.problem !== undefined };
  };
  const all = await Promise.all((only ? [only] : names).map(describe));
  return { lines: all.flatMap(({ lines }) => lines), unknown: all.some(({ unknown }) => unknown) };
}

const conditions = {
  down: "down",
  paused: "paused",
  silent: "does not answer",
} as const;

async function cut(session: NodeSession, one: string, other: string): Promise<Feedback> {
  if (one === other) return usageError(`cannot cut ${one} from itself`, "name two different nodes");
  session.nodes?.setCut(one, other, true);
  const results = await tellEnds(session, "cut", [one, other]);
  // Without the processes, only the nodes themselves remember the cut.
  if (!session.nodes && [...results.values()].every((result) => result === "down"))
    return { lines: [`neither ${one} nor ${other} is running, so nothing was cut`], unknown: true };
  return unconfirmed(results);
}

async function heal(session: NodeSession, ...pair: string[]): Promise<Feedback> {
  const { shell, nodes, names } = session;
  if (pair.length > 0 && pair[0] === pair[1])
    return usageError(`${pair[0]} has no link to itself`, "name two different nodes");
  const ends = pair.length > 0 ? pair : names;
  for (const one of ends) for (const other of ends) nodes?.setCut(one, other, false);
  const results = await tellEnds(session, "heal", ends);
  // Messages are lost until the connections are back, so the next command waits for them.
  const running = ends.filter((node) => typeof results.get(node) === "object");
  const reconnect = async (node: string) => {
    const peers = running.filter((peer) => peer !== node);
    for (let tries = 0; tries < reconnection.tries; tries++) {
      const report = await shell.control.ask(node, { control: "heal", peers });
      if (typeof report !== "object" || peers.every((peer) => report.connected.includes(peer))) return;
      await sleep(reconnection.interval);
    }
  };
  await Promise.all(running.map(reconnect));
  return unconfirmed(results);
}

/** Tells each of the nodes to cut or heal its links to the others. A paused node does so when it is resumed. */
async function tellEnds({ shell, nodes }: NodeSession, control: "cut" | "heal", ends: readonly string[]) {
  const results = new Map<string, ControlResult>();
  const tell = async (node: string) => {
    const request = { control, peers: ends.filter((peer) => peer !== node) };
    if (nodes?.isPaused(node)) shell.control.post(node, request);
    else results.set(node, await shell.control.ask(node, request));
  };
  await Promise.all(ends.map(tell));
  return results;
}

function unconfirmed(results: ReadonlyMap<string, ControlResult>): Feedback {
  const lines = [...results].flatMap(([node, result]) =>
    result === "silent" ? [`${node} ${conditions[result]}`] : [],
  );
  return { lines, unknown: lines.length > 0 };
}

const fixedMembership = (verb: string) =>
  usageError(
    `this protocol has a fixed set of nodes, so none can ${verb}`,
    "use `kill NODE` and `start NODE`; `join` and `leave` need a `membership` in the protocol's definition",
  );

async function join({ shell, nodes }: NodeSession, node: string): Promise<NodeResult> {
  if (!shell.changeMembership) return fixedMembership("join");
  const failure = await nodes?.start(node);
  return failure ? { notStarted: failure } : shell.changeMembership("join", node);
}

async function leave({ shell, nodes }: NodeSession, node: string): Promise<Feedback> {
  if (!shell.changeMembership) return fixedMembership("leave");
  const feedback = await shell.changeMembership("leave", node);
  if (!feedback.unknown && !feedback.mistaken) await nodes?.stopNode(node);
  return feedback;
}
