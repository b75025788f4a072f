/**
 * Tests that two-phase commit has the known number of orbits under permutation of its managers, without enumerating all
 * N! permutations.
 */
import { describe, expect, it } from "vitest";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelOf } from "../../../../e2e/models/model.ts";
import { exploreReduced } from "../../../../unit/checker/engine/symmetry/comparison.ts";

const counts: readonly (readonly [number, number])[] = [
  [3, 80],
  [4, 166],
  [5, 314],
  [6, 553],
  [7, 920],
  [8, 1461],
  [9, 2232],
  [10, 3300],
  ...([[20, 54_922]] as const),
];

describe("two-phase commit with symmetry reduction", () => {
  it.each(counts)("with %i managers has %i orbits", async (managers, orbits) => {
    const model = modelOf("bench/models/two-phase-commit.spec", { settings: `Managers = ${managers}` });
    const { sorts } = symmetryOf(model);
    expect(sorts.map(({ name }) => name)).toEqual(["ResourceManager"]);
    const outcome = await exploreReduced(createMachine(model), sorts);
    expect(outcome.kind).toBe("holds");
    expect(outcome.statistics.states).toBe(orbits);
  });
});
