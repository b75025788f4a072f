/** Compares the search for a hitting set with trying every set of atoms. */
import { expect, it } from "vitest";
import { hasBit, hit } from "../../../src/lemmas/learning/hitting-set.ts";
import { randomSource, unlimited } from "./subject.ts";

const subsetsOf = (items: readonly number[], size: number): number[][] =>
  size === 0
    ? [[]]
    : items.flatMap((item, at) => subsetsOf(items.slice(at + 1), size - 1).map((rest) => [item, ...rest]));

it("finds a solution of the smallest size, and only if there is one", () => {
  const { below } = randomSource();
  // The atoms are spread over two words, and include their sign bits.
  const atoms = [0, 1, 7, 16, 30, 31, 32, 33, 45, 62, 63];
  const setOf = (items: readonly number[]) => {
    const set = new Int32Array(2);
    for (const atom of items) set[atom >> 5]! |= 1 << atom;
    return set;
  };
  const some = (items: readonly number[], percent: number) => items.filter(() => below(100) < percent);
  const outcomes = new Set<number | string>();
  for (let round = 0; round < 1000; round++) {
    const target = setOf(some(atoms, 50));
    const all = Array.from({ length: 1 + below(14) }, () => setOf(some(atoms, 50)));
    const allowed = some(atoms, 85);
    const common = some(allowed, 70);
    const required = Array.from({ length: below(3) }, () => setOf(some(atoms, 50)));
    const missed = (chosen: readonly number[]) =>
      all.find((row) => chosen.every((atom) => hasBit(row, atom) === hasBit(target, atom)));
    const isSolution = (chosen: readonly number[]) =>
      !missed(chosen) &&
      chosen.every((atom) => allowed.includes(atom)) &&
      chosen.filter((atom) => !common.includes(atom)).length <= 1 &&
      required.every((set) => chosen.some((atom) => hasBit(set, atom)));
    // The search need not find a solution with an atom that only `required` asks for.
    const isMinimal = (chosen: readonly number[]) => chosen.every((_, at) => missed(chosen.toSpliced(at, 1)));
    const rows = all.slice(0, below(all.length + 1));
    const problem = { target, rows, allowed: setOf(allowed), common: setOf(common), required, refute: missed };
    for (let size = 1; size <= 4; size++) {
      const found = hit({ ...problem, size, maxBranches: 1e9 }, unlimited());
      const where = `round ${round}, size ${size}`;
      if (found === "impossible") expect(missed(allowed), where).toBeDefined();
      else if (found) expect([isSolution(found), found.length <= size], where).toEqual([true, true]);
      else
        expect(
          subsetsOf(allowed, size).filter((one) => isSolution(one) && isMinimal(one)),
          where,
        ).toEqual([]);
      outcomes.add(typeof found === "object" ? found.length : `${found}`);
      if (found) break;
    }
  }
  expect(outcomes).toEqual(new Set([1, 2, 3, 4, "impossible", "undefined"]));
});

it("passes over a solution that the caller rejects", () => {
  const [target, row, every] = [Int32Array.of(0), Int32Array.of(0b110), Int32Array.of(0b111)];
  const problem = { target, rows: [row], allowed: every, common: every, required: [], size: 1, maxBranches: 1000 };
  expect(hit({ ...problem, refute: ([atom]) => (atom === 1 ? "rejected" : undefined) }, unlimited())).toEqual([2]);
  expect(hit({ ...problem, refute: () => "rejected" }, unlimited())).toBeUndefined();
});
