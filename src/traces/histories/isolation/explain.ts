/** Names an isolation anomaly, and gives the reason for each edge of its cycle. */
import { anomalyDescriptions, type DependencyKind, type IsolationAnomaly } from "../isolation-levels.ts";
import type { Edge, Graph } from "./graph.ts";
import { type Transaction, transactionText, valueText, type Workload } from "./transaction.ts";
import type { InvalidRead } from "./versions.ts";

const orderNames = new Map([
  ["process", "a client's own order"],
  ["realtime", "real time"],
]);

const named = (transactions: readonly Transaction[]): IsolationAnomaly["transactions"] =>
  transactions.map(({ operation }, at) => ({ name: `T${at + 1}`, operation, text: transactionText(operation) }));

export function explainRead({ name, transactions, reason }: InvalidRead): IsolationAnomaly {
  return { name, description: anomalyDescriptions[name], transactions: named(transactions), cycle: [], reason };
}

export function explainCycle(
  edges: readonly Edge[],
  graph: Graph,
  workload: Workload,
  name = cycleName(edges),
): IsolationAnomaly {
  const sourceOf = ({ from }: Edge) => graph.transactionAt(from)!;
  const short = shortened(edges, graph);
  const earliest = short.reduce((a, b) => (sourceOf(b).operation.begin < sourceOf(a).operation.begin ? b : a));
  const steps = rotated(short, short.indexOf(earliest));
  const transactions = [...new Set(steps.map(sourceOf))];
  const nameAt = (node: number) => `T${transactions.indexOf(graph.transactionAt(node)!) + 1}`;
  const cycle = steps.map((edge) => {
    const [from, to] = [nameAt(edge.from), nameAt(edge.to)];
    const inferred = edge.isInferred ? " (the opposite order of the two writes also leads to a cycle)" : "";
    return {
      from,
      to,
      kind: edge.kind as DependencyKind,
      reason: reasonFor(edge, from, to, workload) + inferred + writerText(edge, transactions),
    };
  });
  const order = steps.map(({ kind }) => orderNames.get(kind)).find(Boolean);
  const description = anomalyDescriptions[name] + (order ? `, through ${order}` : "");
  return { name, description, transactions: named(transactions), cycle };
}

/** Explains the cycles that remain whichever way the search orders two writes. Either may be real, so it shows the milder. */
export function explainConflict(
  cycles: readonly (readonly Edge[])[],
  graph: Graph,
  workload: Workload,
): IsolationAnomaly {
  const mildest = cycles.reduce((a, b) => (countOf("rw", b) > countOf("rw", a) ? b : a));
  // Other inferred orders were forced by cycles of any kind, so they prove only the most general anomaly.
  const isDirect = cycles.length === 2 && cycles.every((edges) => edges.filter((edge) => edge.isInferred).length === 1);
  return explainCycle(mildest, graph, workload, isDirect ? undefined : "G2");
}

const countOf = (kind: DependencyKind, edges: readonly Edge[]): number =>
  edges.filter((edge) => edge.kind === kind).length;

function cycleName(edges: readonly Edge[]): IsolationAnomaly["name"] {
  if (countOf("rw", edges) > 0) return countOf("rw", edges) > 1 ? "G2" : "G-single";
  return countOf("wr", edges) > 0 ? "G1c" : "G0";
}

const rotated = (edges: readonly Edge[], first: number): readonly Edge[] => [
  ...edges.slice(first),
  ...edges.slice(0, first),
];

/** Removes the links, and joins edges that follow the versions of one key, a session or real time: each is transitive. */
function shortened(edges: readonly Edge[], graph: Graph): readonly Edge[] {
  const join = (all: readonly Edge[], canJoin: (one: Edge, next: Edge) => boolean) => {
    const joined: Edge[] = [];
    for (const edge of all) {
      const last = joined.at(-1);
      if (!last || !canJoin(last, edge)) joined.push(edge);
      else {
        const isInferred = last.isInferred || edge.isInferred;
        joined[joined.length - 1] = { ...last, to: edge.to, later: edge.later ?? last.later, isInferred };
      }
    }
    return joined;
  };
  const first = edges.findIndex(({ kind }) => kind !== "link");
  const direct = join(rotated(edges, first), (_, next) => next.kind === "link");
  return join(direct, (one, next) => {
    if (graph.transactionAt(one.from) === graph.transactionAt(next.to)) return false;
    if (orderNames.has(one.kind)) return next.kind === one.kind;
    return next.kind === "ww" && one.later === next.earlier;
  });
}

/** Names the write that a stale read returned, unless the cycle shows it. */
function writerText({ kind, earlier }: Edge, shown: readonly Transaction[]): string {
  if (kind !== "rw" || !earlier?.writer || shown.includes(earlier.writer)) return "";
  const { client, firstLine } = earlier.writer.operation;
  return `; client ${client} wrote ${valueText(earlier.value)} at line ${firstLine}`;
}

function reasonFor({ kind, key, earlier, later }: Edge, from: string, to: string, workload: Workload): string {
  if (kind === "realtime") return `${from} completed before ${to} was invoked`;
  if (kind === "process") return `one client completed ${from} before it invoked ${to}`;
  const isList = workload.kind === "lists";
  const wrote = isList ? "appended" : "wrote";
  const [place, value] = [`key ${valueText(key!)}`, valueText(earlier!.value)];
  if (kind === "wr") return `${from} ${wrote} ${value} to ${place}, and ${to} read it`;
  const next = valueText(later!.value);
  if (kind === "ww") return `${from} ${wrote} ${value} to ${place}, and ${to} ${wrote} ${next} after it`;
  if (!isList) return `${from} read ${value} from ${place}, and missed the later value ${next} that ${to} wrote`;
  return `${from} read ${place} ${earlier!.writer ? `up to ${value}` : "as empty"}, and missed ${next}, which ${to} appended`;
}
