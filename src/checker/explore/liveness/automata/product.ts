/**
 * A graph and an automaton side by side. A node is a state with a state of the automaton; it moves along a step of the graph
 * and, at the same time, along a transition that the state and the step allow. In every state there is one more step, which
 * changes nothing and is of nobody: behaviours may pause, and may stop.
 */

import type { Disjunct, Pair } from "../formulas/cases.ts";
import { isOfNow, type Normal } from "../formulas/formula.ts";
import type { StateGraph } from "../graph/graph.ts";
import type { Pause } from "../graph/pause.ts";
import { type Automaton, automatonOf, type Transition } from "./automaton.ts";
import { Letters } from "./letters.ts";

/** Where an automaton has many states, the product has no more nodes than that. */
const mostNodes = 2 ** 27;
const fewStates = 50;

/** "large": the case is more than can be decided. Undefined when the caller wanted it to stop. */
export async function productOf(
  graph: StateGraph,
  { rest, recurring, pairs }: Disjunct,
  stop: Pause,
): Promise<Product | "large" | undefined> {
  const ofPairs = pairs.flatMap(({ again, lasting }) => [again, lasting]);
  const letters = new Letters(graph, [...partsOfNow(rest), ...recurring, ...ofPairs]);
  const automaton = await automatonOf(rest, letters, stop);
  if (automaton === undefined || automaton === "large") return automaton;
  const width = automaton.moves.length;
  if (width > fewStates && width * graph.size > mostNodes) return "large";
  return new Product(letters, automaton, recurring, pairs);
}

/** The largest parts of a formula that are about now. */
export function partsOfNow(formula: Normal): readonly Normal[] {
  if (isOfNow(formula)) return [formula];
  if (formula.kind === "and" || formula.kind === "or") return formula.operands.flatMap(partsOfNow);
  return formula.kind === "until" || formula.kind === "release"
    ? [formula.left, formula.right].flatMap(partsOfNow)
    : [];
}

export class Product {
  readonly graph: StateGraph;
  readonly automaton: Automaton;
  /** Of which a behaviour has to do one or the other: like strong fairness. */
  readonly pairs: readonly Pair[];
  /** States of the automaton. */
  readonly width: number;
  readonly setCount: number;
  /** By label of the graph: which combination of events its steps are. */
  readonly eventsOf: Uint16Array;
  readonly #letters: Letters;
  readonly #recurring: readonly Normal[];
  readonly #moves: (readonly Transition[] | undefined)[] = [];
  /** By letter: positions of pairs of which something recurs there, and of those of which something does not last there. */
  readonly #again: (readonly number[])[] = [];
  readonly #ended: (readonly number[])[] = [];

  constructor(letters: Letters, automaton: Automaton, recurring: readonly Normal[], pairs: readonly Pair[]) {
    this.graph = letters.graph;
    this.automaton = automaton;
    this.pairs = pairs;
    this.width = automaton.moves.length;
    this.setCount = automaton.setCount + recurring.length;
    this.eventsOf = letters.eventsOf;
    this.#letters = letters;
    this.#recurring = recurring;
  }

  get eventCount(): number {
    return this.#letters.eventCount;
  }

  /** How the automaton may go on from `state`, over a state with this valuation and a step with these events. */
  moves(state: number, valuation: number, events: number): readonly Transition[] {
    const letter = this.#letters.letterOf(valuation, events);
    const at = letter * this.width + state;
    let moves = this.#moves[at];
    if (!moves) {
      moves = this.#computed(state, letter);
      this.#moves[at] = moves;
    }
    return moves;
  }

  /** Positions of pairs for which such a step from such a state is one that has to recur. */
  again(valuation: number, events: number): readonly number[] {
    if (this.pairs.length === 0) return none;
    const letter = this.#letters.letterOf(valuation, events);
    this.#again[letter] ??= [...this.pairs.keys()].filter((at) => this.#isTrue(letter, this.pairs[at]?.again));
    return this.#again[letter] as readonly number[];
  }

  /** Positions of pairs for which such a state is one where what should last does not. */
  ended(valuation: number): readonly number[] {
    if (this.pairs.length === 0) return none;
    const letter = this.#letters.letterOf(valuation, 0);
    this.#ended[letter] ??= [...this.pairs.keys()].filter((at) => !this.#isTrue(letter, this.pairs[at]?.lasting));
    return this.#ended[letter] as readonly number[];
  }

  #isTrue(letter: number, formula: Normal | undefined): boolean {
    return formula !== undefined && this.#letters.isTrue(letter, formula);
  }

  #computed(state: number, letter: number): readonly Transition[] {
    const { free, setCount, moves } = this.automaton;
    const recurring = [...this.#recurring.keys()].flatMap((at) =>
      this.#isTrue(letter, this.#recurring[at]) ? [setCount + at] : [],
    );
    if (state === free) return [{ target: state, sets: [...Array(setCount).keys(), ...recurring] }];
    const found = moves[state]?.get(letter) ?? [];
    return recurring.length === 0
      ? found
      : found.map(({ target, sets }) => ({ target, sets: [...sets, ...recurring] }));
  }
}

const none: readonly number[] = [];
