/** The clauses over one list of variables, with what the samples have shown about them so far. */
import type { Budget } from "../budget/index.ts";
import { type Atom, type Clause, combinations, type Environment, isTrueIn, type Variable } from "../clauses/index.ts";
import { lowestBit } from "../samples/index.ts";
import type { Evidence, Snapshot, Violation } from "./evidence.ts";
import { hasBit, hit } from "./hitting-set.ts";
import { type ClauseSize, hasField, isAboutQuorum, isAnchorOf, isRare, type Level, mayConclude } from "./levels.ts";

export interface Learning {
  readonly level: Level;
  readonly evidence: Evidence;
  readonly budget: Budget;
  isBanned(clause: Clause): boolean;
}

const maxBranches = 3000;
/** Up to this many rare atoms are treated like common ones. */
const maxPromoted = 40;

/** The ascending lists of `count` numbers below `limit`. */
const subsets = (limit: number, count: number): number[][] =>
  count === 0
    ? [[]]
    : Array.from({ length: limit }, (_, last) => subsets(last, count - 1).map((rest) => [...rest, last])).flat();

export class Template {
  readonly #variables: readonly Variable[];
  readonly #atoms: readonly Atom[];
  readonly #learning: Learning;
  /** The values of the atoms in samples, each for some values of the variables. */
  readonly #rows: Int32Array[] = [];
  /** Sets of atoms. */
  readonly #premises: Int32Array;
  readonly #generalPremises: Int32Array;
  readonly #conclusions: Int32Array;
  readonly #quorums: Int32Array;
  readonly #hasQuorums: boolean;
  readonly #common: Int32Array;
  readonly #anchors: readonly Int32Array[];
  /** For each row that could not be excluded: with how many literals. Rows are only added, so that stays true. */
  readonly #failures = new Map<string, number>();

  /** Variables of one sort are adjacent. */
  constructor(variables: readonly Variable[], atoms: readonly Atom[], learning: Learning) {
    this.#variables = variables;
    this.#learning = learning;
    this.#atoms = atoms
      .filter((atom) => !isAboutQuorum(atom) || mayConclude(atom, learning.level.existentials))
      .sort((a, b) => a.weight - b.weight);
    const hasFewRare = atoms.filter(isRare).length <= maxPromoted;
    this.#premises = this.#setOf((atom) => !isAboutQuorum(atom));
    this.#generalPremises = this.#setOf((atom) => !isAboutQuorum(atom) && !hasField(atom));
    this.#conclusions = this.#setOf((atom) => mayConclude(atom, learning.level.existentials));
    this.#quorums = this.#setOf(isAboutQuorum);
    this.#hasQuorums = this.#atoms.some(isAboutQuorum);
    this.#common = this.#setOf((atom) => !isRare(atom) || (hasFewRare && !isAboutQuorum(atom)));
    this.#anchors = variables.map((variable) => this.#setOf((atom) => isAnchorOf(variable, atom)));
    learning.budget.spend("atom", 100 * atoms.length);
  }

  /** The rows of a state, one for each choice of distinct values for the variables. */
  rowsOf(state: Snapshot): readonly Int32Array[] {
    const sorts = [...new Set(this.#variables.map(({ sort }) => sort))];
    const choices = sorts.map((sort) =>
      subsets(state.table.sizeOf(sort), this.#variables.filter((one) => one.sort === sort).length),
    );
    const environment: Environment = [];
    return combinations(choices).map((groups) => {
      for (const [at, value] of groups.flat().entries()) environment[this.#variables[at]!.slot] = value;
      return this.#rowOf(state, environment);
    });
  }

  /** A clause with at most `size` literals that all evidence satisfies, and that excludes the row. */
  exclude(target: Int32Array, { literals: size, hasQuorum, hasFieldInPremise }: ClauseSize): Clause | undefined {
    if (hasQuorum && !this.#hasQuorums) return undefined;
    const premises = hasFieldInPremise ? this.#premises : this.#generalPremises;
    const key = `${hasQuorum} ${hasFieldInPremise} ${target}`;
    if ((this.#failures.get(key) ?? 0) >= size) return undefined;
    const { evidence, budget, isBanned } = this.#learning;
    const allowed = target.map(
      (bits, word) =>
        (bits & premises[word]!) | (~bits & this.#conclusions[word]! & (hasQuorum ? -1 : ~this.#quorums[word]!)),
    );
    const common = allowed.map((bits, word) => bits & (this.#common[word]! | target[word]!));
    const clauseOf = (atoms: readonly number[]): Clause => {
      const excluded = atoms.map((at) => ({ atom: this.#atoms[at]!, isTrue: hasBit(target, at) }));
      return {
        excluded,
        variables: this.#variables.filter((one) => excluded.some(({ atom }) => atom.variables.includes(one))),
      };
    };
    const refute = (atoms: readonly number[]) => {
      const clause = clauseOf(atoms);
      const violation = evidence.violationOf(clause);
      if (violation) return this.#nearestRow(violation, target, common);
      // A clause with a needless literal would only be a weaker form of one that is banned, or lacks an anchor.
      const isNeeded = (_: number, at: number) =>
        atoms.length === 1 || evidence.violationOf(clauseOf(atoms.toSpliced(at, 1)));
      return isBanned(clause) || !atoms.every(isNeeded) ? "rejected" : undefined;
    };
    const problem = {
      target,
      rows: this.#rows,
      allowed,
      common,
      required: hasQuorum ? [...this.#anchors, this.#quorums] : this.#anchors,
      size,
      maxBranches,
      refute,
    };
    const found = hit(problem, budget);
    if (typeof found === "object") return clauseOf(found);
    this.#failures.set(key, found === "impossible" ? Number.POSITIVE_INFINITY : size);
    return undefined;
  }

  /** Of the states that violate a clause, one that is close to the target rules out the most other clauses. */
  #nearestRow({ block, states, environment }: Violation, target: Int32Array, common: Int32Array): Int32Array {
    // The clause may lack some of the variables.
    for (const { slot, sort } of this.#variables) environment[slot] ??= slot % block.table.sizeOf(sort);
    let [left, spare] = [states.slice(0, block.width), new Int32Array(block.width)];
    let count = 0;
    for (const [at, atom] of this.#atoms.entries()) {
      if (!hasBit(common, at)) continue;
      count++;
      if (block.narrow(left, spare, atom, hasBit(target, at), environment)) [left, spare] = [spare, left];
    }
    this.#learning.budget.spend("word", count * (block.width + 20));
    const word = left.findIndex((bits) => bits !== 0);
    return this.#rowOf({ table: block.table, cells: block.states[32 * word + lowestBit(left[word]!)]! }, environment);
  }

  #rowOf({ table, cells }: Snapshot, environment: Environment): Int32Array {
    this.#learning.budget.spend("atom", this.#atoms.length);
    return this.#setOf((atom) => isTrueIn(table.ground(atom, environment), cells));
  }

  #setOf(has: (atom: Atom) => boolean): Int32Array {
    const set = new Int32Array((this.#atoms.length + 31) >> 5);
    for (let at = 0; at < this.#atoms.length; at++) if (has(this.#atoms[at]!)) set[at >> 5]! |= 1 << at;
    return set;
  }
}
