/**
 * Searches for a finite prefix that decides a formula: the formula is true however the behaviour continues. Where a
 * bound cuts off steps, the graph may contain no lasso that shows this, but every prefix extends to a fair behaviour of
 * the unbounded model.
 *
 * Proof sketch: there are finitely many fairness conditions, and each refers to steps of the model. From any state,
 * take a step of the enabled condition that has waited longest; if there is none, take any step or stutter. The
 * resulting behaviour is both weakly and strongly fair.
 */

import type { Product } from "./automata/product.ts";
import { type Formula, normalForm } from "./formulas/formula.ts";
import { Bits } from "./graph/bits.ts";
import type { GraphStep, StateGraph } from "./graph/graph.ts";
import type { Pause } from "./graph/pause.ts";
import { type Prospect, prospectOf } from "./prospects.ts";

export interface Beginning {
  readonly initial: number;
  readonly steps: readonly GraphStep[];
}

/** Finds a shortest prefix after which the formula is true (false, if `negated`) in every continuation. */
export async function findBeginning(
  graph: StateGraph,
  formula: Formula,
  negated: boolean,
  stop: Pause,
): Promise<Beginning | "none" | "large" | "stopped"> {
  const contrary = await prospectOf(graph, normalForm(formula, !negated), stop);
  if (contrary === "never") return "none";
  if (contrary === "large" || contrary === "stopped") return contrary;
  let shortest: Beginning | undefined;
  // Refuting one conjunct is enough. Search each separately to avoid the product of their automaton states.
  for (const part of contrary.kind === "and" ? contrary.parts : [contrary]) {
    const most = shortest ? shortest.steps.length - 1 : Number.POSITIVE_INFINITY;
    const found = await new Follower(graph, part).run(most, stop);
    if (found === "stopped") return found;
    if (found !== "none") shortest = found;
  }
  return shortest ?? "none";
}

/** The search nodes at one depth: graph states, each with the index of its residual formula. */
interface Level {
  readonly states: number[];
  readonly places: number[];
}

/** A residual formula: for each automaton, the set of states that a run may be in. */
type Left = readonly (readonly number[])[];

class Follower {
  readonly #graph: StateGraph;
  readonly #prospect: Prospect;
  readonly #products: readonly Product[];
  /** The distinct residuals, by index. */
  readonly #lefts: Left[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #isOver: boolean[] = [];
  readonly #next = new Map<number, number>();
  readonly #seen: Bits[] = [];

  constructor(graph: StateGraph, prospect: Prospect) {
    this.#graph = graph;
    this.#prospect = prospect;
    this.#products = productsIn(prospect);
  }

  async run(most: number, stop: Pause): Promise<Beginning | "none" | "stopped"> {
    const { initial, valuation, offsets } = this.#graph;
    const start = this.#numberOf(this.#products.map(({ automaton }) => [automaton.initial].filter((own) => own >= 0)));
    const levels: Level[] = [{ states: [], places: [] }];
    for (const state of initial) this.#enter(levels[0] as Level, state, start);
    let looked = 0;
    for (let depth = 0; depth <= most; depth++) {
      const { states, places } = levels[depth] as Level;
      if (states.length === 0) return "none";
      const next: Level = { states: [], places: [] };
      for (let at = 0; at < states.length; at++) {
        if (++looked % pauseAfter === 0 && (await stop())) return "stopped";
        const [state, place] = [states[at] as number, places[at] as number];
        const values = valuation[state] as number;
        // A behaviour may stutter here. If that decides the formula, every continuation does.
        if (this.#isOver[place] || this.#isOver[this.#after(place, values, undefined)])
          return this.#wayTo(levels.slice(0, depth), state, place);
        const end = offsets[state + 1] as number;
        for (let step = offsets[state] as number; step < end; step++) {
          const target = this.#graph.target(step);
          if (target !== 0) this.#enter(next, target, this.#after(place, values, this.#graph.label(step)));
        }
      }
      levels.push(next);
    }
    return "none";
  }

  #enter({ states, places }: Level, state: number, place: number): void {
    let seen = this.#seen[place];
    if (!seen) {
      seen = new Bits(this.#graph.size + 1);
      this.#seen[place] = seen;
    }
    if (!seen.enter(state)) return;
    states.push(state);
    places.push(place);
  }

  /** Returns the residual after a state with valuation `values` and a step with `label` (undefined for stuttering). */
  #after(place: number, values: number, label: number | undefined): number {
    const { labels, valuations } = this.#graph;
    const key = (place * valuations.length + values) * (labels.length + 1) + (label === undefined ? 0 : label + 1);
    let after = this.#next.get(key);
    if (after === undefined) {
      const left = this.#lefts[place] as Left;
      after = this.#numberOf(
        this.#products.map((product, at) => {
          const events = label === undefined ? 0 : (product.eventsOf[label] as number);
          const targets = (left[at] ?? []).flatMap((own) => product.moves(own, values, events));
          return [...new Set(targets.map(({ target }) => target))].sort((a, b) => a - b);
        }),
      );
      this.#next.set(key, after);
    }
    return after;
  }

  #numberOf(left: Left): number {
    const name = left.join("|");
    let number = this.#numbers.get(name);
    if (number === undefined) {
      number = this.#lefts.push(left) - 1;
      this.#numbers.set(name, number);
      this.#isOver.push(isOver(this.#prospect, [...left]));
    }
    return number;
  }

  /** Reconstructs the prefix backwards, by finding a predecessor in each earlier level. */
  #wayTo(levels: readonly Level[], state: number, place: number): Beginning {
    const steps: GraphStep[] = [];
    for (const { states, places } of [...levels].reverse()) {
      const at = states.findIndex((from, position) => {
        const step = this.#stepBetween(from, places[position] as number, state, place);
        if (step) steps.unshift(step);
        return step !== undefined;
      });
      [state, place] = [states[at] as number, places[at] as number];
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

const productsIn = (prospect: Prospect): readonly Product[] =>
  prospect.kind === "automaton" ? [prospect.product] : prospect.parts.flatMap(productsIn);

/** Whether no run can satisfy the formula any more. Consumes one entry of `residual` per automaton, in order. */
function isOver(prospect: Prospect, left: (readonly number[])[]): boolean {
  if (prospect.kind === "automaton") return left.shift()?.length === 0;
  const parts = prospect.parts.map((part) => isOver(part, left));
  return prospect.kind === "and" ? parts.includes(true) : !parts.includes(false);
}
