/**
 * The fair core: the states in which some fair behaviour can stay forever, regardless of any formula. In a model with
 * bounded time, for example, most states are transient and need not be searched. One traversal computes the core for
 * all cases of all formulas. A case with no accepting cycle in the core, reachable or not, has no behaviour.
 */

import type { Supervisor } from "../../../../base/support/index.ts";
import { type Product, productOf } from "../automata/product.ts";
import { trueFormula } from "../formulas/formula.ts";
import type { BitSet } from "../graph/bit-set.ts";
import { enablingLabels, type StateGraph } from "../graph/graph.ts";
import { stepsFrom } from "../graph/steps-from.ts";
import { acyclicStates } from "./acyclic.ts";
import type { FairCondition } from "./fairness-checker.ts";
import { findRegionWithin, isEmptyWithin } from "./region.ts";

/**
 * The core is used only if it is at most this fraction of the graph. Otherwise traversing it twice may cost more than
 * it saves.
 */
const maxCoreFraction = 1 / 4;

export class FairCore {
  readonly #graph: StateGraph;
  readonly #conditions: readonly FairCondition[];
  /** "large" if the core is too large to be useful. */
  #states: BitSet | "large" | undefined;

  constructor(graph: StateGraph, conditions: readonly FairCondition[]) {
    this.#graph = graph;
    this.#conditions = conditions;
  }

  /** Returns the states of the core, or undefined if it is too large or the search was stopped. */
  async states(watch: Supervisor): Promise<BitSet | undefined> {
    this.#states ??= await this.#find(watch);
    return this.#states === "large" ? undefined : this.#states;
  }

  /** Returns `graph` restricted to the steps that start in the core. */
  async stepsOf(graph: StateGraph, watch: Supervisor): Promise<StateGraph | undefined> {
    const states = await this.states(watch);
    return states && stepsFrom(states, graph);
  }

  /** Returns whether the core proves that the product has no fair accepting behaviour, or undefined if stopped. */
  async excludes(product: Product, watch: Supervisor): Promise<boolean | undefined> {
    const states = await this.states(watch);
    return states !== undefined && isEmptyWithin(states, product, this.#conditions, watch);
  }

  async #find(watch: Supervisor): Promise<BitSet | "large" | undefined> {
    const graph = this.#graph;
    const acyclic = await acyclicStates(graph, watch);
    const core = acyclic && (await this.#amongCyclic(acyclic.complement(graph.size + 1), watch));
    if (!acyclic || !core || core === "large") return core;
    addRestingStates(graph, acyclic, core);
    return core.size > graph.size * maxCoreFraction ? "large" : core;
  }

  /** Returns the part of the core among the states that can reach a cycle. */
  async #amongCyclic(states: BitSet, watch: Supervisor): Promise<BitSet | "large" | undefined> {
    if (states.size === 0) return states;
    const product = await productOf(this.#graph, { rest: trueFormula, recurring: [], pairs: [] }, watch);
    if (!product || product === "large") return product;
    return (await findRegionWithin(states, product, this.#conditions, watch))?.good;
  }
}

/** A behaviour can stay in an acyclic state only by stuttering, which is fair if no fair step leaves the state. */
function addRestingStates(graph: StateGraph, acyclic: BitSet, core: BitSet): void {
  const { offsets, size } = graph;
  const isFair = enablingLabels(graph.labels);
  states: for (let state = 1; state <= size; state++) {
    if (!acyclic.has(state)) continue;
    for (let step = offsets[state] as number, end = offsets[state + 1] as number; step < end; step++) {
      const target = graph.target(step);
      if (target !== state && isFair[graph.label(step)] === 1) continue states;
    }
    core.add(state);
  }
}
