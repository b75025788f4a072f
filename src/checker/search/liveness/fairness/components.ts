/**
 * Finds the strongly connected components of part of a product, on the fly. It uses Pearce's algorithm ("A
 * space-efficient algorithm for finding strongly connected components", 2016), which stores one number per node, with
 * an explicit stack because graphs are far deeper than the call stack. It runs in slices so that the caller can pause.
 */

import type { Product } from "../automata/product.ts";
import type { BitSet } from "../graph/bit-set.ts";

export interface Traversal {
  readonly product: Product;
  /** For each automaton state, 1 if the traversal includes it. */
  readonly region: Uint8Array;
  /** Further restricts the traversal to these nodes (default: all). */
  readonly allowed?: BitSet;
  /** Called for each node that is reached but is outside the region. */
  readonly leave?: (node: number) => void;
  /**
   * Called for each component, in reverse topological order. A single-node component need not have a self-loop, and its
   * array is reused for the next one.
   */
  readonly found: (members: Uint32Array) => void;
}

export class ComponentFinder {
  readonly #traversal: Traversal;
  /** The automaton states in the region, and the position of each automaton state in that list (−1 if absent). */
  readonly #inside: readonly number[];
  readonly #position: Int32Array;
  /**
   * Pearce's index, by slot (`state × inside.length + position`). 0 means unvisited, a small value means on the stack,
   * and `#component` means finished.
   */
  readonly #index: Uint32Array;
  readonly #targets: (readonly number[] | undefined)[] = [];
  #next = 1;
  /** The index of every finished node. It is larger than any index on the stack. */
  readonly #component: number;
  // The stack frames, as parallel arrays: the slot, the next step (0 is stuttering), the next transition for that step,
  // and whether the node may still be a root.
  #slots = new Uint32Array(1024);
  #cursors = new Uint32Array(1024);
  #moves = new Uint16Array(1024);
  #roots = new Uint8Array(1024);
  #depth = 0;
  // Visited slots whose component is not yet complete.
  #open = new Uint32Array(1024);
  #openCount = 0;
  /** A reusable array for single-node components, which are the common case. */
  readonly #single = new Uint32Array(1);

  constructor(traversal: Traversal) {
    this.#traversal = traversal;
    this.#inside = [...traversal.region.keys()].filter((automatonState) => traversal.region[automatonState] === 1);
    this.#position = Int32Array.from(traversal.region, (_isIn, automatonState) => this.#inside.indexOf(automatonState));
    this.#index = new Uint32Array((traversal.product.graph.size + 1) * this.#inside.length);
    this.#component = this.#index.length + 1;
  }

  /** Starts a traversal at `node` unless it was already visited. Returns whether `advance` has work to do. */
  start(node: number): boolean {
    const slot = this.#slotOf(node);
    if (this.#index[slot] !== 0) return false;
    if (this.#traversal.product.width > 1 || this.#hasUnvisitedSuccessor(node)) {
      this.#push(slot);
      return true;
    }
    this.#index[slot] = this.#component;
    this.#single[0] = node;
    this.#traversal.found(this.#single);
    return false;
  }

  /**
   * For a one-state automaton: whether a step leads to another, unvisited state. If none does, the state is a component
   * on its own.
   */
  #hasUnvisitedSuccessor(state: number): boolean {
    const { offsets, steps, shift } = this.#traversal.product.graph;
    const index = this.#index;
    let unseen = 0;
    for (let step = offsets[state] as number, end = offsets[state + 1] as number; step < end; step++) {
      const target = (steps[step] as number) >>> shift;
      unseen |= +(index[target] === 0) & +(target !== state) & +(target !== 0);
    }
    return unseen !== 0;
  }

  /** Marks nodes as unvisited, so that they can be traversed again under different restrictions. */
  forget(members: Uint32Array): void {
    for (const node of members) this.#index[this.#slotOf(node)] = 0;
  }

  /** Processes at most `budget` frames. Returns whether the traversal has finished. */
  advance(budget: number): boolean {
    const { product, allowed, leave } = this.#traversal;
    const { graph, width, eventsOf, eventCount } = product;
    const [inside, position] = [this.#inside, this.#position];
    const count = inside.length;
    const [only = 0] = inside;
    const { offsets, steps, shift, valuation, wide } = graph;
    const mask = shift === 0 ? 0 : 2 ** shift - 1;
    const index = this.#index;
    let left = budget;
    while (this.#depth > 0) {
      if (left-- <= 0) return false;
      const top = this.#depth - 1;
      const slot = this.#slots[top] as number;
      const state = count === 1 ? slot : Math.floor(slot / count);
      const automatonState = count === 1 ? only : (inside[slot - state * count] as number);
      const values = valuation[state] as number;
      const first = offsets[state] as number;
      const stepCount = (offsets[state + 1] as number) - first;
      let cursor = this.#cursors[top] as number;
      let move = this.#moves[top] as number;
      let low = index[slot] as number;
      let child = 0;
      let targets = this.#targetsOf(automatonState, values, 0);
      let isRoot = this.#roots[top] as number;
      if (eventCount === 1 && targets.length === 0) cursor = stepCount + 1;
      walking: for (; cursor <= stepCount; cursor++) {
        let target = state;
        if (cursor > 0) {
          const step = steps[first + cursor - 1] as number;
          target = step >>> shift;
          if (target === 0) continue;
          if (eventCount > 1) {
            const label = wide ? (wide[first + cursor - 1] as number) : step & mask;
            targets = this.#targetsOf(automatonState, values, eventsOf[label] as number);
          }
        } else if (eventCount > 1) targets = this.#targetsOf(automatonState, values, 0);
        for (; move < targets.length; move++) {
          const to = targets[move] as number;
          const among = position[to] as number;
          if (among < 0) {
            leave?.(target * width + to);
            continue;
          }
          const next = target * count + among;
          const seen = index[next] as number;
          if (seen === 0) {
            if (allowed && !allowed.has(target * width + to)) continue;
            child = next;
            move += 1;
            break walking;
          }
          if (seen < low) {
            low = seen;
            isRoot = 0;
          }
        }
        move = 0;
      }
      index[slot] = low;
      this.#roots[top] = isRoot;
      if (child !== 0) {
        this.#cursors[top] = cursor;
        this.#moves[top] = move;
        this.#push(child);
        continue;
      }
      this.#depth = top;
      if (isRoot === 1) this.#close(slot);
      else {
        if (this.#openCount === this.#open.length) this.#open = grown(this.#open);
        this.#open[this.#openCount++] = slot;
      }
      if (top > 0) {
        const parent = this.#slots[top - 1] as number;
        const after = index[slot] as number;
        if (after < (index[parent] as number)) {
          index[parent] = after;
          this.#roots[top - 1] = 0;
        }
      }
    }
    return true;
  }

  #targetsOf(state: number, valuation: number, events: number): readonly number[] {
    const { product } = this.#traversal;
    const at = (valuation * product.eventCount + events) * product.width + state;
    let targets = this.#targets[at];
    if (!targets) {
      targets = [...new Set(product.moves(state, valuation, events).map(({ target }) => target))];
      this.#targets[at] = targets;
    }
    return targets;
  }

  #slotOf(node: number): number {
    const { width } = this.#traversal.product;
    const state = Math.floor(node / width);
    return state * this.#inside.length + (this.#position[node - state * width] as number);
  }

  #nodeOf(slot: number): number {
    const count = this.#inside.length;
    const state = Math.floor(slot / count);
    return state * this.#traversal.product.width + (this.#inside[slot - state * count] as number);
  }

  #push(slot: number): void {
    const at = this.#depth;
    if (at === this.#slots.length) {
      this.#slots = grown(this.#slots);
      this.#cursors = grown(this.#cursors);
      const [moves, roots] = [this.#moves, this.#roots];
      this.#moves = new Uint16Array(2 * at);
      this.#moves.set(moves);
      this.#roots = new Uint8Array(2 * at);
      this.#roots.set(roots);
    }
    this.#index[slot] = this.#next++;
    this.#slots[at] = slot;
    this.#cursors[at] = 0;
    this.#moves[at] = 0;
    this.#roots[at] = 1;
    this.#depth = at + 1;
  }

  /** Completes the component of `root`, which consists of it and the nodes left open since it was entered. */
  #close(root: number): void {
    const index = this.#index;
    const automatonState = index[root] as number;
    let start = this.#openCount;
    while (start > 0 && (index[this.#open[start - 1] as number] as number) >= automatonState) start -= 1;
    const count = this.#openCount - start + 1;
    const members = count === 1 ? this.#single : new Uint32Array(count);
    for (let at = 0; at < count; at++) {
      const slot = at === count - 1 ? root : (this.#open[start + at] as number);
      index[slot] = this.#component;
      members[at] = this.#nodeOf(slot);
    }
    this.#next -= members.length;
    this.#openCount = start;
    this.#traversal.found(members);
  }
}

export function grown(array: Uint32Array<ArrayBuffer>): Uint32Array<ArrayBuffer> {
  const larger = new Uint32Array(2 * array.length);
  larger.set(array);
  return larger;
}
