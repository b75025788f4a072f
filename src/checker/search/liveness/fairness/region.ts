/**
 * Finds the accepting region of a product: all nodes on which a fair, accepted behaviour can stay forever. The
 * automaton's components are processed in topological order. A non-accepting component needs only reachability; in an
 * accepting one, the product's components are checked for fairness.
 */

import type { Supervisor } from "../../../../base/support/index.ts";
import type { Product } from "../automata/product.ts";
import { BitSet } from "../graph/bit-set.ts";
import { enablingLabels } from "../graph/graph.ts";
import { ComponentFinder, type Traversal } from "./components.ts";
import { type FairCondition, FairnessChecker } from "./fairness-checker.ts";

export interface Region {
  readonly good: BitSet;
  /** The accepted components with more than one node. Any other node in `good` is a component on its own. */
  readonly groups: readonly Uint32Array[];
  readonly isEmpty: boolean;
}

const sliceSize = 1 << 18;

/** Computes the region. Returns undefined if stopped. */
export async function findRegion(
  product: Product,
  conditions: readonly FairCondition[],
  watch: Supervisor,
): Promise<Region | undefined> {
  const finder = new RegionFinder(product, conditions, watch);
  return (await finder.run()) ? finder.region : undefined;
}

/** Returns the nodes that can be reached from an initial node, or undefined if stopped. */
export async function reachedNodes(product: Product, watch: Supervisor): Promise<BitSet | undefined> {
  const finder = new RegionFinder(product, [], watch);
  return (await finder.run(false)) ? finder.reached : undefined;
}

/** Computes the region among `nodes`, which are the region of a product with more steps. Returns undefined if stopped. */
export async function findRegionAmong(
  nodes: BitSet,
  product: Product,
  conditions: readonly FairCondition[],
  watch: Supervisor,
): Promise<Region | undefined> {
  const finder = new RegionFinder(product, conditions, watch);
  return (await finder.runAmong(() => nodes)) ? finder.region : undefined;
}

/** Computes the region within `states`, reachable or not. Returns undefined if stopped. */
export async function findRegionWithin(
  states: BitSet,
  product: Product,
  conditions: readonly FairCondition[],
  watch: Supervisor,
): Promise<Region | undefined> {
  const finder = new RegionFinder(product, conditions, watch);
  return (await finder.runWithin(states)) ? finder.region : undefined;
}

/**
 * Returns true if no accepted, fair behaviour can stay within `states` forever, whether or not they are
 * reachable. Returns undefined if stopped.
 */
export async function isEmptyWithin(
  states: BitSet,
  product: Product,
  conditions: readonly FairCondition[],
  watch: Supervisor,
): Promise<boolean | undefined> {
  return (await findRegionWithin(states, product, conditions, watch))?.isEmpty;
}

interface Exit {
  readonly to: number;
  readonly stays: boolean;
}

class RegionFinder {
  readonly #product: Product;
  readonly #fairness: FairnessChecker;
  readonly #watch: Supervisor;
  readonly #reached: BitSet;
  readonly #good: BitSet;
  readonly #inside: BitSet;
  readonly #groups: Uint32Array[] = [];
  /** For each label, 1 if its steps belong to some fairness condition. */
  readonly #isFair: Uint8Array;
  readonly #stutterCache: (boolean | undefined)[] = [];
  readonly #exitCache: (readonly Exit[] | undefined)[] = [];
  #isEmpty = true;
  /** The remainders of components from which nodes were removed, still to be examined. */
  readonly #waiting: Uint32Array[] = [];

  constructor(product: Product, conditions: readonly FairCondition[], watch: Supervisor) {
    const nodes = (product.graph.size + 1) * product.width;
    this.#product = product;
    this.#fairness = new FairnessChecker(product, conditions);
    this.#watch = watch;
    this.#reached = new BitSet(nodes);
    this.#good = new BitSet(nodes);
    this.#inside = new BitSet(nodes);
    this.#isFair = enablingLabels(product.graph.labels);
  }

  get region(): Region {
    return { good: this.#good, groups: this.#groups, isEmpty: this.#isEmpty };
  }

  get reached(): BitSet {
    return this.#reached;
  }

  /** Without `evaluates`, it only marks the nodes that are reached. */
  async run(evaluates = true): Promise<boolean> {
    const { graph, width, automaton } = this.#product;
    if (automaton.initial < 0) return true;
    for (const state of graph.initial) this.#reached.add(state * width + automaton.initial);
    // If the automaton accepts everything from the start, every graph state is reached.
    if (automaton.initial === automaton.acceptAllState)
      for (let state = 1; state <= graph.size; state++) this.#reached.add(state * width + automaton.initial);
    for (const { states, accepts } of automaton.components) {
      const region = new Uint8Array(width);
      for (const state of states) region[state] = 1;
      const isDone = accepts && evaluates ? await this.#evaluateReached(region) : await this.#reach(region, states);
      if (!isDone) return false;
    }
    return true;
  }

  /** Examines all nodes over these states whose automaton component is accepting, as if they were reachable. */
  runWithin(within: BitSet): Promise<boolean> {
    const { graph, width } = this.#product;
    return this.runAmong((states) => {
      const allowed = new BitSet((graph.size + 1) * width);
      within.each((state) => {
        for (const automatonState of states) allowed.add(state * width + automatonState);
      });
      return allowed;
    });
  }

  /** Examines the nodes that `nodesOf` gives for each accepting automaton component, as if they were reachable. */
  async runAmong(nodesOf: (automatonStates: readonly number[]) => BitSet): Promise<boolean> {
    const { width, automaton } = this.#product;
    for (const { states, accepts } of automaton.components) {
      if (!accepts) continue;
      const region = new Uint8Array(width);
      for (const state of states) region[state] = 1;
      const allowed = nodesOf(states);
      if (!(await this.#evaluateComponents({ region, allowed }, allowed))) return false;
    }
    return true;
  }

  /** Marks everything reachable within one automaton component, and the nodes by which it is left. */
  async #reach(region: Uint8Array, states: readonly number[]): Promise<boolean> {
    const { graph, width, automaton } = this.#product;
    const [only] = states;
    if (states.length === 1 && only === automaton.initial && automaton.initialLoops) {
      // The automaton can wait in its initial state, so every graph state is reached.
      for (let state = 1; state <= graph.size; state++) {
        if (state % sliceSize === 0 && (await this.#watch.pause())) return false;
        this.#reached.add(state * width + only);
        this.#leave(state, only);
      }
      return true;
    }
    // Sweep once in node order, which most steps follow. Nodes that are reached behind the sweep are processed
    // immediately.
    const behind: number[] = [];
    let swept = -1;
    for (let count = 1; ; count++) {
      if (count % sliceSize === 0 && (await this.#watch.pause())) return false;
      const node = behind.pop() ?? this.#reached.next(swept + 1);
      if (node < 0) return true;
      swept = Math.max(swept, node);
      if (region[node % width] === 1) this.#follow(Math.floor(node / width), node % width, swept, behind);
    }
  }

  /** Marks the successors of a node. Those with the same automaton state may be skipped. */
  #leave(state: number, automatonState: number): void {
    const { product } = this;
    const { graph, eventCount, width } = product;
    if (eventCount === 1) {
      const end = graph.offsets[state + 1] as number;
      for (const { to, stays } of this.#exitsOf(automatonState, graph.valuation[state] as number)) {
        this.#reached.add(state * width + to);
        // A run that stutters here first reaches the same nodes.
        if (stays) continue;
        for (let step = graph.offsets[state] as number; step < end; step++) {
          const target = graph.target(step);
          if (target !== 0) this.#reached.add(target * width + to);
        }
      }
      return;
    }
    this.#follow(state, automatonState, 0, []);
  }

  /**
   * Returns the other states that the automaton can move to, and for each whether it can stay there on the next step.
   */
  #exitsOf(automatonState: number, valuation: number): readonly Exit[] {
    const { product } = this;
    const at = valuation * product.width + automatonState;
    let exits = this.#exitCache[at];
    if (!exits) {
      const targets = new Set(product.moves(automatonState, valuation, 0).map(({ target }) => target));
      targets.delete(automatonState);
      exits = [...targets].map((to) => ({
        to,
        stays: product.moves(to, valuation, 0).some(({ target }) => target === to),
      }));
      this.#exitCache[at] = exits;
    }
    return exits;
  }

  /** Marks the successors of a node. New nodes below `swept` are added to `behind`. */
  #follow(state: number, automatonState: number, swept: number, behind: number[]): void {
    const [product, reached] = [this.#product, this.#reached];
    const { graph, width, eventsOf, eventCount } = product;
    const valuation = graph.valuation[state] as number;
    const [first, end] = [graph.offsets[state] as number, graph.offsets[state + 1] as number];
    const uneventful = product.moves(automatonState, valuation, 0);
    // The last iteration is the stuttering step.
    for (let step = first; step <= end; step++) {
      const next = step === end ? state : graph.target(step);
      if (next === 0) continue;
      const events = step === end || eventCount === 1 ? 0 : (eventsOf[graph.label(step)] as number);
      const moves = events === 0 ? uneventful : product.moves(automatonState, valuation, events);
      for (let move = 0; move < moves.length; move++) {
        const node = next * width + moves[move]!.target;
        if (reached.addIfAbsent(node) && node < swept) behind.push(node);
      }
    }
  }

  #evaluateReached(region: Uint8Array): Promise<boolean> {
    return this.#evaluateComponents({ region, leave: (node) => this.#reached.add(node) }, this.#reached);
  }

  /** Finds and evaluates all components reachable from `starts`. Start nodes outside the region are ignored. */
  async #evaluateComponents(where: Pick<Traversal, "region" | "allowed" | "leave">, starts: BitSet): Promise<boolean> {
    const { product } = this;
    const found = (members: Uint32Array) => this.#component(members);
    const first = new ComponentFinder({ product, ...where, found });
    // Most steps lead to higher numbers, so starting from the end keeps traversals short and reads memory sequentially.
    for (let node = starts.before(), count = 1; node >= 0; node = starts.before(node), count++) {
      if (count % sliceSize === 0 && (await this.#watch.pause())) return false;
      if (where.region[node % product.width] === 0) continue;
      if (first.start(node) && !first.advance(sliceSize) && !(await this.#finishTraversal(first))) return false;
    }
    if (this.#waiting.length === 0) return true;
    // After nodes have been removed from a component, decompose the remainder again.
    const allowed = new BitSet((product.graph.size + 1) * product.width);
    const again = new ComponentFinder({ product, region: where.region, allowed, found });
    for (let members = this.#waiting.pop(); members; members = this.#waiting.pop()) {
      for (const node of members) allowed.add(node);
      for (const node of members)
        if (again.start(node) && !again.advance(sliceSize) && !(await this.#finishTraversal(again))) return false;
      again.forget(members);
      for (const node of members) allowed.remove(node);
    }
    return true;
  }

  /** Finishes a long traversal, pausing between slices. Returns false if stopped. */
  async #finishTraversal(components: ComponentFinder): Promise<boolean> {
    do if (await this.#watch.pause()) return false;
    while (!components.advance(sliceSize));
    return true;
  }

  #component(members: Uint32Array): void {
    if (members.length === 1) {
      const acceptance = this.#acceptance(members[0] as number);
      if (acceptance === "accepted") this.#accept(members);
      if (acceptance !== "unknown") return;
    }
    for (const node of members) this.#inside.add(node);
    const acceptance = this.#fairness.evaluate(members, this.#inside);
    for (const node of members) this.#inside.remove(node);
    if (acceptance.kind === "smaller") this.#waiting.push(acceptance.left);
    else if (acceptance.kind === "accepted") this.#accept(members);
  }

  /** Records a component in which a behaviour can stay forever. */
  #accept(members: Uint32Array): void {
    this.#isEmpty = false;
    for (const node of members) this.#good.add(node);
    if (members.length > 1) this.#groups.push(members);
  }

  /**
   * The fast path for single-node components, which are the common case. The node can only stutter or take a self-loop,
   * and stuttering is fair if no fair step is enabled. Returns "unknown" if the full check is needed.
   */
  #acceptance(node: number): "accepted" | "rejected" | "unknown" {
    const { graph, width, eventCount, pairs } = this.#product;
    const { offsets, steps, shift } = graph;
    const state = Math.floor(node / width);
    const automatonState = node - state * width;
    const acceptsStuttering = this.#acceptsStuttering(automatonState, graph.valuation[state] as number);
    if (!acceptsStuttering && eventCount === 1) return "rejected";
    if (pairs.length > 0) return "unknown";
    if (graph.orbits && this.#movesWithinOrbit(state)) return "unknown";
    let stepsToItself = false;
    for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
      const target = (steps[step] as number) >>> shift;
      if (target === state) stepsToItself = true;
      else if (this.#isFair[graph.label(step)] === 0) continue;
      else if (acceptsStuttering) return "rejected";
    }
    if (acceptsStuttering) return "accepted";
    return stepsToItself ? "unknown" : "rejected";
  }

  /** Whether a step leads to a different state of the same orbit. */
  #movesWithinOrbit(state: number): boolean {
    const { graph } = this.#product;
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++)
      if (graph.target(step) === state && graph.changes(state, step)) return true;
    return false;
  }

  /** Whether the automaton accepts stuttering forever in such a node. */
  #acceptsStuttering(automatonState: number, valuation: number): boolean {
    const at = valuation * this.#product.width + automatonState;
    let acceptsStuttering = this.#stutterCache[at];
    if (acceptsStuttering === undefined) {
      const moves = this.#product.moves(automatonState, valuation, 0).filter(({ target }) => target === automatonState);
      acceptsStuttering =
        moves.length > 0 && new Set(moves.flatMap(({ sets }) => sets)).size === this.#product.setCount;
      this.#stutterCache[at] = acceptsStuttering;
    }
    return acceptsStuttering;
  }

  get product(): Product {
    return this.#product;
  }
}
