/**
 * Extracts a lasso from a product. The prefix is a shortest path into the accepting region. The loop greedily visits
 * the nearest outstanding acceptance set or fairness condition until all are satisfied. Stuttering steps have no cost
 * and are omitted, so a behaviour that ends by stuttering forever has an empty loop.
 *
 * If `banned` is given, even empty, paths have no faults of those kinds, and few other faults matter more than length.
 */

import type { Product } from "../automata/product.ts";
import { BitSet } from "../graph/bit-set.ts";
import type { GraphStep } from "../graph/graph.ts";
import { grown } from "./components.ts";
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

interface Edge {
  readonly from: number;
  readonly to: number;
  /** The graph step, or −1 for stuttering. */
  readonly step: number;
  readonly sets: readonly number[];
}

export function lassoIn(product: Product, region: Region, fairness: FairnessChecker): Lasso {
  const path = prefixInto(product, region);
  if (!path) throw new Error("a non-empty region must be reachable");
  return { initial: path.initial, prefix: path.prefix, loop: loopIn(product, region, fairness, path.entry) };
}

/** Finds a path from an initial node to a node of the region, its `entry`. */
export function prefixInto(
  product: Product,
  { good }: Pick<Region, "good">,
  banned?: readonly string[],
): (Omit<Lasso, "loop"> & { readonly entry: number }) | undefined {
  const { graph, width, automaton } = product;
  const starts = graph.initial.map((state) => state * width + automaton.initial);
  const seen = new BitSet(nodeCountOf(product));
  for (const node of starts) seen.add(node);
  // Three words for each node, in the order of the search: the node, its predecessor, and the step plus 1.
  let arrivals = new Uint32Array(3 * 256);
  let length = 0;
  const entry =
    starts.find((node) => good.has(node)) ??
    explore(product, starts, banned, ({ from, to, step }) => {
      if (!seen.addIfAbsent(to)) return "known";
      if (length === arrivals.length) arrivals = grown(arrivals);
      arrivals[length++] = to;
      arrivals[length++] = from;
      arrivals[length++] = step + 1;
      return good.has(to) ? "found" : "new";
    })?.to;
  if (entry === undefined) return undefined;
  const prefix: GraphStep[] = [];
  let node = entry;
  for (let at = length - 3; at >= 0; at -= 3) {
    if (arrivals[at] !== node) continue;
    node = arrivals[at + 1]!;
    if (arrivals[at + 2] !== 0) prefix.push(graph.stepAt(arrivals[at + 2]! - 1));
  }
  return { initial: Math.floor(node / width), prefix: prefix.reverse(), entry };
}

/** Finds a fair, accepted loop through `entry`. The region must have been computed without the banned faults. */
export function loopIn(
  product: Product,
  { groups }: Region,
  fairness: FairnessChecker,
  entry: number,
  banned?: readonly string[],
): readonly GraphStep[] {
  const inside = new BitSet(nodeCountOf(product));
  for (const node of groups.find((members) => members.includes(entry)) ?? [entry]) inside.add(node);
  const edges = new LoopBuilder(product, fairness, inside, entry, banned).find();
  return edges.filter(({ step }) => step >= 0).map(({ step }) => product.graph.stepAt(step));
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
  banned: readonly string[] | undefined,
  visit: (edge: Edge) => "known" | "new" | "found",
): Edge | undefined {
  const { graph, width, eventsOf } = product;
  const nodes = nodeCountOf(product);
  const isPlain = graph.labels.map(({ fault }) => !banned || fault === undefined);
  const isAllowedFault = graph.labels.map(({ fault }, label) => !isPlain[label] && !banned!.includes(fault!));
  const stutter = (level: number[]): Edge | undefined => {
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
    return undefined;
  };
  const advance = (level: readonly number[], isFollowed: readonly boolean[], next: number[]): Edge | undefined => {
    for (const from of level) {
      const state = Math.floor((from % nodes) / width);
      const automatonState = from % width;
      const valuation = graph.valuation[state] as number;
      const end = graph.offsets[state + 1] as number;
      for (let step = graph.offsets[state] as number; step < end; step++) {
        const to = graph.target(step);
        if (to === 0 || !isFollowed[graph.label(step)]) continue;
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
    return undefined;
  };
  // Each pass allows one more fault, which it takes from the levels of the pass before at the same depth.
  const hasFaults = isAllowedFault.includes(true);
  let earlier: (readonly number[])[] = [];
  let level = [...starts];
  do {
    const levels: (readonly number[])[] = [];
    for (let depth = 0; level.length > 0 || depth < earlier.length; depth++) {
      const next: number[] = [];
      const found =
        stutter(level) ?? advance(level, isPlain, next) ?? advance(earlier[depth] ?? [], isAllowedFault, next);
      if (found) return found;
      if (hasFaults && level.length > 0) levels[depth] = level;
      level = next;
    }
    earlier = levels;
  } while (earlier.length > 0);
  return undefined;
}

class LoopBuilder {
  readonly #product: Product;
  readonly #fairness: FairnessChecker;
  readonly #inside: BitSet;
  readonly #start: number;
  readonly #banned: readonly string[] | undefined;
  readonly #edges: Edge[] = [];
  #outstandingSets = new Set<number>();
  /** The conditions that are outstanding, taken and enabled, by their indices at the start of the loop. */
  #outstanding = new Set<number>();
  readonly #taken = new Set<number>();
  readonly #enabled = new Set<number>();
  /** Maps a condition's index at the start of the loop to its index at the current node. */
  #current: readonly number[] = [];

  constructor(product: Product, fairness: FairnessChecker, inside: BitSet, start: number, banned?: readonly string[]) {
    this.#product = product;
    this.#fairness = fairness;
    this.#inside = inside;
    this.#start = start;
    this.#banned = banned;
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
    const goal = explore(this.#product, starts, this.#banned, (edge) => {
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
