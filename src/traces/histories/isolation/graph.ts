/**
 * The dependency graph of Adya ("Weak consistency", 1999), built so that every cycle is one that the level forbids.
 *
 * For snapshot isolation, a transaction has two nodes: its start and its commit. An anti-dependency leads from a start
 * to a commit, and the other dependencies from a commit to a start, so no cycle has two anti-dependencies in a row.
 * Auxiliary nodes stand for all edges between two groups of transactions, which keeps the size of the graph linear.
 */
import type { Datum } from "../datum.ts";
import type { DependencyKind } from "../isolation-levels.ts";
import type { Transaction } from "./transaction.ts";
import type { Version } from "./versions.ts";

export interface Edge {
  readonly from: number;
  readonly to: number;
  /** A `link` continues the previous edge, from an auxiliary node or from a transaction's start to its commit. */
  readonly kind: DependencyKind | "link";
  readonly key?: Datum;
  /** The version that the source wrote or read, and the later version that the target wrote. */
  readonly earlier?: Version;
  readonly later?: Version;
  /** The order of the two versions comes from the search, and not from a read. */
  readonly isInferred?: boolean;
}

export class Graph {
  readonly outgoing: Edge[][] = [];
  readonly incoming: Edge[][] = [];
  readonly #transactions: readonly Transaction[];
  readonly #nodesEach: number;
  readonly #checkpoint: (() => void) | undefined;

  constructor(transactions: readonly Transaction[], hasSnapshots: boolean, checkpoint?: () => void) {
    this.#checkpoint = checkpoint;
    this.#transactions = transactions;
    this.#nodesEach = hasSnapshots ? 2 : 1;
    for (const _ of transactions) {
      const from = this.addNode();
      if (hasSnapshots) this.add({ from, to: this.addNode(), kind: "link" });
    }
  }

  get size(): number {
    return this.outgoing.length;
  }

  start({ id }: Transaction): number {
    return id * this.#nodesEach;
  }

  commit({ id }: Transaction): number {
    return (id + 1) * this.#nodesEach - 1;
  }

  /** Undefined for an auxiliary node. */
  transactionAt(node: number): Transaction | undefined {
    return this.#transactions[Math.floor(node / this.#nodesEach)];
  }

  edge(
    kind: DependencyKind,
    source: Transaction,
    target: Transaction,
    key?: Datum,
    earlier?: Version,
    later?: Version,
  ): Edge {
    const from = kind === "rw" ? this.start(source) : this.commit(source);
    const to = kind === "rw" ? this.commit(target) : this.start(target);
    return { from, to, kind, key, earlier, later };
  }

  addNode(): number {
    this.#checkpoint?.();
    this.incoming.push([]);
    return this.outgoing.push([]) - 1;
  }

  add(edge: Edge): void {
    this.#checkpoint?.();
    this.outgoing[edge.from]!.push(edge);
    this.incoming[edge.to]!.push(edge);
  }

  remove(edge: Edge): void {
    for (const edges of [this.outgoing[edge.from]!, this.incoming[edge.to]!]) edges.splice(edges.lastIndexOf(edge), 1);
  }

  /**
   * The roots and their ancestors in depth-first postorder, following the accepted edges backwards. If there is no cycle,
   * this is a topological order that stays close to the order of the roots.
   */
  postorder(roots: Iterable<number>, accepts: (edge: Edge) => boolean = () => true): number[] {
    const order: number[] = [];
    const nextEdge = new Int32Array(this.size).fill(-1);
    const stack: number[] = [];
    const visit = (node: number) => {
      if (nextEdge[node]! >= 0) return;
      nextEdge[node] = 0;
      stack.push(node);
    };
    for (const root of roots) {
      visit(root);
      while (stack.length > 0) {
        const node = stack.at(-1)!;
        const edge = this.incoming[node]![nextEdge[node]!++];
        if (!edge) order.push(stack.pop()!);
        else if (accepts(edge)) visit(edge.from);
      }
    }
    return order;
  }
}

/** The cycle that `last` closes, given the edge by which a search from `last.to` reached each node. */
export function cycleThrough(last: Edge, reachedBy: ReadonlyMap<number, Edge>): Edge[] {
  const edges = [last];
  while (edges.at(-1)!.from !== last.to) edges.push(reachedBy.get(edges.at(-1)!.from)!);
  return edges.reverse();
}
