/**
 * Evaluates `canReach` goals by backward reachability. For each goal, two atoms are added to every state, so the LTL
 * checker needs no special support: the goal *can* be reached, and it *might* be reached (which includes paths to a
 * step that a bound cut off).
 */

import { outside, StateGraph } from "../graph/graph.ts";
import { isTrue } from "./ever-true.ts";
import type { Formula } from "./formula.ts";

/** A formula that may contain `canReach`. A goal itself must be a state formula. */
export type ReachFormula =
  | Exclude<Formula, { readonly kind: "not" | "always" | "eventually" | "and" | "or" | "until" }>
  | { readonly kind: "canReach"; readonly goal: number }
  | { readonly kind: "not" | "always" | "eventually"; readonly operand: ReachFormula }
  | { readonly kind: "and" | "or"; readonly operands: readonly ReachFormula[] }
  | { readonly kind: "until"; readonly left: ReachFormula; readonly right: ReachFormula };

export class Reachability {
  /** The graph, extended with the two atoms of each goal. */
  readonly graph: StateGraph;
  readonly #atomCount: number;

  /**
   * A goal may refer to earlier goals. `atomCount` is the number of atoms in `graph`. A path to a goal takes no step of
   * the event `except`.
   */
  constructor(graph: StateGraph, goals: readonly ReachFormula[], atomCount: number, except?: number) {
    this.#atomCount = atomCount;
    if (goals.length === 0) {
      this.graph = graph;
      return;
    }
    const words = Math.ceil((atomCount + 2 * goals.length) / 32);
    const widened = graph.valuations.map((row) => {
      const wide = new Uint32Array(words);
      // Refinement images follow the atoms. Drop them, or they would be read as the new atoms.
      wide.set(row.subarray(0, Math.ceil(atomCount / 32)));
      return wide;
    });
    let extended = new StateGraph(graph, { valuation: graph.valuation, valuations: widened });
    const reverse = new ReverseGraph(graph, except);
    for (const [goal, formula] of goals.entries()) {
      const can = reverse.before(goodStates(extended, this.formula(formula, false)), false);
      const might = reverse.before(goodStates(extended, this.formula(formula, true)), true);
      const [first, second] = this.#atomsOf(goal);
      extended = withAtom(withAtom(extended, first, can), second, might);
    }
    this.graph = extended;
  }

  /** Whether the goal is reachable from `state`. Undefined if a bound makes the answer unknown. */
  canReach(state: number, goal: number): boolean | undefined {
    const { graph } = this;
    const valuation = graph.valuation[state] as number;
    const [can, might] = this.#atomsOf(goal);
    if (graph.isTrue(valuation, can)) return true;
    return graph.isTrue(valuation, might) ? undefined : false;
  }

  /**
   * Translates a formula for `graph`. Unknown answers are resolved in the formula's favour if `optimistic` is set, and
   * against it otherwise.
   */
  formula(formula: ReachFormula, optimistic: boolean): Formula {
    switch (formula.kind) {
      case "canReach":
        return { kind: "state", atom: this.#atomsOf(formula.goal)[optimistic ? 1 : 0] };
      case "not":
        return { kind: "not", operand: this.formula(formula.operand, !optimistic) };
      case "always":
      case "eventually":
        return { kind: formula.kind, operand: this.formula(formula.operand, optimistic) };
      case "and":
      case "or":
        return { kind: formula.kind, operands: formula.operands.map((operand) => this.formula(operand, optimistic)) };
      case "until":
        return {
          kind: "until",
          left: this.formula(formula.left, optimistic),
          right: this.formula(formula.right, optimistic),
        };
      case "constant":
      case "state":
      case "taken":
        return formula;
    }
  }

  #atomsOf(goal: number): readonly [number, number] {
    const first = this.#atomCount + 2 * goal;
    return [first, first + 1];
  }
}

/** Returns the first state in breadth-first order that satisfies a state formula. */
export function stateWhere(graph: StateGraph, formula: Formula): number | undefined {
  const good = goodStates(graph, formula).indexOf(1);
  return good < 0 ? undefined : good;
}

const noEvents: ReadonlySet<number> = new Set();

/** Returns, for each state, 1 if it satisfies the formula. */
function goodStates(graph: StateGraph, formula: Formula): Uint8Array {
  const truths = graph.valuations.map((_row, valuation) => Number(isTrue(graph, valuation, noEvents, formula)));
  const good = new Uint8Array(graph.size + 1);
  for (let state = 1; state <= graph.size; state++) good[state] = truths[graph.valuation[state] as number] as number;
  return good;
}

/** The reverse graph, in compressed sparse row form. */
class ReverseGraph {
  readonly #graph: StateGraph;
  readonly #starts: Uint32Array;
  readonly #sources: Uint32Array;
  /** The states that have a cut-off step. */
  readonly #fringe: number[] = [];

  constructor(graph: StateGraph, except: number | undefined) {
    this.#graph = graph;
    const { size, offsets } = graph;
    const starts = new Uint32Array(size + 2);
    const isExcepted = except === undefined ? undefined : graph.labels.map(({ events }) => events.includes(except));
    const each = (visit: (source: number, target: number) => void): void => {
      for (let state = 1; state <= size; state++) {
        const end = offsets[state + 1] as number;
        for (let step = offsets[state] as number; step < end; step++)
          if (!isExcepted?.[graph.label(step)]) visit(state, graph.target(step));
      }
    };
    each((source, target) => {
      if (target !== outside) starts[target] = (starts[target] as number) + 1;
      else if (this.#fringe.at(-1) !== source) this.#fringe.push(source);
    });
    let sum = 0;
    for (let state = 0; state <= size + 1; state++) {
      sum += starts[state] as number;
      starts[state] = sum;
    }
    const sources = new Uint32Array(sum);
    each((source, target) => {
      if (target === outside) return;
      const at = (starts[target] as number) - 1;
      starts[target] = at;
      sources[at] = source;
    });
    this.#starts = starts;
    this.#sources = sources;
  }

  /** Returns, for each state, 1 if it has a path to a state in `good` or, if `fringe` is set, to a cut-off step. */
  before(good: Uint8Array, fringe: boolean): Uint8Array {
    const found = good.slice();
    const waiting: number[] = [];
    if (fringe) for (const state of this.#fringe) found[state] = 1;
    for (let state = 1; state <= this.#graph.size; state++) if (found[state] === 1) waiting.push(state);
    for (let state = waiting.pop(); state !== undefined; state = waiting.pop()) {
      const end = this.#starts[state + 1] as number;
      for (let at = this.#starts[state] as number; at < end; at++) {
        const source = this.#sources[at] as number;
        if (found[source] === 1) continue;
        found[source] = 1;
        waiting.push(source);
      }
    }
    return found;
  }
}

/** Returns the graph with an additional atom, which is true in the states where `column` is 1. */
function withAtom(graph: StateGraph, atom: number, column: Uint8Array): StateGraph {
  const valuations: Uint32Array[] = [];
  const numbers = new Map<number, number>();
  const valuation = new Uint32Array(graph.size + 1);
  for (let state = 1; state <= graph.size; state++) {
    const before = graph.valuation[state] as number;
    const name = before * 2 + (column[state] as number);
    let number = numbers.get(name);
    if (number === undefined) {
      const row = (graph.valuations[before] as Uint32Array).slice();
      if (column[state] === 1) row[atom >>> 5] = ((row[atom >>> 5] as number) | (1 << (atom & 31))) >>> 0;
      number = valuations.push(row) - 1;
      numbers.set(name, number);
    }
    valuation[state] = number;
  }
  return new StateGraph(graph, { valuation, valuations });
}
