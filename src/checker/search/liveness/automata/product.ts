/**
 * The product of a state graph and an automaton. A node is a pair of a graph state and an automaton state, numbered
 * `state × width + automatonState`. An edge follows a graph step together with a transition that the state and step
 * allow. Every state also has an implicit stuttering step, which belongs to no action, because behaviours may stutter
 * for a while or forever.
 */

import type { Supervisor } from "../../../../base/support/index.ts";
import type { Disjunct, StreettPair } from "../formulas/cases.ts";
import { isPropositional, type NormalFormula } from "../formulas/formula.ts";
import type { StateGraph } from "../graph/graph.ts";
import { Alphabet } from "./alphabet.ts";
import { type Automaton, automatonOf, type Transition } from "./automaton.ts";

/** The maximum number of nodes in a product with a large automaton. */
const maxNodes = 2 ** 27;
const smallAutomatonStates = 50;

/** Builds the product for one case. Returns "large" if it exceeds the limits, or undefined if stopped. */
export async function productOf(
  graph: StateGraph,
  { rest, recurring, pairs }: Disjunct,
  watch: Supervisor,
): Promise<Product | "large" | undefined> {
  const ofPairs = pairs.flatMap(({ again, lasting }) => [again, lasting]);
  const letters = new Alphabet(graph, [...propositionalParts(rest), ...recurring, ...ofPairs]);
  const automaton = await automatonOf(rest, letters, watch);
  if (automaton === undefined || automaton === "large") return automaton;
  const width = automaton.moves.length;
  if (width > smallAutomatonStates && width * graph.size > maxNodes) return "large";
  return new Product(letters, automaton, recurring, pairs);
}

/** Returns the maximal propositional subformulas. */
export function propositionalParts(formula: NormalFormula): readonly NormalFormula[] {
  if (isPropositional(formula)) return [formula];
  if (formula.kind === "and" || formula.kind === "or") return formula.operands.flatMap(propositionalParts);
  return formula.kind === "until" || formula.kind === "release"
    ? [formula.left, formula.right].flatMap(propositionalParts)
    : [];
}

export class Product {
  readonly graph: StateGraph;
  readonly automaton: Automaton;
  /** Streett pairs, which are checked like strong fairness. A behaviour must satisfy one side of each. */
  readonly pairs: readonly StreettPair[];
  /** The number of automaton states. */
  readonly width: number;
  readonly setCount: number;
  /** Maps a graph label to the index of its event combination. */
  readonly eventsOf: Uint16Array;
  readonly #letters: Alphabet;
  readonly #recurring: readonly NormalFormula[];
  readonly #moves: (readonly Transition[] | undefined)[] = [];
  /**
   * For each letter, the indices of the pairs whose `again` side is true, and of those whose `lasting` side is false.
   */
  readonly #again: (readonly number[])[] = [];
  readonly #ended: (readonly number[])[] = [];

  constructor(
    letters: Alphabet,
    automaton: Automaton,
    recurring: readonly NormalFormula[],
    pairs: readonly StreettPair[],
    graph: StateGraph = letters.graph,
  ) {
    this.graph = graph;
    this.automaton = automaton;
    this.pairs = pairs;
    this.width = automaton.moves.length;
    this.setCount = automaton.setCount + recurring.length;
    this.eventsOf = letters.eventsOf;
    this.#letters = letters;
    this.#recurring = recurring;
  }

  /** Returns the product with a graph that has the same states and labels, but fewer steps. */
  withStepsOf(graph: StateGraph): Product {
    return new Product(this.#letters, this.automaton, this.#recurring, this.pairs, graph);
  }

  get eventCount(): number {
    return this.#letters.eventCount;
  }

  /**
   * Returns the transitions from automaton state `state` for a graph state with this valuation and a step with these
   * events.
   */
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

  /** Returns the indices of the pairs whose infinitely-often side holds for this valuation and these events. */
  again(valuation: number, events: number): readonly number[] {
    if (this.pairs.length === 0) return none;
    const letter = this.#letters.letterOf(valuation, events);
    this.#again[letter] ??= [...this.pairs.keys()].filter((at) => this.#isTrue(letter, this.pairs[at]?.again));
    return this.#again[letter] as readonly number[];
  }

  /** Returns the indices of the pairs whose eventually-always side is false for this valuation. */
  ended(valuation: number): readonly number[] {
    if (this.pairs.length === 0) return none;
    const letter = this.#letters.letterOf(valuation, 0);
    this.#ended[letter] ??= [...this.pairs.keys()].filter((at) => !this.#isTrue(letter, this.pairs[at]?.lasting));
    return this.#ended[letter] as readonly number[];
  }

  #isTrue(letter: number, formula: NormalFormula | undefined): boolean {
    return formula !== undefined && this.#letters.isTrue(letter, formula);
  }

  #computed(state: number, letter: number): readonly Transition[] {
    const { acceptAllState, setCount, moves } = this.automaton;
    const recurring = [...this.#recurring.keys()].flatMap((at) =>
      this.#isTrue(letter, this.#recurring[at]) ? [setCount + at] : [],
    );
    if (state === acceptAllState) return [{ target: state, sets: [...Array(setCount).keys(), ...recurring] }];
    const found = moves[state]?.get(letter) ?? [];
    return recurring.length === 0
      ? found
      : found.map(({ target, sets }) => ({ target, sets: [...sets, ...recurring] }));
  }
}

const none: readonly number[] = [];
