/**
 * States on which some fair behaviour could stay for ever, whatever a formula says: where time runs out, most states are
 * passed once, and no case of a formula needs to be looked for there. Found in one walk, for all cases of all formulas;
 * a case that has nothing on these states, reached or not, has no behaviour. Fairness is taken loosely here, so that what
 * bounds hold up is not lost.
 */

import { type Product, productOf } from "../automata/product.ts";
import { yes } from "../formulas/formula.ts";
import type { Bits } from "../graph/bits.ts";
import type { StateGraph } from "../graph/graph.ts";
import type { Pause } from "../graph/pause.ts";
import { stepsFrom } from "../graph/within.ts";
import type { FairCondition } from "./fair.ts";
import { findRegion, isEmptyWithin } from "./region.ts";

/** Walking through so much of the graph twice costs less than it may save. */
const mostOfAll = 1 / 4;

export class FairCore {
  readonly #graph: StateGraph;
  readonly #conditions: readonly FairCondition[];
  /** "large": not worth being looked at. */
  #states: Bits | "large" | undefined;

  constructor(graph: StateGraph, conditions: readonly FairCondition[]) {
    this.#graph = graph;
    this.#conditions = conditions;
  }

  /** Undefined where they are not worth being looked at, or the caller wanted it to stop. */
  async states(stop: Pause): Promise<Bits | undefined> {
    this.#states ??= await this.#find(stop);
    return this.#states === "large" ? undefined : this.#states;
  }

  /** The graph with the steps from these states only. */
  async stepsOf(graph: StateGraph, stop: Pause): Promise<StateGraph | undefined> {
    const states = await this.states(stop);
    return states && stepsFrom(states, graph);
  }

  /** Whether it shows that a product has no fair, accepted behaviour. Undefined when the caller wanted it to stop. */
  async excludes(product: Product, stop: Pause): Promise<boolean | undefined> {
    const states = await this.states(stop);
    return states !== undefined && isEmptyWithin(states, product, this.#conditions, stop);
  }

  async #find(stop: Pause): Promise<Bits | "large" | undefined> {
    const anything = await productOf(this.#graph, { rest: yes, recurring: [], pairs: [] }, stop);
    if (!anything || anything === "large") return anything;
    const region = await findRegion(anything, this.#conditions, stop, "loosely");
    if (!region) return undefined;
    let count = 0;
    region.good.each(() => {
      count += 1;
    });
    return count > this.#graph.size * mostOfAll ? "large" : region.good;
  }
}
