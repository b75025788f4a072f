/**
 * Finds a few atoms in which one row of truth values differs from every other row. This is the hitting-set problem:
 * each other row must be hit in an atom where it differs, so the search branches on the row with the fewest such atoms.
 *
 * Rows are bit sets over atoms. They are incomplete: the caller tests each solution, and supplies a row that it misses.
 */
import type { Budget } from "../budget/index.ts";
import { lowestBit } from "../samples/index.ts";

export interface HittingProblem {
  readonly target: Int32Array;
  /** The search appends the rows that `refute` returns. */
  readonly rows: Int32Array[];
  /** The atoms that a solution may have, and those of them that it may have in any number. It has one other at most. */
  readonly allowed: Int32Array;
  readonly common: Int32Array;
  /** A solution has an atom of each of these sets. */
  readonly required: readonly Int32Array[];
  readonly size: number;
  /** The search gives up after this many branches. */
  readonly maxBranches: number;
  /** Returns a row that agrees with the target in these atoms, or `rejected`, or undefined to accept the solution. */
  refute(atoms: readonly number[]): Int32Array | "rejected" | undefined;
}

const branchesPerRejection = 20;

export const hasBit = (set: Int32Array, at: number): boolean => ((set[at >> 5]! >>> at) & 1) === 1;
const hasOneOf = (atoms: readonly number[], set: Int32Array): boolean => atoms.some((atom) => hasBit(set, atom));

function countBits(word: number): number {
  const pairs = word - ((word >>> 1) & 0x55555555);
  const nibbles = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

/** Returns the atoms of a solution. `impossible`: a row agrees with the target in all allowed atoms. */
export function hit(problem: HittingProblem, budget: Budget): readonly number[] | "impossible" | undefined {
  const { target, allowed, common, required, size } = problem;
  const width = target.length;
  const byDistance: Int32Array[][] = [];
  for (const row of problem.rows) {
    let [distance, differences] = [0, 0];
    for (let word = 0; word < width; word++) {
      const differing = row[word]! ^ target[word]!;
      differences |= differing & allowed[word]!;
      distance += countBits(differing & common[word]!);
    }
    if (differences === 0) return "impossible";
    byDistance[distance] ??= [];
    byDistance[distance]!.push(row);
  }
  const rows: Int32Array[] = [];
  for (const group of byDistance) if (group) for (const row of group) rows.push(row);

  const chosen: number[] = [];
  /** The atoms that earlier branches have tried, so that no solution is visited twice. */
  const barred = new Int32Array(width);
  /** For each depth, the atoms that hit all rows so far that the chosen ones miss. One of them ends the solution. */
  const lasts = Array.from({ length: size }, () => new Int32Array(width));
  let branches = problem.maxBranches;
  let work = 4 * rows.length * width;
  let isImpossible = false;

  const isHit = (row: Int32Array): boolean => {
    for (const atom of chosen) if (((row[atom >> 5]! ^ target[atom >> 5]!) >>> atom) & 1) return true;
    return false;
  };

  function visit(from: number, inherited: Int32Array): readonly number[] | undefined {
    const last = lasts[chosen.length]!;
    const isLeaf = chosen.length === size - 1;
    for (let word = 0; word < width; word++) last[word] = inherited[word]! & ~barred[word]!;
    for (const set of isLeaf ? required : [])
      if (!hasOneOf(chosen, set)) for (let word = 0; word < width; word++) last[word]! &= set[word]!;
    const tried: number[] = [];
    let solution: readonly number[] | undefined;
    for (let at = from; branches > 0 && !solution; at++) {
      if (at === rows.length) {
        const word = last.findIndex((bits) => bits !== 0);
        if (word < 0) break;
        const atoms = [...chosen, 32 * word + lowestBit(last[word]!)];
        const row = problem.refute(atoms);
        if (!row && required.every((set) => hasOneOf(atoms, set))) solution = atoms;
        else if (!row || row === "rejected") {
          last[word]! &= ~(1 << atoms.at(-1)!);
          branches -= branchesPerRejection;
        } else {
          problem.rows.push(row);
          rows.push(row);
          isImpossible = row.every((bits, index) => ((bits ^ target[index]!) & allowed[index]!) === 0);
          if (isImpossible) branches = 0;
        }
        at--;
        continue;
      }
      const row = rows[at]!;
      work += 3;
      if (isHit(row)) continue;
      work += 2 * width;
      for (let word = 0; word < width && !isLeaf; word++)
        for (
          let rest = (row[word]! ^ target[word]!) & common[word]! & ~barred[word]!;
          rest !== 0 && !solution;
          rest &= rest - 1
        ) {
          const atom = 32 * word + lowestBit(rest);
          branches--;
          chosen.push(atom);
          solution = visit(at + 1, last);
          chosen.pop();
          barred[word]! |= 1 << atom;
          tried.push(atom);
          work += 20 + 2 * width;
        }
      let any = 0;
      for (let word = 0; word < width; word++) {
        last[word]! &= (row[word]! ^ target[word]!) & ~barred[word]!;
        any |= last[word]!;
      }
      if (any === 0) break;
    }
    for (const atom of tried) barred[atom >> 5]! &= ~(1 << atom);
    return solution;
  }

  const solution = visit(0, allowed);
  budget.spend("word", work);
  return isImpossible ? "impossible" : solution;
}
