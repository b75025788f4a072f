/**
 * Maintains a topological order while edges are added, with the algorithm of Pearce and Kelly (2006). It moves only nodes
 * that lie between the ends of the new edge. Removing an edge leaves the order valid.
 */
import { cycleThrough, type Edge, type Graph } from "./graph.ts";
import type { Transaction } from "./transaction.ts";

export class TopologicalOrder {
  readonly position: Int32Array;
  readonly #graph: Graph;

  /** Follows the order of `preferred` where the edges allow it. If the graph has a cycle, some edge is not respected. */
  constructor(graph: Graph, preferred: readonly number[]) {
    this.#graph = graph;
    this.position = new Int32Array(graph.size);
    for (const [at, node] of graph.postorder([...preferred, ...graph.outgoing.keys()]).entries())
      this.position[node] = at;
  }

  /** False if the graph has a cycle. */
  isValid(): boolean {
    return this.#graph.outgoing.every((edges) => edges.every((edge) => this.respects(edge)));
  }

  respects({ from, to }: Edge): boolean {
    return this.position[from]! < this.position[to]!;
  }

  /** Adds an edge to the graph, or returns the cycle that it would close. */
  add(edge: Edge): readonly Edge[] | undefined {
    const { position } = this;
    if (!this.respects(edge)) {
      const [low, high] = [position[edge.to]!, position[edge.from]!];
      const descendants = new Map([[edge.to, edge]]);
      for (const node of descendants.keys())
        for (const next of this.#graph.outgoing[node]!) {
          if (position[next.to]! > high || descendants.has(next.to)) continue;
          descendants.set(next.to, next);
          if (next.to === edge.from) return cycleThrough(edge, descendants);
        }
      const ancestors = new Set([edge.from]);
      for (const node of ancestors)
        for (const { from } of this.#graph.incoming[node]!) if (position[from]! > low) ancestors.add(from);
      const moved = [...this.#sorted(ancestors), ...this.#sorted(descendants.keys())];
      const positions = Int32Array.from(moved, (node) => position[node]!).sort();
      for (const [at, node] of moved.entries()) position[node] = positions[at]!;
    }
    this.#graph.add(edge);
    return undefined;
  }

  /** The transaction of each node, in this order. */
  transactionsAt(nodes: Iterable<number>): Transaction[] {
    return this.#sorted(nodes).map((node) => this.#graph.transactionAt(node)!);
  }

  #sorted(nodes: Iterable<number>): number[] {
    return [...nodes].sort((a, b) => this.position[a]! - this.position[b]!);
  }
}
