/**
 * Computes the obligations that remain after reading one letter. This is the tableau of Couvreur ("On-the-fly
 * verification of linear temporal logic", 1999), specialized to concrete letters. If a temporal operator has
 * propositional operands, the letter determines a single branch.
 */
import { conjunction, disjunction, isEternal, isOfNow, type Normal } from "../formulas/formula.ts";
import type { Letters } from "./letters.ts";

/**
 * One branch of the tableau: a way to satisfy the current obligations. Sets of formulas are bitmasks over formula
 * numbers.
 */
export interface Way {
  readonly next: bigint;
  /** The `until` formulas that this branch postpones. */
  readonly postponed: bigint;
}

/** The maximum number of branches for one letter. */
const mostWays = 1_000;
/** The maximum number of branches for which the quadratic subsumption check runs. */
const mostCompared = 100;

const done: readonly Way[] = [{ next: 0n, postponed: 0n }];

/** Thrown when an expansion exceeds `maxBranches`. */
export class TooManyWays extends Error {}

export class Tableau {
  readonly #letters: Letters;
  readonly #numbers = new Map<string, number>();
  readonly #formulas: Normal[] = [];
  /** Cached expansions, by formula number and then by letter. */
  readonly #known: (readonly Way[] | undefined)[][] = [];

  constructor(letters: Letters) {
    this.#letters = letters;
  }

  /** Returns the obligation set for a formula. */
  owing(formula: Normal): bigint {
    if (formula.kind === "true") return 0n;
    if (formula.kind === "and" && !isOfNow(formula))
      return formula.operands.reduce((all, operand) => all | this.#bit(operand), 0n);
    return this.#bit(formula);
  }

  /** Returns all branches that satisfy a set of obligations on a letter. */
  ways(owed: bigint, letter: number): readonly Way[] {
    let ways = done;
    for (let left = owed, number = 0; left !== 0n && ways.length > 0; left >>= 1n, number++)
      if ((left & 1n) === 1n) ways = both(ways, this.#waysOf(number, letter));
    return ways;
  }

  #bit(formula: Normal): bigint {
    let number = this.#numbers.get(formula.key);
    if (number === undefined) {
      number = this.#formulas.push(formula) - 1;
      this.#numbers.set(formula.key, number);
      this.#known.push([]);
    }
    return 1n << BigInt(number);
  }

  #waysOf(number: number, letter: number): readonly Way[] {
    const row = this.#known[number] as (readonly Way[] | undefined)[];
    row[letter] ??= this.#expanded(this.#formulas[number] as Normal, letter);
    return row[letter] as readonly Way[];
  }

  #expanded(formula: Normal, letter: number): readonly Way[] {
    if (isOfNow(formula)) {
      const isTrue = formula.kind === "true" || (formula.kind !== "false" && this.#letters.isTrue(letter, formula));
      return isTrue ? done : [];
    }
    const expand = (part: Normal) => this.#expanded(part, letter);
    switch (formula.kind) {
      case "and":
        return formula.operands.map(expand).reduce(both);
      case "or":
        return this.#undecided(formula.operands, letter) ?? either(formula.operands.flatMap(expand));
      case "until": {
        const self = this.#bit(formula);
        return either([...expand(formula.right), ...both(expand(formula.left), [{ next: self, postponed: self }])]);
      }
      case "release": {
        const { left, right } = formula;
        const self = this.#bit(formula);
        // □◇p: the next obligation implies ◇p again, so the current ◇p does not have to be carried along.
        if (left.kind === "false" && right.kind === "until" && right.left.kind === "true")
          return either([
            ...both(expand(right.right), [{ next: self, postponed: 0n }]),
            { next: self, postponed: this.#bit(right) },
          ]);
        const now = expand(right);
        return either([...both(expand(left), now), ...both(now, [{ next: self, postponed: 0n }])]);
      }
      default:
        return [];
    }
  }

  /**
   * Delays the choice in a disjunction of a safety formula with co-safety or eternal formulas. Nothing is postponed
   * while the safety formula has not been refuted, and if it never is, it holds. No new safety formulas are added
   * later. Returns undefined if the disjunction does not have this form.
   */
  #undecided(operands: readonly Normal[], letter: number): readonly Way[] | undefined {
    const isSimple = (operand: Normal) =>
      isOfNow(operand) || isEternal(operand) || isWithout("until", operand) || isWithout("release", operand);
    if (!operands.every(isSimple)) return undefined;
    const left: Normal[] = [];
    let isOpen = false;
    for (const operand of operands) {
      if (isEternal(operand)) {
        left.push(operand);
        continue;
      }
      const ways = this.#expanded(operand, letter);
      if (ways.length === 0) continue;
      if (isWithout("until", operand)) isOpen = true;
      left.push(disjunction(ways.map(({ next }) => conjunction(this.#formulasIn(next)))));
    }
    return isOpen && left.length > 1 ? [{ next: this.owing(disjunction(left)), postponed: 0n }] : undefined;
  }

  #formulasIn(owed: bigint): readonly Normal[] {
    return this.#formulas.filter((_formula, number) => ((owed >> BigInt(number)) & 1n) === 1n);
  }
}

function isWithout(kind: "until" | "release", formula: Normal): boolean {
  if (formula.kind === "and" || formula.kind === "or")
    return formula.operands.every((operand) => isWithout(kind, operand));
  if (formula.kind !== "until" && formula.kind !== "release") return true;
  return formula.kind !== kind && isWithout(kind, formula.left) && isWithout(kind, formula.right);
}

function both(one: readonly Way[], other: readonly Way[]): readonly Way[] {
  if (one === done) return other;
  if (other === done) return one;
  if (one.length * other.length > mostWays) throw new TooManyWays();
  return either(
    one.flatMap((a) => other.map((b) => ({ next: a.next | b.next, postponed: a.postponed | b.postponed }))),
  );
}

/**
 * Removes subsumed branches. A branch is subsumed if another has a subset of its obligations and postpones a subset of
 * its `until`s: any accepting run through it can use the other instead.
 */
function either(ways: readonly Way[]): readonly Way[] {
  if (ways.length < 2) return ways;
  const different = [...new Map(ways.map((way) => [`${way.next} ${way.postponed}`, way])).values()];
  if (different.length > mostCompared) return different;
  return different.filter(
    (way) =>
      !different.some(
        (other) => other !== way && (other.next & ~way.next) === 0n && (other.postponed & ~way.postponed) === 0n,
      ),
  );
}
