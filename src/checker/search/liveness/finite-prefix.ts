/**
 * Searches for a finite prefix that decides a formula: the formula is true however the behaviour continues. Where a
 * bound cuts off steps, the graph may contain no lasso that shows this, but every prefix extends to a fair behaviour of
 * the unbounded model.
 *
 * Proof sketch: there are finitely many fairness conditions, and each refers to steps of the model. From any state,
 * take a step of the enabled condition that has waited longest; if there is none, take any step or stutter. The
 * resulting behaviour is both weakly and strongly fair.
 *
 * Predicates are treated as independent: the search does not know that `x = 1` excludes `x = 2`. So it can miss a
 * prefix, but never reports a false one.
 */

import type { Supervisor } from "../../../base/support/index.ts";
import type { Product } from "./automata/product.ts";
import { type Formula, normalForm } from "./formulas/formula.ts";
import { BitSet } from "./graph/bit-set.ts";
import type { GraphStep, StateGraph } from "./graph/graph.ts";
import { type Monitor, monitorOf } from "./monitors.ts";

export interface FinitePrefix {
  readonly initial: number;
  readonly steps: readonly GraphStep[];
}

/** Finds a shortest prefix after which the formula is true (false, if `negated`) in every continuation. */
export async function findDecidingPrefix(
  graph: StateGraph,
  formula: Formula,
  negated: boolean,
  watch: Supervisor,
): Promise<FinitePrefix | "none" | "large" | "stopped"> {
  const opposite = await monitorOf(graph, normalForm(formula, !negated), watch);
  if (opposite === "never") return "none";
  if (opposite === "large" || opposite === "stopped") return opposite;
  let shortest: FinitePrefix | undefined;
  // Refuting one conjunct is enough. Search each separately to avoid the product of their automaton states.
  for (const part of opposite.kind === "and" ? opposite.parts : [opposite]) {
    const maxLength = shortest ? shortest.steps.length - 1 : Number.POSITIVE_INFINITY;
    const found = await new PrefixSearch(graph, part).run(maxLength, watch);
    if (found === "stopped") return found;
    if (found !== "none") shortest = found;
  }
  return shortest ?? "none";
}

/** The search nodes at one depth: graph states, each with the index of its residual formula. */
interface Level {
  readonly states: number[];
  readonly residualIds: number[];
}

/** A residual formula: for each automaton, the set of states that a run may be in. */
type Residual = readonly (readonly number[])[];

class PrefixSearch {
  readonly #graph: StateGraph;
  readonly #monitor: Monitor;
  readonly #products: readonly Product[];
  /** The distinct residuals, by index. */
  readonly #residuals: Residual[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #isRefuted: boolean[] = [];
  readonly #next = new Map<number, number>();
  readonly #seen: BitSet[] = [];

  constructor(graph: StateGraph, monitor: Monitor) {
    this.#graph = graph;
    this.#monitor = monitor;
    this.#products = productsIn(monitor);
  }

  async run(maxLength: number, watch: Supervisor): Promise<FinitePrefix | "none" | "stopped"> {
    const { initial, valuation, offsets } = this.#graph;
    const start = this.#numberOf(this.#products.map(({ automaton }) => [automaton.initial].filter((own) => own >= 0)));
    const levels: Level[] = [{ states: [], residualIds: [] }];
    for (const state of initial) this.#enter(levels[0] as Level, state, start);
    let visited = 0;
    for (let depth = 0; depth <= maxLength; depth++) {
      const { states, residualIds } = levels[depth] as Level;
      if (states.length === 0) return "none";
      const next: Level = { states: [], residualIds: [] };
      for (let at = 0; at < states.length; at++) {
        if (++visited % pauseAfter === 0 && (await watch.pause())) return "stopped";
        const [state, residualId] = [states[at] as number, residualIds[at] as number];
        const values = valuation[state] as number;
        // A behaviour may stutter here. If that decides the formula, every continuation does.
        if (this.#isRefuted[residualId] || this.#isRefuted[this.#after(residualId, values, undefined)])
          return this.#prefixTo(levels.slice(0, depth), state, residualId);
        const end = offsets[state + 1] as number;
        for (let step = offsets[state] as number; step < end; step++) {
          const target = this.#graph.target(step);
          if (target !== 0) this.#enter(next, target, this.#after(residualId, values, this.#graph.label(step)));
        }
      }
      levels.push(next);
    }
    return "none";
  }

  #enter({ states, residualIds }: Level, state: number, residualId: number): void {
    let seen = this.#seen[residualId];
    if (!seen) {
      seen = new BitSet(this.#graph.size + 1);
      this.#seen[residualId] = seen;
    }
    if (!seen.addIfAbsent(state)) return;
    states.push(state);
    residualIds.push(residualId);
  }

  /** Returns the residual after a state with valuation `values` and a step with `label` (undefined for stuttering). */
  #after(residualId: number, values: number, label: number | undefined): number {
    const { labels, valuations } = this.#graph;
    const key = (residualId * valuations.length + values) * (labels.length + 1) + (label === undefined ? 0 : label + 1);
    let after = this.#next.get(key);
    if (after === undefined) {
      const residual = this.#residuals[residualId] as Residual;
      after = this.#numberOf(
        this.#products.map((product, at) => {
          const events = label === undefined ? 0 : (product.eventsOf[label] as number);
          const targets = (residual[at] ?? []).flatMap((own) => product.moves(own, values, events));
          return [...new Set(targets.map(({ target }) => target))].sort((a, b) => a - b);
        }),
      );
      this.#next.set(key, after);
    }
    return after;
  }

  #numberOf(residual: Residual): number {
    const name = residual.join("|");
    let number = this.#numbers.get(name);
    if (number === undefined) {
      number = this.#residuals.push(residual) - 1;
      this.#numbers.set(name, number);
      this.#isRefuted.push(isRefuted(this.#monitor, [...residual]));
    }
    return number;
  }

  /** Reconstructs the prefix backwards, by finding a predecessor in each earlier level. */
  #prefixTo(levels: readonly Level[], state: number, residualId: number): FinitePrefix {
    const steps: GraphStep[] = [];
    for (const { states, residualIds } of [...levels].reverse()) {
      const at = states.findIndex((from, position) => {
        const step = this.#stepBetween(from, residualIds[position] as number, state, residualId);
        if (step) steps.unshift(step);
        return step !== undefined;
      });
      [state, residualId] = [states[at] as number, residualIds[at] as number];
    }
    return { initial: state, steps };
  }

  #stepBetween(from: number, before: number, to: number, after: number): GraphStep | undefined {
    const { offsets, valuation } = this.#graph;
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      if (this.#graph.target(step) !== to) continue;
      const label = this.#graph.label(step);
      if (this.#after(before, valuation[from] as number, label) === after) return this.#graph.stepAt(step);
    }
    return undefined;
  }
}

const pauseAfter = 1 << 16;

const productsIn = (monitor: Monitor): readonly Product[] =>
  monitor.kind === "automaton" ? [monitor.product] : monitor.parts.flatMap(productsIn);

/** Whether no run can satisfy the formula any more. Consumes one entry of `residual` per automaton, in order. */
function isRefuted(monitor: Monitor, residual: (readonly number[])[]): boolean {
  if (monitor.kind === "automaton") return residual.shift()?.length === 0;
  const parts = monitor.parts.map((part) => isRefuted(part, residual));
  return monitor.kind === "and" ? parts.includes(true) : !parts.includes(false);
}
