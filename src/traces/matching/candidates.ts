/** Turns the solutions for one step into the values that the interpreter tries for each choice. */
import { cached } from "../../base/support/index.ts";
import {
  type Constraints,
  type Failure,
  ImmutableSet,
  type MadeChoice,
  mapTerms,
  type Solution,
  type Term,
  type Value,
  valuesNearZero,
} from "../../checker/interpreter/index.ts";
import { type Binder, integer, type Local, recordSize } from "../../language/ir/index.ts";

/** The number of values that stand for an interval that is too large to enumerate. */
const sampleSize = 3;

export class Candidates {
  /** Whether some possible values are not among the candidates, within the declared domains or beyond them. */
  isPartial = false;
  /** Whether some solution has no candidate, although it is not known to be impossible. */
  isUnsolved = false;
  /** Whether some solution contributed values that the observation does not suggest. */
  hasSamples = false;
  /** Whether an observed choice has many values, so that later steps may need one that is not among the candidates. */
  dependsOnLaterSteps = false;
  /** A range error for each solution that lies beyond a declared domain. */
  readonly failures: Failure[] = [];
  readonly #values = new Map<Local, Value[]>();
  readonly #maxEnumerated: number;
  readonly #preferred: (binder: Binder) => readonly number[];

  /** A larger interval than `maxEnumerated` is sampled. The sample includes the `preferred` values that are possible. */
  constructor(maxEnumerated: number, preferred: (binder: Binder) => readonly number[]) {
    this.#maxEnumerated = maxEnumerated;
    this.#preferred = preferred;
  }

  of({ local }: Binder): ImmutableSet<Value> {
    return ImmutableSet(this.#values.get(local));
  }

  /** Adds the values of a solution that are within the declared domains, or else a failure. */
  addSolution({ made, constraints, isComplete, isExact }: Solution): void {
    this.hasSamples = true;
    const within = withinDomains(made, constraints);
    const isWithin = ({ term, low, high }: MadeChoice["integers"][number]): boolean => {
      const [least, most] = constraints.intervalOf(term);
      return constraints.intervalOf(low)[0] <= least && most <= constraints.intervalOf(high)[1];
    };
    this.isPartial ||= !made.every(({ integers }) => integers.every(isWithin));
    const witness = within?.witness();
    if (within) for (const choice of made) this.#sample(choice, within, constraints, 0);
    if (witness) this.#addWitness(made, witness);
    const beyond = witness || !isComplete ? undefined : constraints.witness();
    if (beyond) this.failures.push(...rangeErrorsOf(made, beyond));
    this.isUnsolved ||= !isComplete || (!isExact && this.isPartial) || !(witness ?? beyond);
  }

  /**
   * Adds the values for one of several steps. If the choice is observed, samples let later steps make up the rest, as
   * for two deposits of which only the sum shows. Late steps get none, or the search would count up to the observed value.
   */
  addIntermediate(solution: Solution, isLate: boolean): void {
    const { made, constraints, suggested, isExact, needsMore } = solution;
    const terms = made.flatMap(({ integers }) => integers.map(({ term }) => term));
    const isSmall = terms
      .map((term) => constraints.intervalOf(term))
      .every(([low, high]) => high - low < this.#maxEnumerated);
    const isObserved = suggested.length > 0 && isExact;
    const { isPartial } = this;
    this.addSuggested(solution);
    if (!isObserved || !isLate || isSmall || needsMore) this.addSolution(solution);
    if (!isObserved) return;
    this.isPartial = isPartial;
    this.dependsOnLaterSteps ||= !isSmall && !isLate;
    // A value that is too large for one step may be the sum of several that take the most that they can.
    const isTooFar = suggested.some(
      ([term, value]) => !constraints.copy().atMost(value, term) || !constraints.copy().atMost(term, value),
    );
    for (const term of isTooFar ? terms : []) {
      const [largest, [, high]] = [constraints.copy(), constraints.intervalOf(term)];
      const witness = high < Infinity && largest.equate(term, high) && largest.witness();
      if (witness) this.#addWitness(made, witness);
    }
  }

  /**
   * Adds the values that satisfy the suggested equations or are preferred, even beyond the declared domains. Equations
   * may contradict each other, so each gets one turn at being the first.
   */
  addSuggested({ made, constraints, suggested }: Solution): void {
    const preferred = made.flatMap(({ binder, integers }) =>
      integers.flatMap(({ term }) => this.#preferred(binder).map((value): readonly [Term, Term] => [term, value])),
    );
    for (const first of [...suggested, ...preferred]) {
      let solved = constraints.copy();
      if (!solved.equate(...first)) continue;
      for (const equation of suggested) {
        const next = solved.copy();
        if (next.equate(...equation)) solved = next;
      }
      const witness = solved.witness();
      if (witness) this.#addWitness(made, witness);
      if (witness && suggested.includes(first)) this.failures.push(...rangeErrorsOf(made, witness));
    }
  }

  /** Adds one value for each choice of a solution that includes later steps. */
  addContinued({ made, constraints, isComplete }: Solution): void {
    const witness = isComplete && (withinDomains(made, constraints)?.witness() ?? constraints.witness());
    if (!witness) return;
    this.#addWitness(made, witness);
    this.failures.push(...rangeErrorsOf(made, witness));
  }

  #addWitness(made: readonly MadeChoice[], witness: Constraints): void {
    for (const { binder, value } of made)
      cached(this.#values, binder.local, () => []).push(mapTerms(value, (term) => witness.resolve(term)));
  }

  /** Adds the values of a choice whose first `fixed` integers have one value each. `unlimited` ignores open ends. */
  #sample(choice: MadeChoice, constraints: Constraints, unlimited: Constraints, fixed: number): void {
    const next = choice.integers[fixed];
    if (!next) {
      this.#addWitness([choice], constraints);
      return;
    }
    const [low, high] = constraints.intervalOf(next.term);
    const isSampled = high - low >= this.#maxEnumerated;
    this.isPartial ||= isSampled;
    const values = [...valuesNearZero([low, high], isSampled ? sampleSize : this.#maxEnumerated)];
    if (isSampled) values.push(...this.#preferred(choice.binder));
    // An end that a condition sets is often the value that matters, as in a full refund. A value at the end of
    // the domain could overflow another type, and raise the bound again and again.
    if (isSampled && unlimited.intervalOf(next.term)[1] < constraints.intervalOf(next.high)[1]) values.push(high);
    for (const value of values) {
      const narrowed = constraints.copy();
      if (narrowed.equate(next.term, value)) this.#sample(choice, narrowed, unlimited, fixed + 1);
    }
  }
}

/** Adds that each choice is in its declared domain. Undefined if that is contradictory. */
export function withinDomains(made: readonly MadeChoice[], constraints: Constraints): Constraints | undefined {
  const within = constraints.copy();
  const integers = made.flatMap((choice) => choice.integers);
  return integers.every(({ term, low, high }) => within.atMost(low, term) && within.atMost(term, high))
    ? within
    : undefined;
}

/** Describes the chosen integers that are outside their declared ranges. `witness` gives each a value. */
export function rangeErrorsOf(made: readonly MadeChoice[], witness: Constraints): readonly Failure[] {
  return made.flatMap(({ binder: { local, domain }, integers }) =>
    integers.flatMap(({ type, ...terms }): readonly Failure[] => {
      const numberOf = (term: Term): number => witness.resolve(term) as number;
      const [value, low, high] = [numberOf(terms.term), numberOf(terms.low), numberOf(terms.high)];
      if (low <= value && value <= high) return [];
      const { span } = domain;
      const exceeded = domain.kind === "range" ? integer(low, high) : type;
      if (exceeded !== type) recordSize(exceeded, { declaration: span, size: span });
      const message = `${local.name} = ${value} is outside ${low}..${high}`;
      return [{ kind: "error", rule: "range", message, span, values: [], exceeded, excessiveValue: value }];
    }),
  );
}
