/**
 * The alphabet of an automaton. A letter is a truth assignment to a list of propositional (non-temporal) formulas,
 * evaluated on a state and a step from it. All states and steps with the same assignment share a letter, so the
 * alphabet stays small however large the graph is.
 */
import { assert, type Supervisor } from "../../../../base/support/index.ts";
import { evaluatePropositional, type Literal, type NormalFormula } from "../formulas/formula.ts";
import { outside, type StateGraph } from "../graph/graph.ts";

/** The event combination of a step that takes none of the events in the formulas, such as a stuttering step. */
const noEvents = 0;

/**
 * A quotient of the graph: groups of states that yield the same letters, with an edge wherever some state of the group
 * has one.
 */
export interface LetterGraph {
  readonly initial: readonly number[];
  /** The outgoing edges of each group. */
  readonly edges: readonly (readonly { readonly letter: number; readonly to: number }[])[];
}

const stepsBetweenPauses = 1 << 20;

export class Alphabet {
  readonly graph: StateGraph;
  /** Maps a graph label to the index of its event combination. */
  readonly eventsOf: Uint16Array;
  readonly #facts: readonly NormalFormula[];
  readonly #positions: ReadonlyMap<string, number>;
  readonly #combinations: readonly ReadonlySet<number>[];
  /** The letter plus one, by valuation and event combination. 0 means not yet computed. */
  readonly #letters: Uint32Array;
  readonly #numbers = new Map<string, number>();
  /** For each letter, a string with "1" for each true fact and "0" for each false one. */
  readonly #truths: string[] = [];

  /** `facts` must be propositional formulas. */
  constructor(graph: StateGraph, facts: readonly NormalFormula[]) {
    this.graph = graph;
    const byKey = new Map(facts.map((fact) => [fact.key, fact]));
    this.#facts = [...byKey.values()];
    this.#positions = new Map([...byKey.keys()].map((key, at) => [key, at]));
    const mentioned = eventsIn(this.#facts);
    const combinations: ReadonlySet<number>[] = [new Set()];
    const names = new Map([["", noEvents]]);
    this.eventsOf = Uint16Array.from(graph.labels, ({ events }) => {
      const own = events.filter((event) => mentioned.has(event));
      const known = names.get(own.join());
      if (known !== undefined) return known;
      names.set(own.join(), combinations.length);
      return combinations.push(new Set(own)) - 1;
    });
    this.#combinations = combinations;
    this.#letters = new Uint32Array(graph.valuations.length * combinations.length);
  }

  /** The number of event combinations. */
  get eventCount(): number {
    return this.#combinations.length;
  }

  letterOf(valuation: number, events: number): number {
    const at = valuation * this.#combinations.length + events;
    const known = this.#letters[at] as number;
    if (known !== 0) return known - 1;
    const letter = this.#computed(valuation, events);
    this.#letters[at] = letter + 1;
    return letter;
  }

  /** Returns the value of one of the facts under a letter. */
  isTrue(letter: number, { key }: NormalFormula): boolean {
    const position = this.#positions.get(key);
    assert(position !== undefined, "the formula is one of the alphabet's facts");
    return this.#truths[letter]?.[position] === "1";
  }

  #computed(valuation: number, events: number): number {
    const taken = this.#combinations[events];
    const truth = ({ of, number }: Literal): boolean =>
      of === "state" ? this.graph.isTrue(valuation, number) : (taken?.has(number) ?? false);
    return this.#numberOf(truth);
  }

  #numberOf(truth: (literal: Literal) => boolean): number {
    const name = this.#facts.map((fact) => (evaluatePropositional(fact, truth) ? "1" : "0")).join("");
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    this.#numbers.set(name, this.#truths.length);
    return this.#truths.push(name) - 1;
  }

  /**
   * A letter graph with every possible letter in any order, whether or not the graph has it. It covers whatever may follow
   * a step that a bound cut off. Undefined if there are too many literals.
   */
  get allLetters(): LetterGraph | undefined {
    const literals = [...new Set(this.#facts.flatMap(literalsIn))];
    if (literals.length > maxLiterals) return undefined;
    const edges = new Set<number>();
    for (let bits = 0; bits < 2 ** literals.length; bits++) {
      const truth = ({ of, number }: Literal) => (bits & (1 << literals.indexOf(nameOf(of, number)))) !== 0;
      edges.add(this.#numberOf(truth));
    }
    return inAnyOrder(edges);
  }

  /** A letter graph with a single group, in which the graph's letters occur in any order. */
  get unordered(): LetterGraph {
    const edges = new Set<number>();
    for (let valuation = 0; valuation < this.graph.valuations.length; valuation++)
      for (let events = 0; events < this.eventCount; events++) edges.add(this.letterOf(valuation, events));
    return inAnyOrder(edges);
  }

  /** Computes which letters can follow which, in one pass over all steps. Returns undefined if stopped. */
  async ordered(watch: Supervisor): Promise<LetterGraph | undefined> {
    const { graph, eventCount } = this;
    const numbers = new Map<string, number>();
    const groupOf = Uint32Array.from(graph.valuations, (_row, valuation) => {
      const name = Array.from({ length: eventCount }, (_none, events) => this.letterOf(valuation, events)).join();
      const known = numbers.get(name) ?? numbers.size;
      numbers.set(name, known);
      return known;
    });
    const known = new Set<number>();
    const edges = Array.from({ length: numbers.size }, (): { letter: number; to: number }[] => []);
    const enter = (state: number, events: number, target: number): void => {
      const from = groupOf[graph.valuation[state] as number] as number;
      const to = groupOf[graph.valuation[target] as number] as number;
      const name = (from * eventCount + events) * numbers.size + to;
      if (known.has(name)) return;
      known.add(name);
      edges[from]?.push({ letter: this.letterOf(graph.valuation[state] as number, events), to });
    };
    let untilPause = stepsBetweenPauses;
    for (let state = 1; state <= graph.size; state++) {
      enter(state, noEvents, state);
      const end = graph.offsets[state + 1] as number;
      for (let step = graph.offsets[state] as number; step < end; step++) {
        const target = graph.target(step);
        if (target !== outside) enter(state, this.eventsOf[graph.label(step)] as number, target);
      }
      untilPause -= end - (graph.offsets[state] as number) + 1;
      if (untilPause > 0) continue;
      if (await watch.pause()) return undefined;
      untilPause = stepsBetweenPauses;
    }
    const initial = new Set(graph.initial.map((state) => groupOf[graph.valuation[state] as number] as number));
    return { initial: [...initial], edges };
  }
}

/** Each additional literal can double the number of letters. */
const maxLiterals = 13;

const inAnyOrder = (letters: ReadonlySet<number>): LetterGraph => ({
  initial: [0],
  edges: [[...letters].map((letter) => ({ letter, to: 0 }))],
});

const nameOf = (of: Literal["of"], number: number): string => `${of} ${number}`;

function literalsIn(formula: NormalFormula): readonly string[] {
  if (formula.kind === "literal") return [nameOf(formula.of, formula.number)];
  return formula.kind === "and" || formula.kind === "or" ? formula.operands.flatMap(literalsIn) : [];
}

function eventsIn(facts: readonly NormalFormula[]): ReadonlySet<number> {
  const found = new Set<number>();
  const visit = (formula: NormalFormula): void => {
    if (formula.kind === "literal" && formula.of === "taken") found.add(formula.number);
    else if (formula.kind === "and" || formula.kind === "or") formula.operands.forEach(visit);
  };
  facts.forEach(visit);
  return found;
}
