/**
 * Tracks fairness conditions through a component of a symmetry-reduced graph. Each step may rename members, so "n1
 * moves" in one node is "n2 moves" in the next.
 *
 * A spanning tree from the first node gives every condition in every node a canonical name: its name in the first node.
 * A non-tree step may map a condition to one with a different canonical name. A behaviour can then exchange the two as
 * often as it likes, so they belong to one *thread*. If something holds for one condition somewhere in the component, a
 * behaviour can make it hold for every condition of that thread.
 *
 * This is exact (Emerson and Sistla, "Utilizing symmetry when model-checking under fairness assumptions", 1997).
 * Undoing the permutations along a path gives a behaviour, and every behaviour arises in that way. Permutations have
 * finite order, so each pair of a node and a condition in a thread can reach every other. If each thread is satisfied
 * somewhere, a behaviour in the component can satisfy all conditions in turn, and if one is satisfied nowhere, its
 * conditions never are. So the Emerson–Lei test is applied to threads instead of conditions. A step within one orbit
 * changes the state if and only if it permutes members.
 */
import type { Product } from "../automata/product.ts";
import type { BitSet } from "../graph/bit-set.ts";

export class Threads {
  readonly #nodes: Uint32Array;
  readonly #count: number;
  /** The canonical name of each condition, by node and condition. */
  readonly #names: Uint32Array;
  /** A union-find forest of the threads. */
  readonly #parents: Uint32Array;

  /**
   * `inside` must contain exactly `members`. Of the `count` conditions, those that the graph does not have are never
   * renamed.
   */
  constructor(product: Product, members: Uint32Array, inside: BitSet, count: number) {
    const { graph, width } = product;
    this.#nodes = members.toSorted();
    this.#count = count;
    this.#parents = Uint32Array.from(Array(count).keys());
    const names = new Uint32Array(members.length * count);
    this.#names = names;
    names.set(this.#parents);
    const isReached = new Uint8Array(members.length).fill(1, 0, 1);
    const waiting = [0];
    const follow = (from: number, node: number, step?: number): void => {
      if (!inside.has(node)) return;
      const to = this.#positionOf(node);
      const images = step === undefined ? undefined : graph.conditionsAfter(step);
      for (let at = 0; at < count; at++) {
        const [name, slot] = [names[from * count + at] as number, to * count + (images?.[at] ?? at)];
        if (isReached[to] === 0) names[slot] = name;
        else if (names[slot] !== name) this.#parents[this.#threadOf(name)] = this.#threadOf(names[slot] as number);
      }
      if (isReached[to] === 0) waiting.push(to);
      isReached[to] = 1;
    };
    for (let from = waiting.pop(); from !== undefined; from = waiting.pop()) {
      const node = this.#nodes[from] as number;
      const [state, automatonState] = [Math.floor(node / width), node % width];
      const valuation = graph.valuation[state] as number;
      for (const { target } of product.moves(automatonState, valuation, 0)) follow(from, state * width + target);
      for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++)
        for (const { target } of product.moves(
          automatonState,
          valuation,
          product.eventsOf[graph.label(step)] as number,
        ))
          follow(from, graph.target(step) * width + target, step);
    }
    for (let at = 0; at < names.length; at++) names[at] = this.#threadOf(names[at] as number);
  }

  /** Returns the thread of each condition in a node. A thread is identified by one of its conditions. */
  at(node: number): Uint32Array {
    const start = this.#positionOf(node) * this.#count;
    return this.#names.subarray(start, start + this.#count);
  }

  #threadOf(name: number): number {
    let thread = name;
    while (this.#parents[thread] !== thread) thread = this.#parents[thread] as number;
    this.#parents[name] = thread;
    return thread;
  }

  #positionOf(node: number): number {
    let [low, high] = [0, this.#nodes.length - 1];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#nodes[middle] as number) < node) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
