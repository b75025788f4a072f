/** Finds a short cycle of the most severe kind in a dependency graph. */
import type { DependencyKind } from "../isolation-levels.ts";
import { cycleThrough, type Edge, type Graph } from "./graph.ts";

/** The kind of a cycle's first edge, and the kinds that the others may have. */
type Pattern = readonly [first: DependencyKind, others: readonly DependencyKind[]];

/** G0, G1c, G-single and G2. */
const patterns: readonly Pattern[] = [
  ["ww", ["ww"]],
  ["wr", ["ww", "wr"]],
  ["rw", ["ww", "wr"]],
  ["rw", ["ww", "wr", "rw"]],
];

/**
 * The number of edges to follow for one pattern before no further search is started. Only the search for G-single can
 * fail from its first node, and a cycle that it misses is found as G2.
 */
const maxWork = 2_000_000;

/** Cycles without process and real-time edges come first. With `onlyG1`, those and anti-dependencies are left out. */
export function findCycle(graph: Graph, onlyG1: boolean): readonly Edge[] | undefined {
  const withOrders = patterns.map(([first, others]): Pattern => [first, [...others, "process", "realtime"]]);
  for (const pattern of onlyG1 ? patterns.slice(0, 2) : [...patterns, ...withOrders]) {
    const cycle = shortCycle(graph, pattern);
    if (cycle) return cycle;
  }
  return undefined;
}

/** Labels the strongly connected components, with Kosaraju's algorithm. */
function componentsOf(graph: Graph, accepts: (edge: Edge) => boolean): Int32Array {
  const component = new Int32Array(graph.size).fill(-1);
  for (const root of graph.postorder(graph.outgoing.keys(), accepts).reverse()) {
    const stack = [root];
    for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
      if (component[node]! >= 0) continue;
      component[node] = root;
      for (const edge of graph.outgoing[node]!) if (accepts(edge)) stack.push(edge.to);
    }
  }
  return component;
}

/** Searches breadth-first from each node in turn. Links have no length. */
function shortCycle(graph: Graph, [first, others]: Pattern): readonly Edge[] | undefined {
  const continues = ({ kind }: Edge) => kind === "link" || others.includes(kind);
  const component = componentsOf(graph, (edge) => edge.kind === first || continues(edge));
  const isInside = ({ from, to }: Edge) => component[from] === component[to];
  // For G-single, the other edges have no cycle, so a path back to the root stays before it in their order.
  const position = new Int32Array(graph.size);
  if (!others.includes(first))
    for (const [at, node] of graph.postorder(graph.outgoing.keys(), continues).entries()) position[node] = at;
  let best: readonly Edge[] | undefined;
  let bestLength = Number.POSITIVE_INFINITY;
  let work = 0;
  for (let root = 0; root < graph.size && work < maxWork && bestLength > 2; root++) {
    let level = graph.outgoing[root]!.filter((edge) => edge.kind === first && isInside(edge));
    if (level.length === 0) continue;
    const reachedBy = new Map<number, Edge>();
    for (let length = 1; level.length > 0 && length < bestLength; length++) {
      const next: Edge[] = [];
      for (const edge of level) {
        if (edge.to === root) {
          [best, bestLength] = [cycleThrough(edge, reachedBy), length];
          break;
        }
        if (reachedBy.has(edge.to) || position[edge.to]! > position[root]!) continue;
        reachedBy.set(edge.to, edge);
        work += graph.outgoing[edge.to]!.length;
        for (const onward of graph.outgoing[edge.to]!)
          if (isInside(onward) && continues(onward)) (onward.kind === "link" ? level : next).push(onward);
      }
      level = next;
    }
  }
  return best;
}
