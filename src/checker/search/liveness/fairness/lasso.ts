/**
 * Extracts a lasso from a product. The prefix is a shortest path into the accepting region. The loop greedily visits
 * the nearest outstanding acceptance set or fairness condition until all are satisfied. Stuttering steps have no cost
 * and are omitted, so a behaviour that ends by stuttering forever has an empty loop.
 */

import type { Product } from "../automata/product.ts";
import { BitSet } from "../graph/bit-set.ts";
import type { GraphStep } from "../graph/graph.ts";
import type { FairnessChecker } from "./fairness-checker.ts";
import type { Region } from "./region.ts";

export interface Lasso {
  readonly initial: number;
  readonly prefix: readonly GraphStep[];
  /**
   * Leads from the last state of the prefix back to it. Empty if the behaviour stutters there forever. With symmetry
   * reduction it may end in another state of the same orbit; every iteration is still fair and accepting.
   */
  readonly loop: readonly GraphStep[];
}

/** How a node was reached: its predecessor and the graph step (−1 for stuttering). */
interface Arrival {
  readonly from: number;
  readonly step: number;
}

interface Edge {
  readonly from: number;
  readonly to: number;
  readonly step: number;
  readonly sets: readonly number[];
}

export function lassoIn(product: Product, region: Region, fairness: FairnessChecker): Lasso {
  const { graph, width, automaton } = product;
  const starts = graph.initial.map((state) => state * width + automaton.initial);
  const seen = new BitSet((graph.size + 1) * width);
  const arrivals = new Map<number, Arrival>();
  let entry: number | undefined = starts.find((node) => region.good.has(node));
  if (entry === undefined) {
    for (const node of starts) seen.add(node);
    entry = explore(product, starts, (edge) => {
      if (!seen.addIfAbsent(edge.to)) return "known";
      arrivals.set(edge.to, edge);
      return region.good.has(edge.to) ? "found" : "new";
    })?.to;
  }
  if (entry === undefined) throw new Error("a non-empty region must be reachable");
  const prefix = pathTo(entry, arrivals);
  const group = region.groups.find((members) => members.includes(entry)) ?? Uint32Array.of(entry);
  const inside = new BitSet((graph.size + 1) * width);
  for (const node of group) inside.add(node);
  const loop = new LoopBuilder(product, fairness, inside, entry).find();
  const first = prefix[0]?.from ?? entry;
  const toSteps = (edges: readonly Arrival[]) =>
    edges.filter(({ step }) => step >= 0).map(({ step }) => graph.stepAt(step));
  return { initial: Math.floor(first / width), prefix: toSteps(prefix), loop: toSteps(loop) };
}

const nodeCountOf = ({ graph, width }: Product): number => (graph.size + 1) * width;

/**
 * Breadth-first search over edges, in which stuttering has zero cost. Returns the edge for which `visit` says "found".
 * A node can track one fairness condition through renamings; it is then encoded as
 * `node + nodeCount × (condition + 1)`.
 */
function explore(
  product: Product,
  starts: readonly number[],
  visit: (edge: Edge) => "known" | "new" | "found",
): Edge | undefined {
  const { graph, width, eventsOf } = product;
  const nodes = nodeCountOf(product);
  for (let level = [...starts]; level.length > 0; ) {
    const next: number[] = [];
    for (let at = 0; at < level.length; at++) {
      const from = level[at] as number;
      const state = Math.floor((from % nodes) / width);
      const automatonState = from % width;
      const valuation = graph.valuation[state] as number;
      for (const { target, sets } of product.moves(automatonState, valuation, 0)) {
        const edge = { from, to: from - automatonState + target, step: -1, sets };
        const result = visit(edge);
        if (result === "found") return edge;
        if (result === "new") level.push(edge.to);
      }
    }
    for (const from of level) {
      const state = Math.floor((from % nodes) / width);
      const automatonState = from % width;
      const valuation = graph.valuation[state] as number;
      const end = graph.offsets[state + 1] as number;
      for (let step = graph.offsets[state] as number; step < end; step++) {
        const to = graph.target(step);
        if (to === 0) continue;
        const carried = Math.floor(from / nodes) - 1;
        const after = carried < 0 ? carried : (graph.conditionsAfter(step)?.[carried] ?? carried);
        for (const { target, sets } of product.moves(
          automatonState,
          valuation,
          eventsOf[graph.label(step)] as number,
        )) {
          const edge = { from, to: nodes * (after + 1) + to * width + target, step, sets };
          const result = visit(edge);
          if (result === "found") return edge;
          if (result === "new") next.push(edge.to);
        }
      }
    }
    level = next;
  }
  return undefined;
}

function pathTo(node: number, arrivals: ReadonlyMap<number, Arrival>): readonly Arrival[] {
  const path: Arrival[] = [];
  for (let arrival = arrivals.get(node); arrival; arrival = arrivals.get(arrival.from)) path.push(arrival);
  return path.reverse();
}

class LoopBuilder {
  readonly #product: Product;
  readonly #fairness: FairnessChecker;
  readonly #inside: BitSet;
  readonly #start: number;
  readonly #edges: Edge[] = [];
  #outstandingSets = new Set<number>();
  /** The conditions that are outstanding, taken and enabled, by their indices at the start of the loop. */
  #outstanding = new Set<number>();
  readonly #taken = new Set<number>();
  readonly #enabled = new Set<number>();
  /** Maps a condition's index at the start of the loop to its index at the current node. */
  #current: readonly number[] = [];

  constructor(product: Product, fairness: FairnessChecker, inside: BitSet, start: number) {
    this.#product = product;
    this.#fairness = fairness;
    this.#inside = inside;
    this.#start = start;
  }

  find(): readonly Edge[] {
    const { conditions } = this.#fairness;
    const outstanding = new Set([...conditions.keys()].filter((at) => conditions[at]?.strength === "weak"));
    for (;;) {
      this.#edges.length = 0;
      this.#outstandingSets = new Set(Array.from({ length: this.#product.setCount }, (_none, at) => at));
      this.#outstanding = new Set(outstanding);
      this.#taken.clear();
      this.#enabled.clear();
      this.#current = [...conditions.keys()];
      this.#visitNode(this.#start);
      let at = this.#start;
      while (this.#outstandingSets.size > 0 || this.#outstanding.size > 0) at = this.#nearest(at);
      if (at !== this.#start || this.#edges.length === 0) this.#append([at], (edge) => edge.to === this.#start);
      const missing = [...this.#enabled].filter(
        (one) => conditions[one]?.strength === "strong" && !this.#taken.has(one),
      );
      if (missing.length === 0) return this.#edges;
      for (const condition of missing) outstanding.add(condition);
    }
  }

  /** Extends the loop to the nearest edge or node that satisfies an outstanding obligation. */
  #nearest(from: number): number {
    const outstanding = [...this.#outstanding].map((at) => this.#current[at] as number);
    if (!this.#product.graph.orbits)
      return this.#append([from], (edge) => this.#satisfiesObligation(edge, outstanding, outstanding));
    const nodes = nodeCountOf(this.#product);
    const carried = (node: number) => (node < nodes ? [] : [Math.floor(node / nodes) - 1]);
    return this.#append([from, ...outstanding.map((at) => from + nodes * (at + 1))], (edge) =>
      this.#satisfiesObligation(this.#untracked(edge), carried(edge.from), carried(edge.to)),
    );
  }

  /** Strips the tracked condition from both ends of an edge. */
  #untracked(edge: Edge): Edge {
    const nodes = nodeCountOf(this.#product);
    return { ...edge, from: edge.from % nodes, to: edge.to % nodes };
  }

  #append(starts: readonly number[], isGoal: (edge: Edge) => boolean): number {
    const nodes = nodeCountOf(this.#product);
    const arrivals = new Map<number, Edge | undefined>(starts.map((start) => [start, undefined]));
    const goal = explore(this.#product, starts, (edge) => {
      if (!this.#inside.has(edge.to % nodes)) return "known";
      if (isGoal(edge)) return "found";
      if (arrivals.has(edge.to)) return "known";
      arrivals.set(edge.to, edge);
      return "new";
    });
    if (!goal) throw new Error("every obligation must be satisfiable within the component");
    const path: Edge[] = [];
    for (let edge: Edge | undefined = goal; edge; edge = arrivals.get(edge.from)) path.push(this.#untracked(edge));
    for (const edge of path.reverse()) this.#addEdge(edge);
    return goal.to % nodes;
  }

  /**
   * Whether an edge satisfies an outstanding obligation. `before` and `after` are the outstanding conditions, by their
   * indices at the edge's source and target.
   */
  #satisfiesObligation(edge: Edge, before: readonly number[], after: readonly number[]): boolean {
    if (edge.sets.some((set) => this.#outstandingSets.has(set))) return true;
    if (this.#fairOf(edge).some((at) => before.includes(at))) return true;
    const { conditions } = this.#fairness;
    const weak = after.filter((at) => conditions[at]?.strength === "weak");
    if (weak.length === 0) return false;
    this.#fairness.loadState(Math.floor(edge.to / this.#product.width));
    return weak.some((at) => !this.#fairness.isEnabled(at));
  }

  #addEdge(edge: Edge): void {
    this.#edges.push(edge);
    for (const set of edge.sets) this.#outstandingSets.delete(set);
    for (const current of this.#fairOf(edge)) {
      const at = this.#current.indexOf(current);
      this.#outstanding.delete(at);
      this.#taken.add(at);
    }
    const images = edge.step < 0 ? undefined : this.#product.graph.conditionsAfter(edge.step);
    if (images) this.#current = this.#current.map((at) => images[at] ?? at);
    this.#visitNode(edge.to);
  }

  #visitNode(node: number): void {
    this.#fairness.loadState(Math.floor(node / this.#product.width));
    for (const [at, current] of this.#current.entries()) {
      if (this.#fairness.isEnabled(current)) this.#enabled.add(at);
      else if (this.#fairness.conditions[at]?.strength === "weak") this.#outstanding.delete(at);
    }
  }

  /**
   * Returns the conditions that an edge satisfies: the fairness conditions of a non-stuttering step, and the Streett
   * pairs of any step.
   */
  #fairOf({ from, step }: Edge): readonly number[] {
    const { graph, width, eventsOf } = this.#product;
    const state = Math.floor(from / width);
    const events = step < 0 ? 0 : (eventsOf[graph.label(step)] as number);
    const again = this.#fairness.again(graph.valuation[state] as number, events);
    if (step < 0 || !graph.changes(state, step)) return again;
    return [...(graph.labels[graph.label(step)]?.fair ?? []), ...again];
  }
}
