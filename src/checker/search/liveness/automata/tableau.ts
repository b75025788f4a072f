/**
 * Computes the obligations that remain after reading one letter. This is the tableau of Couvreur ("On-the-fly
 * verification of linear temporal logic", 1999), specialized to concrete letters. If a temporal operator has
 * propositional operands, the letter determines a single branch.
 */
import { InternalError } from "../../../../base/support/index.ts";
import { conjunction, disjunction, isEternal, isPropositional, type NormalFormula } from "../formulas/formula.ts";
import type { Alphabet } from "./alphabet.ts";

/**
 * One branch of the tableau: a way to satisfy the current obligations. Sets of formulas are bitmasks over formula
 * numbers.
 */
export interface Branch {
  readonly next: bigint;
  /** The `until` formulas that this branch postpones. */
  readonly postponed: bigint;
}

/** The maximum number of branches for one letter. */
const maxBranches = 1_000;
/** The maximum number of branches for which the quadratic subsumption check runs. */
const maxCompared = 100;

const done: readonly Branch[] = [{ next: 0n, postponed: 0n }];

/** Thrown when an expansion exceeds `maxBranches`. */
export class TooManyBranches extends Error {}

export class Tableau {
  readonly #letters: Alphabet;
  readonly #numbers = new Map<string, number>();
  readonly #formulas: NormalFormula[] = [];
  /** Cached expansions, by formula number and then by letter. */
  readonly #cache: (readonly Branch[] | undefined)[][] = [];

  constructor(letters: Alphabet) {
    this.#letters = letters;
  }

  /** Returns the obligation set for a formula. */
  obligationsOf(formula: NormalFormula): bigint {
    if (formula.kind === "true") return 0n;
    if (formula.kind === "and" && !isPropositional(formula))
      return formula.operands.reduce((all, operand) => all | this.#bit(operand), 0n);
    return this.#bit(formula);
  }

  /** Returns all branches that satisfy a set of obligations on a letter. */
  branches(obligations: bigint, letter: number): readonly Branch[] {
    let branches = done;
    for (let left = obligations, number = 0; left !== 0n && branches.length > 0; left >>= 1n, number++)
      if ((left & 1n) === 1n) branches = both(branches, this.#branchesOf(number, letter));
    return branches;
  }

  #bit(formula: NormalFormula): bigint {
    let number = this.#numbers.get(formula.key);
    if (number === undefined) {
      number = this.#formulas.push(formula) - 1;
      this.#numbers.set(formula.key, number);
      this.#cache.push([]);
    }
    return 1n << BigInt(number);
  }

  #branchesOf(number: number, letter: number): readonly Branch[] {
    const row = this.#cache[number] as (readonly Branch[] | undefined)[];
    row[letter] ??= this.#expanded(this.#formulas[number] as NormalFormula, letter);
    return row[letter] as readonly Branch[];
  }

  #expanded(formula: NormalFormula, letter: number): readonly Branch[] {
    if (isPropositional(formula)) {
      const isTrue = formula.kind === "true" || (formula.kind !== "false" && this.#letters.isTrue(letter, formula));
      return isTrue ? done : [];
    }
    const expand = (part: NormalFormula) => this.#expanded(part, letter);
    switch (formula.kind) {
      case "and":
        return formula.operands.map(expand).reduce(both);
      case "or":
        return this.#delayChoice(formula.operands, letter) ?? either(formula.operands.flatMap(expand));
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
        throw new InternalError(`\`${formula.kind}\` has no temporal expansion`);
    }
  }

  /**
   * Delays the choice in a disjunction of a safety formula with co-safety or eternal formulas. Nothing is postponed
   * while the safety formula has not been refuted, and if it never is, it holds. No new safety formulas are added
   * later. Returns undefined if the disjunction does not have this form.
   */
  #delayChoice(operands: readonly NormalFormula[], letter: number): readonly Branch[] | undefined {
    const isSimple = (operand: NormalFormula) =>
      isPropositional(operand) || isEternal(operand) || isWithout("until", operand) || isWithout("release", operand);
    if (!operands.every(isSimple)) return undefined;
    const left: NormalFormula[] = [];
    let isOpen = false;
    for (const operand of operands) {
      if (isEternal(operand)) {
        left.push(operand);
        continue;
      }
      const branches = this.#expanded(operand, letter);
      if (branches.length === 0) continue;
      if (isWithout("until", operand)) isOpen = true;
      left.push(disjunction(branches.map(({ next }) => conjunction(this.#formulasIn(next)))));
    }
    return isOpen && left.length > 1 ? [{ next: this.obligationsOf(disjunction(left)), postponed: 0n }] : undefined;
  }

  #formulasIn(obligations: bigint): readonly NormalFormula[] {
    return this.#formulas.filter((_formula, number) => ((obligations >> BigInt(number)) & 1n) === 1n);
  }
}

function isWithout(kind: "until" | "release", formula: NormalFormula): boolean {
  if (formula.kind === "and" || formula.kind === "or")
    return formula.operands.every((operand) => isWithout(kind, operand));
  if (formula.kind !== "until" && formula.kind !== "release") return true;
  return formula.kind !== kind && isWithout(kind, formula.left) && isWithout(kind, formula.right);
}

function both(one: readonly Branch[], other: readonly Branch[]): readonly Branch[] {
  if (one === done) return other;
  if (other === done) return one;
  if (one.length * other.length > maxBranches) throw new TooManyBranches();
  return either(
    one.flatMap((a) => other.map((b) => ({ next: a.next | b.next, postponed: a.postponed | b.postponed }))),
  );
}

/**
 * Removes subsumed branches. A branch is subsumed if another has a subset of its obligations and postpones a subset of
 * its `until`s: any accepting run through it can use the other instead.
 */
function either(branches: readonly Branch[]): readonly Branch[] {
  if (branches.length < 2) return branches;
  const different = [...new Map(branches.map((branch) => [`${branch.next} ${branch.postponed}`, branch])).values()];
  if (different.length > maxCompared) return different;
  return different.filter(
    (branch) =>
      !different.some(
        (other) =>
          other !== branch && (other.next & ~branch.next) === 0n && (other.postponed & ~branch.postponed) === 0n,
      ),
  );
}
