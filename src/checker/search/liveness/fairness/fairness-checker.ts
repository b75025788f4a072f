/**
 * Decides whether a behaviour can stay in a strongly connected component forever while being fair and accepted.
 *
 * Acceptance sets and fairness conditions are satisfied by steps inside the component. A weak fairness condition is
 * also satisfied by a node in which it is disabled. If a strong fairness condition fails, the nodes that enable it are
 * removed and the remainder is examined again (Emerson and Lei, 1987). Enabledness takes all steps of a state into
 * account, including those that a bound cut off. With symmetry reduction, the same rules apply to threads of conditions
 * (see `threads.ts`).
 */

import type { Transition } from "../automata/automaton.ts";
import type { Product } from "../automata/product.ts";
import type { BitSet } from "../graph/bit-set.ts";
import { Threads } from "./threads.ts";

/** A fairness condition. Its steps are those whose label lists its index. */
export interface FairCondition {
  readonly name: string;
  readonly strength: "weak" | "strong";
}

/**
 * The result for a component. "smaller" means that only the nodes in `left` may still contain an accepted component.
 */
export type Acceptance =
  | { readonly kind: "accepted" | "rejected" }
  | { readonly kind: "smaller"; readonly left: Uint32Array };

const rejected: Acceptance = { kind: "rejected" };

/** A bitset of condition indices. */
type ConditionSet = Int32Array;

function add(set: ConditionSet, at: number): void {
  set[at >>> 5] = (set[at >>> 5] as number) | (1 << (at & 31));
}

const has = (set: ConditionSet, at: number): boolean => ((set[at >>> 5] as number) & (1 << (at & 31))) !== 0;

function intersects(one: ConditionSet, other: ConditionSet): boolean {
  for (let word = 0; word < one.length; word++)
    if (((one[word] as number) & (other[word] as number)) !== 0) return true;
  return false;
}

/** Adds one word of a condition bitset to `set`. With symmetry reduction, adds the conditions' threads instead. */
function addAll(set: ConditionSet, word: number, bits: number, threadOf: Uint32Array | undefined): void {
  if (!threadOf) set[word] = (set[word] as number) | bits;
  else
    for (let rest = bits; rest !== 0; rest &= rest - 1)
      add(set, threadOf[32 * word + 31 - Math.clz32(rest & -rest)] as number);
}

/** There may be millions of small components, so rejecting one allocates nothing. */
export class FairnessChecker {
  readonly #product: Product;
  readonly #conditions: readonly FairCondition[];
  /** Conditions from this index on stand for the product's Streett pairs, which are equivalent to strong fairness. */
  readonly #pairsFrom: number;
  readonly #all: ConditionSet;
  readonly #weak: ConditionSet;
  /** The condition bitset of each label, concatenated. */
  readonly #ofLabels: Int32Array;
  /** Like `#ofLabels`, but empty for aided steps. */
  readonly #enabledByLabels: Int32Array;
  /** The conditions enabled in the state last passed to `loadState`. */
  readonly #here: ConditionSet;
  /** Over the whole component: the conditions enabled in some node, disabled in some node, taken, and unsatisfied. */
  readonly #on: ConditionSet;
  readonly #off: ConditionSet;
  readonly #taken: ConditionSet;
  readonly #failing: ConditionSet;
  /** For each acceptance set, 1 if it contains a transition inside the component. */
  readonly #sets: Uint8Array;

  constructor(product: Product, conditions: readonly FairCondition[]) {
    const { labels } = product.graph;
    this.#product = product;
    this.#pairsFrom = conditions.length;
    this.#conditions = [...conditions, ...product.pairs.map(() => ({ name: "", strength: "strong" }) as const)];
    const words = Math.ceil(this.#conditions.length / 32);
    const none = () => new Int32Array(words);
    [this.#all, this.#weak, this.#here] = [none(), none(), none()];
    [this.#on, this.#off, this.#taken, this.#failing] = [none(), none(), none(), none()];
    this.#sets = new Uint8Array(product.setCount);
    for (const [at, { strength }] of this.#conditions.entries()) {
      add(this.#all, at);
      if (strength === "weak") add(this.#weak, at);
    }
    this.#ofLabels = new Int32Array(words * labels.length);
    for (const [label, { fair }] of labels.entries())
      for (const at of fair) add(this.#ofLabels, 32 * words * label + at);
    this.#enabledByLabels = this.#ofLabels.map((bits, at) => (labels[Math.floor(at / words)]!.isAided ? 0 : bits));
  }

  /** Evaluates a component. `inside` must contain exactly `members`. */
  evaluate(members: Uint32Array, inside: BitSet): Acceptance {
    const { product } = this;
    const threads = product.graph.orbits && new Threads(product, members, inside, this.#conditions.length);
    this.#reset();
    let moves = 0;
    for (let at = 0; at < members.length; at++) {
      const node = members[at] as number;
      const threadOf = threads?.at(node);
      moves += this.#recordEdges(node, inside, threadOf);
      this.#recordEnabled(Math.floor(node / product.width), threadOf);
    }
    return moves === 0 || this.#sets.includes(0) ? rejected : this.#acceptanceOf(members, threads);
  }

  #reset(): void {
    for (let set = 0; set < this.#sets.length; set++) this.#sets[set] = 0;
    for (let word = 0; word < this.#all.length; word++) this.#taken[word] = this.#on[word] = this.#off[word] = 0;
  }

  /** Records what the node's edges inside the component satisfy, and returns the number of such edges. */
  #recordEdges(node: number, inside: BitSet, threadOf: Uint32Array | undefined): number {
    const { product } = this;
    const { graph, width, eventsOf } = product;
    const words = this.#all.length;
    const state = Math.floor(node / width);
    const automatonState = node - state * width;
    const valuation = graph.valuation[state] as number;
    const stutterMoves = product.moves(automatonState, valuation, 0);
    let count = this.#recordTransitions(stutterMoves, state, inside, valuation, 0);
    const end = graph.offsets[state + 1] as number;
    for (let step = graph.offsets[state] as number; step < end; step++) {
      const label = graph.label(step);
      const events = eventsOf[label] as number;
      const moves = events === 0 ? stutterMoves : product.moves(automatonState, valuation, events);
      const staying = this.#recordTransitions(moves, graph.target(step), inside, valuation, events);
      count += staying;
      if (staying > 0 && graph.changes(state, step))
        for (let word = 0; word < words; word++)
          addAll(this.#taken, word, this.#ofLabels[label * words + word] as number, threadOf);
    }
    return count;
  }

  #recordTransitions(
    moves: readonly Transition[],
    state: number,
    inside: BitSet,
    valuation: number,
    events: number,
  ): number {
    let count = 0;
    for (const { target, sets } of moves) {
      if (!inside.has(state * this.#product.width + target)) continue;
      count += 1;
      for (const set of sets) this.#sets[set] = 1;
      for (const at of this.again(valuation, events)) add(this.#taken, at);
    }
    return count;
  }

  #recordEnabled(state: number, threadOf: Uint32Array | undefined): void {
    this.loadState(state);
    for (let word = 0; word < this.#all.length; word++) {
      const here = this.#here[word] as number;
      addAll(this.#on, word, here, threadOf);
      addAll(this.#off, word, (this.#all[word] as number) & ~here, threadOf);
    }
  }

  #acceptanceOf(members: Uint32Array, threads: Threads | undefined): Acceptance {
    const here = this.#here;
    const on = this.#on;
    const off = this.#off;
    const failing = this.#failing;
    for (let word = 0; word < failing.length; word++) {
      const excused = (this.#weak[word] as number) & (off[word] as number);
      failing[word] = (on[word] as number) & ~(this.#taken[word] as number) & ~excused;
    }
    if (!intersects(failing, this.#all)) return { kind: "accepted" };
    // A failing condition that is enabled in every node, as a failing weak condition always is, would remove all nodes.
    for (let word = 0; word < failing.length; word++)
      if (((failing[word] as number) & ~(off[word] as number)) !== 0) return rejected;
    const left = members.filter((node) => {
      this.loadState(Math.floor(node / this.#product.width));
      return threads
        ? !threads.at(node).some((thread, at) => has(here, at) && has(failing, thread))
        : !intersects(here, failing);
    });
    return left.length === 0 ? rejected : { kind: "smaller", left };
  }

  /** Computes the conditions enabled in a state, for `isEnabled`. */
  loadState(state: number): void {
    const { graph } = this.product;
    const words = this.#all.length;
    const end = graph.offsets[state + 1] as number;
    for (let word = 0; word < words; word++) {
      let enabled = 0;
      for (let step = graph.offsets[state] as number; step < end; step++)
        if (graph.changes(state, step)) enabled |= this.#enabledByLabels[graph.label(step) * words + word] as number;
      this.#here[word] = enabled;
    }
    for (const pair of this.#product.ended(graph.valuation[state] as number)) add(this.#here, this.#pairsFrom + pair);
  }

  /**
   * Returns the conditions for the Streett pairs that this valuation and these events satisfy. Stuttering steps count
   * too.
   */
  again(valuation: number, events: number): readonly number[] {
    const found = this.#product.again(valuation, events);
    return found.length === 0 ? found : found.map((pair) => this.#pairsFrom + pair);
  }

  /** Whether the condition has an enabled non-stuttering step in the state last passed to `loadState`. */
  isEnabled(condition: number): boolean {
    return has(this.#here, condition);
  }

  get product(): Product {
    return this.#product;
  }

  get conditions(): readonly FairCondition[] {
    return this.#conditions;
  }
}
