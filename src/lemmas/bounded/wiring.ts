/**
 * Turns the prover's formulas for an instance into a circuit. They have no quantifiers, and each integer has few
 * values, so it becomes one wire for each value. The solver then needs no arithmetic, and a state is a set of inputs.
 */
import { cached } from "../../base/support/index.ts";
import { Unsupported } from "../../prover/encoding/index.ts";
import {
  type ArithmeticOperator,
  arithmetic,
  Bool,
  type FunctionSymbol,
  literal,
  numberOf,
  type Term,
} from "../../prover/logic/index.ts";
import { type Circuit, off, on, type Wire } from "./circuit.ts";

/** The values that a term can have. Exactly one of the wires is on. A Boolean is 0 or 1. */
type Cases = ReadonlyMap<number, Wire>;

/** The numbers of copies of a message, or of an item in a bag. */
const counts = { low: 0, high: 2 };
/**
 * A wider integer takes only some of its values. That can hide a counterexample, which the proof for all sizes then
 * finds.
 */
const maxInputValues = 24;
const maxCases = 1000;

/** The encoder's functions for the operations that it does not leave to the solver's arithmetic. */
const operations: Readonly<Record<string, ArithmeticOperator>> = { product: "*", quotient: "div", remainder: "mod" };

export class Wiring {
  readonly #circuit: Circuit;
  readonly #landmarks: readonly number[];
  readonly #wires = new Map<Term, Wire>();
  readonly #cases = new Map<Term, Cases>();
  readonly #bounds = new Map<string, Wire>();
  readonly #leaves = new Map<string, Cases>();
  /** The inputs of one function are a group. */
  readonly #groups = new Map<FunctionSymbol, bigint>();

  /** `landmarks` are the integers near which the model's behaviour may change. */
  constructor(circuit: Circuit, landmarks: readonly number[]) {
    this.#landmarks = landmarks;
    this.#circuit = circuit;
  }

  wire(formula: Term): Wire {
    return cached(this.#wires, formula, () => {
      const [first, second, third] = formula.operands as readonly [Term, Term, Term];
      switch (formula.operator) {
        case "literal":
          return formula.value ? on : off;
        case "not":
          return this.wire(first) ^ 1;
        case "and":
          return this.#circuit.all(formula.operands.map((part) => this.wire(part)));
        case "ite":
          return this.#circuit.choice(this.wire(first), this.wire(second), this.wire(third));
        case "=":
          return this.#compare(first, second, (a, b) => a === b);
        case "<=":
          if (numberOf(first) !== undefined) return this.#atLeast(second, numberOf(first)!);
          if (numberOf(second) !== undefined) return this.#atLeast(first, numberOf(second)! + 1) ^ 1;
          return this.#compare(first, second, (a, b) => a <= b);
        case "call":
          return this.#call(formula).get(1) ?? off;
        default:
          throw new Unsupported("a quantifier over an unbounded type");
      }
    });
  }

  /** Moves the comparison into the cases of a term, so that a count which a step leaves alone keeps its wire. */
  #atLeast(term: Term, low: number): Wire {
    return cached(this.#bounds, `${term.id} ${low}`, () => {
      const [first, second, third] = term.operands as readonly [Term, Term, Term];
      if (term.operator === "ite")
        return this.#circuit.choice(this.wire(first), this.#atLeast(second, low), this.#atLeast(third, low));
      if (term.operator === "+")
        return this.#among(this.#casesOf(second), (added) => this.#atLeast(first, low - added));
      return this.#among(this.#casesOf(term), (value) => (value >= low ? on : off));
    });
  }

  /** The wire that `wireOf` gives for the value of a term. */
  #among(cases: Cases, wireOf: (value: number) => Wire): Wire {
    const wires = [...cases.keys()].map(wireOf);
    if (wires.every((wire) => wire === wires[0])) return wires[0]!;
    return this.#circuit.any([...cases.values()].map((is, at) => this.#circuit.all([is, wires[at]!])));
  }

  #compare(left: Term, right: Term, holds: (a: number, b: number) => boolean): Wire {
    return this.#among(this.#casesOf(left), (a) => this.#among(this.#casesOf(right), (b) => (holds(a, b) ? on : off)));
  }

  #casesOf(term: Term): Cases {
    return cached(this.#cases, term, (): Cases => {
      const [first, second, third] = term.operands as readonly [Term, Term, Term];
      if (term.sort === Bool) return truthCases(this.wire(term));
      if (term.operator === "literal") return new Map([[term.value as number, on]]);
      if (term.operator === "ite")
        return this.#select(this.#casesOf(first), (is) => this.#casesOf(is ? second : third));
      const operator = term.symbol ? term.symbol.axioms && operations[term.symbol.name] : term.operator;
      if (!operator) return this.#call(term);
      const result = (a: number, b: number) =>
        numberOf(arithmetic(operator as ArithmeticOperator, literal(a), literal(b))) ?? 0;
      return this.#select(this.#casesOf(first), (a) =>
        this.#select(this.#casesOf(second), (b) => new Map([[result(a, b), on]])),
      );
    });
  }

  /** The value that `resultOf` gives for the value of `selector`. */
  #select(selector: Cases, resultOf: (value: number) => Cases): Cases {
    const ways = new Map<number, Wire[]>();
    for (const [value, is] of selector)
      for (const [result, wire] of is === off ? [] : resultOf(value))
        cached(ways, result, () => []).push(this.#circuit.all([is, wire]));
    if (ways.size > maxCases) throw new Unsupported(`an expression that can have more than ${maxCases} values`);
    return new Map([...ways].map(([result, wires]) => [result, ways.size === 1 ? on : this.#circuit.any(wires)]));
  }

  #call({ symbol, operands }: Term): Cases {
    if (symbol!.axioms) throw new Unsupported("a quantifier over an unbounded type");
    const from = (key: string, at: number): Cases =>
      at < operands.length
        ? this.#select(this.#casesOf(operands[at]!), (value) => from(`${key} ${value}`, at + 1))
        : cached(this.#leaves, key, () => this.#leaf(symbol!));
    return from(`${symbol!.id}`, 0);
  }

  #leaf(symbol: FunctionSymbol): Cases {
    const { low, high } = symbol.sort === Bool ? { low: 0, high: 1 } : (symbol.range ?? counts);
    const group = cached(this.#groups, symbol, () => 1n << BigInt(this.#groups.size));
    const values = valuesIn(low, Math.max(low, high), this.#landmarks);
    return new Map(this.#circuit.oneOf(values.length, group).map((wire, at) => [values[at]!, wire]));
  }
}

/** The values of a range that are closest to its ends and to the landmarks in it, in ascending order. */
function valuesIn(low: number, high: number, landmarks: readonly number[]): readonly number[] {
  const isInside = (value: number) => low <= value && value <= high;
  const centres = [low, high, 0, ...landmarks].filter(isInside);
  const values = new Set<number>();
  for (let distance = 0; distance < maxInputValues; distance++)
    for (const centre of centres) values.add(centre + distance).add(centre - distance);
  return [...values]
    .filter(isInside)
    .slice(0, maxInputValues)
    .sort((a, b) => a - b);
}

const truthCases = (wire: Wire): Cases =>
  new Map([
    [0, wire ^ 1],
    [1, wire],
  ]);
