/**
 * A graph program for single-source shortest paths (Pregel, §5.2). Each task owns a range of vertices. In a superstep, it
 * runs Dijkstra's algorithm from those that got a shorter distance, and sends the distances that leave its range.
 */
import { type Graph, readEdgeList } from "./edge-list.ts";
import { Heap } from "./heap.ts";
import { compareText, InputError, type Program, quoted, type TaskInput, type TaskOutput, upTo } from "./program.ts";

/** A task's split. Vertices are numbered from the source, which is 0, and each task but the last few has `size` of them. */
interface Partition {
  readonly size: number;
  readonly edges: Graph["edges"];
}

/** A task's block to itself. A vertex that has not been reached has `null`. */
type Distances = (number | null)[];
/** A task's block to another task is a list of these, or empty text. */
type Message = readonly [vertex: number, distance: number];

/** Lists all vertices, starting with a breadth-first search, so that a path rarely crosses from one range to another. */
function breadthFirst({ edges }: Graph, source: number): readonly number[] {
  const order = new Set([source]);
  for (const vertex of order) for (let at = 0; at < edges[vertex]!.length; at += 2) order.add(edges[vertex]![at]!);
  for (const vertex of edges.keys()) order.add(vertex);
  return [...order];
}

function superstep({ stage, task, tasks, split, blocks }: TaskInput): TaskOutput {
  const { size, edges }: Partition = JSON.parse(split);
  const first = (task - 1) * size;
  const distances: Distances = stage === 1 ? edges.map(() => null) : JSON.parse(blocks[task - 1]!);
  const outboxes = upTo(tasks).map(() => new Map<number, number>());
  const heap = new Heap();
  const offer = (vertex: number, distance: number) => {
    const owner = Math.floor(vertex / size);
    if (owner !== task - 1) outboxes[owner]!.set(vertex, Math.min(distance, outboxes[owner]!.get(vertex) ?? distance));
    else if (distance < (distances[vertex - first] ?? Number.POSITIVE_INFINITY)) {
      distances[vertex - first] = distance;
      heap.push([distance, vertex - first]);
    }
  };

  if (stage === 1 && task === 1) offer(0, 0);
  for (const [at, block] of blocks.entries())
    if (at !== task - 1 && block !== "") for (const message of JSON.parse(block) as Message[]) offer(...message);
  for (let entry = heap.pop(); entry; entry = heap.pop()) {
    const [distance, vertex] = entry;
    const own = edges[vertex]!;
    if (distance === distances[vertex])
      for (let at = 0; at < own.length; at += 2) offer(own[at]!, distance + own[at + 1]!);
  }

  const sent = outboxes.map((outbox) => (outbox.size === 0 ? "" : JSON.stringify([...outbox])));
  return { blocks: sent.with(task - 1, JSON.stringify(distances)), active: sent.some((block) => block !== "") };
}

export const shortestPaths: Program = {
  kind: "Graph",
  argument: "SOURCE",

  split(text, tasks, source) {
    const graph = readEdgeList(text);
    if (graph.names.length === 0) throw new InputError("the graph has no edges; write one `FROM TO [WEIGHT]` per line");
    const start = source === undefined ? 0 : graph.names.indexOf(source);
    if (start < 0) throw new InputError(`the graph has no vertex ${quoted(source!)}`);
    const order = breadthFirst(graph, start);
    const numbers = new Map(order.map((vertex, at) => [vertex, at]));
    const edges = order.map((vertex) =>
      graph.edges[vertex]!.map((item, at) => (at % 2 === 0 ? numbers.get(item)! : item)),
    );
    const size = Math.ceil(order.length / tasks);
    const partitions = upTo(tasks).map(
      (task): Partition => ({ size, edges: edges.slice((task - 1) * size, task * size) }),
    );
    return {
      splits: partitions.map((partition) => JSON.stringify(partition)),
      context: order.map((vertex) => graph.names[vertex]).join(" "),
    };
  },

  run: superstep,

  format(results, context) {
    const distances: Distances = results.flatMap((result) => JSON.parse(result));
    return context
      .split(" ")
      .map((name, at) => ({ name, distance: distances[at] ?? Number.POSITIVE_INFINITY }))
      .sort((one, other) => one.distance - other.distance || compareText(one.name, other.name))
      .map(({ name, distance }) => `${name} ${Number.isFinite(distance) ? distance : "unreachable"}`);
  },
};
