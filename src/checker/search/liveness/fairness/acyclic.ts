/**
 * Finds the states from which no cycle can be reached, apart from stuttering. In a model whose counters and faults are
 * bounded, that is often all of them. A depth-first search for them needs two bits per state, which stay in the CPU's
 * caches, so it is several times faster than finding strongly connected components.
 */

import type { Supervisor } from "../../../../base/support/index.ts";
import { BitSet } from "../graph/bit-set.ts";
import { outside, type StateGraph } from "../graph/graph.ts";

const sliceSize = 1 << 20;

/** Returns undefined if stopped. */
export async function acyclicStates(graph: StateGraph, watch: Supervisor): Promise<BitSet | undefined> {
  const search = new AcyclicSearch(graph);
  while (!search.advance(sliceSize)) if (await watch.pause()) return undefined;
  return search.acyclic;
}

class AcyclicSearch {
  /** Includes `outside`, which has no steps. */
  readonly acyclic: BitSet;
  readonly #graph: StateGraph;
  /** An entered state that is not acyclic is on the path or can reach a cycle. */
  readonly #entered: BitSet;
  /** The states above the current one, each followed by the step at which it continues. */
  readonly #path: number[] = [];
  /** Most steps lead to higher numbers, so starting from the end keeps paths short and reads memory sequentially. */
  #root: number;

  constructor(graph: StateGraph) {
    this.#graph = graph;
    this.#root = graph.size;
    this.#entered = new BitSet(graph.size + 1);
    this.acyclic = new BitSet(graph.size + 1);
    this.acyclic.add(outside);
  }

  /** Scans the steps of at most `budget` states. Returns whether the search has finished. */
  advance(budget: number): boolean {
    const { offsets } = this.#graph;
    const [entered, path] = [this.#entered, this.#path];
    for (let left = budget; left > 0; left--) {
      if (path.length > 0) {
        const step = path.pop() as number;
        this.#scan(path.pop() as number, step);
      } else if (this.#root === outside) return true;
      else {
        const root = this.#root--;
        if (entered.addIfAbsent(root)) this.#scan(root, offsets[root] as number);
      }
    }
    return false;
  }

  /** Scans a state's steps from `first` on, until one leads to a state that is not known to be acyclic. */
  #scan(state: number, first: number): void {
    const graph = this.#graph;
    const { offsets, steps, shift } = graph;
    const { acyclic } = this;
    for (let step = first, end = offsets[state + 1] as number; step < end; step++) {
      const target = (steps[step] as number) >>> shift;
      if (acyclic.has(target) || (target === state && !graph.changes(state, step))) continue;
      if (this.#entered.addIfAbsent(target)) this.#path.push(state, step + 1, target, offsets[target] as number);
      // Every state on the path can reach the same cycle.
      else this.#path.length = 0;
      return;
    }
    acyclic.add(state);
  }
}
