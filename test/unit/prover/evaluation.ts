/** Evaluates terms, given the meanings of the symbols and the elements of the sorts. */
import { conjunctsOf, type FunctionSymbol, Int, type Sort, type Term } from "../../../src/prover/logic/index.ts";
import { type Datum, integersFrom } from "./data.ts";

export interface Interpretation {
  apply(symbol: FunctionSymbol, operands: Datum[]): Datum;
  elementsOf(sort: Sort): readonly Datum[];
  /** Called for each term that is evaluated. */
  spend(): void;
}

/** Of a wider range, only the integers in play are tried. */
export const maxRange = 40;

/** Euclidean. Dividing by zero may give anything. */
export const remainder = (a: number, b: number): number => (b === 0 ? 7 : ((a % b) + Math.abs(b)) % Math.abs(b));
export const quotient = (a: number, b: number): number => (b === 0 ? 7 : (a - remainder(a, b)) / b + 0);

/** It remembers values, so it must not be used after the interpretation changes. */
export class Evaluation {
  /** The operands of the equation that was evaluated last. */
  lastEquation: readonly Datum[] = [];
  readonly #interpretation: Interpretation;
  readonly #bindings: Map<Term, Datum | undefined>;
  /** The last value of each term, with the values that its free variables had. */
  readonly #known = new Map<Term, { readonly free: readonly (Datum | undefined)[]; readonly value: Datum }>();

  constructor(interpretation: Interpretation, bindings: Iterable<readonly [Term, Datum]> = []) {
    this.#interpretation = interpretation;
    this.#bindings = new Map(bindings);
  }

  readonly value = (term: Term): Datum => {
    if (term.operator === "literal") return term.value as Datum;
    if (term.operator === "not") return !this.value(term.operands[0]!);
    if (term.operator === "variable") {
      const value = this.#bindings.get(term);
      if (value === undefined) throw new Error(`the variable ${term.value} is not bound`);
      return value;
    }
    const known = this.#known.get(term);
    if (known && term.free.every((one, at) => this.#bindings.get(one) === known.free[at])) return known.value;
    this.#interpretation.spend();
    const value = this.#compute(term);
    this.#known.set(term, { free: term.free.map((one) => this.#bindings.get(one)), value });
    return value;
  };

  #compute(term: Term): Datum {
    const { operator, operands } = term;
    if (operator === "and") return operands.every(this.value);
    if (operator === "ite") return this.value(operands[this.value(operands[0]!) ? 1 : 2]!);
    if (operator === "exists") return this.#exists(term);
    const values = operands.map(this.value);
    if (operator === "call") return this.#interpretation.apply(term.symbol!, values);
    const [a, b] = values as [number, number];
    if (operator === "=") this.lastEquation = values;
    if (operator === "=" || operator === "<=") return operator === "=" ? a === b : a <= b;
    if (operator === "div" || operator === "mod") return operator === "div" ? quotient(a, b) : remainder(a, b);
    return operator === "+" ? a + b : operator === "-" ? a - b : a * b + 0;
  }

  #exists(term: Term): boolean {
    const [bound, body] = term.operands as [Term, Term];
    const { given, conditions, equals, lows, highs } = planOf(term);
    if (!given.every(this.value)) return false;
    const limits = (sides: Plan["lows"]) => sides.map(([side, offset]) => (this.value(side) as number) + offset);
    const [low, high] = [Math.max(...limits(lows)), Math.min(...limits(highs))];
    const candidates = equals
      ? [this.value(equals)]
      : high - low < maxRange
        ? integersFrom(low, high)
        : this.#interpretation.elementsOf(bound.sort);
    const outer = this.#bindings.get(bound);
    const isFound = candidates.some((candidate) => {
      this.#bindings.set(bound, candidate);
      return conditions.every(this.value) && this.value(body);
    });
    this.#bindings.set(bound, outer);
    return isFound;
  }
}

/** What the body of an existential implies. It spares most of the search, and finds integers outside the window. */
interface Plan {
  readonly given: readonly Term[];
  readonly conditions: readonly Term[];
  readonly equals: Term | undefined;
  readonly lows: readonly (readonly [Term, number])[];
  readonly highs: readonly (readonly [Term, number])[];
}

const plans = new WeakMap<Term, Plan>();

const consequencesOf = (formula: Term): readonly Term[] =>
  conjunctsOf(formula).flatMap((part) =>
    part.operator === "exists"
      ? consequencesOf(part.operands[1]!).filter(({ free }) => !free.includes(part.operands[0]!))
      : [part],
  );

function planOf(term: Term): Plan {
  if (plans.has(term)) return plans.get(term)!;
  const [bound, body] = term.operands as [Term, Term];
  const consequences = consequencesOf(body);
  const conditions = consequences.filter(({ free }) => free.includes(bound));
  const sides = (operator: string, position: number, isNegated: boolean) =>
    conditions.flatMap((condition) => {
      const atom = isNegated ? condition.operator === "not" && condition.operands[0] : condition;
      const other =
        atom && atom.operator === operator && atom.operands[position] === bound && atom.operands[1 - position];
      return other && !other.free.includes(bound) ? [other] : [];
    });
  const limits = (position: number, offset: number) =>
    bound.sort !== Int
      ? []
      : [
          ...sides("<=", position, false).map((side) => [side, 0] as const),
          ...sides("<=", 1 - position, true).map((side) => [side, offset] as const),
        ];
  const plan = {
    given: consequences.filter(({ free }) => !free.includes(bound)),
    conditions,
    equals: [...sides("=", 0, false), ...sides("=", 1, false)][0],
    lows: limits(1, 1),
    highs: limits(0, -1),
  };
  return plans.set(term, plan).get(term)!;
}
