/**
 * Linear constraints on integer unknowns. An equation eliminates an unknown, and inequalities narrow intervals. A
 * contradiction that is reported is real, but not every contradiction is found, so a solution needs `witness`.
 */
import { Linear, plus, type Term } from "./terms.ts";

export type Interval = readonly [low: number, high: number];

interface Exclusion {
  readonly term: Term;
  readonly has: (value: number) => boolean;
}

/** Narrowing may converge slowly, as for `x < y`, `y < z` and `z < x`. */
const maxRounds = 80;
const maxWitnessAttempts = 400;
const attemptsPerUnknown = 12;

export class Constraints {
  #intervals: Interval[] = [];
  #eliminated = new Map<number, Term>();
  /** Terms that are at least 0. */
  #inequalities: Term[] = [];
  #exclusions: Exclusion[] = [];

  copy(): Constraints {
    const copy = new Constraints();
    copy.#intervals = [...this.#intervals];
    copy.#eliminated = new Map(this.#eliminated);
    copy.#inequalities = [...this.#inequalities];
    copy.#exclusions = [...this.#exclusions];
    return copy;
  }

  unknown(low = -Infinity, high = Infinity): Term {
    return termOf(this.#intervals.push([low, high]) - 1);
  }

  /** Substitutes what is known. The result is a number if the term has only one possible value. */
  resolve(term: Term): Term {
    if (typeof term === "number") return term;
    let result: Term = term.constant;
    for (const [unknown, factor] of term.factors) {
      const [low, high] = this.#intervals[unknown]!;
      const known = this.#eliminated.get(unknown) ?? (low === high ? low : undefined);
      result = plus(result, known === undefined ? termOf(unknown) : this.resolve(known), factor);
    }
    return result;
  }

  /** An interval that includes every possible value of the term. */
  intervalOf(given: Term): Interval {
    const term = this.resolve(given);
    return [0 - this.#maximum(plus(0, term, -1)), this.#maximum(term)];
  }

  /** Adds `left <= right`. Like the other ways to add a constraint, it returns false if that is contradictory. */
  atMost(left: Term, right: Term): boolean {
    const term = this.resolve(plus(right, left, -1));
    if (typeof term === "number") return term >= 0;
    const sums = this.#inequalities.map((other) => plus(other, term));
    if (sums.some((sum) => typeof sum === "number" && sum < 0)) return false;
    this.#inequalities.push(term);
    return this.#narrow();
  }

  equate(left: Term, right: Term): boolean {
    const term = this.resolve(plus(left, right, -1));
    if (typeof term === "number") return term === 0;
    const unit = [...term.factors].findLast(([, factor]) => Math.abs(factor) === 1);
    if (!unit) return this.atMost(term, 0) && this.atMost(0, term);
    const [unknown, sign] = unit;
    const value = plus(termOf(unknown), term, -sign);
    const [low, high] = this.#intervals[unknown]!;
    this.#eliminated.set(unknown, value);
    if (low > -Infinity) this.#inequalities.push(plus(value, low, -1));
    if (high < Infinity) this.#inequalities.push(plus(high, value, -1));
    return this.#narrow();
  }

  /** Adds that the term is not in a set, which must be finite. */
  exclude(term: Term, has: Exclusion["has"]): boolean {
    this.#exclusions.push({ term, has });
    return this.#narrow();
  }

  /** Returns a copy in which every unknown has one value, preferably near 0. Undefined if none was found. */
  witness(budget = { attempts: maxWitnessAttempts }): Constraints | undefined {
    const open = this.#intervals.findIndex(([low, high], at) => low < high && !this.#eliminated.has(at));
    if (open < 0) return this;
    for (const value of valuesNearZero(this.#intervals[open]!, attemptsPerUnknown)) {
      const copy = this.copy();
      const found = copy.equate(termOf(open), value) && copy.witness(budget);
      if (found) return found;
      if (--budget.attempts < 0) break;
    }
    return undefined;
  }

  /** An upper limit of a resolved term without one of its unknowns. It is infinite if precision would be lost. */
  #maximum(term: Term, omitted?: number): number {
    if (typeof term === "number") return term;
    let sum = term.constant;
    for (const [unknown, factor] of term.factors) {
      const part = unknown === omitted ? 0 : factor * this.#intervals[unknown]![factor > 0 ? 1 : 0];
      sum += part;
      if (!Number.isSafeInteger(part) || !Number.isSafeInteger(sum)) return Infinity;
    }
    return sum;
  }

  #narrow(): boolean {
    for (let round = 0; ; round++) {
      this.#inequalities = this.#inequalities.map((term) => this.resolve(term));
      this.#exclusions = this.#exclusions.map(({ term, has }) => ({ term: this.resolve(term), has }));
      if (this.#inequalities.some((term) => this.#maximum(term) < 0)) return false;
      if (this.#exclusions.some(({ term, has }) => typeof term === "number" && has(term))) return false;
      if (round === maxRounds) return true;
      const before = [...this.#intervals];
      for (const term of this.#inequalities) if (term instanceof Linear) this.#narrowBy(term);
      for (const exclusion of this.#exclusions) this.#skipExcluded(exclusion);
      if (this.#intervals.some(([low, high]) => low > high)) return false;
      // An inequality with one unknown is now part of that unknown's interval.
      this.#inequalities = this.#inequalities.filter((term) => term instanceof Linear && term.factors.size > 1);
      this.#exclusions = this.#exclusions.filter(({ term }) => term instanceof Linear);
      if (before.every((interval, at) => interval === this.#intervals[at])) return true;
    }
  }

  #narrowBy(term: Linear): void {
    for (const [unknown, factor] of term.factors) {
      const [low, high] = this.#intervals[unknown]!;
      const limit = -this.#maximum(term, unknown) / factor;
      if (factor > 0 && limit > low) this.#intervals[unknown] = [Math.ceil(limit) + 0, high];
      if (factor < 0 && limit < high) this.#intervals[unknown] = [low, Math.floor(limit) + 0];
    }
  }

  #skipExcluded({ term, has }: Exclusion): void {
    if (typeof term === "number" || term.factors.size > 1) return;
    const [unknown, factor] = [...term.factors][0]!;
    const [low, high] = this.#intervals[unknown]!;
    let first = low;
    while (has(term.constant + factor * first)) first++;
    if (first !== low) this.#intervals[unknown] = [first, high];
  }
}

const termOf = (unknown: number): Linear => new Linear(0, new Map([[unknown, 1]]));

/** Up to `count` consecutive values of an interval, starting as near to 0 as possible. */
export function valuesNearZero([low, high]: Interval, count: number): readonly number[] {
  const length = Math.min(count, high - low + 1);
  const first = Math.max(low, Math.min(0, high - length + 1));
  return Array.from({ length }, (_, at) => first + at);
}
