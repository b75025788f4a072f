/**
 * Searches random models with and without symmetry reduction. Most of them refer to their members in several ways. If a
 * result depends on the order of members, the checker falls back to a full search (see docs/symmetry.md), and there is
 * nothing to compare.
 */
import { expect, it } from "vitest";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { modelOf } from "../../../../fuzz/soundness/whole-model.ts";
import { isFull } from "../../../../sample.ts";
import { compareReduced } from "./comparison.ts";

const runs = isFull ? 100 : 24;
const seed = 31;

it("random models get the same verdicts with and without symmetry reduction", async () => {
  let reduced = 0;
  let counted = 0;
  let violated = 0;
  for (let run = 0; run < runs; run++) {
    const { sorts, differences, orbits, verdict } = await compareReduced(modelIn(modelOf(seed, run)), 1_500, 600);
    expect(differences, `npm run soundness -- --only symmetry --seed ${seed} --run ${run}`).toEqual([]);
    if (sorts.length > 0) reduced += 1;
    if (orbits !== undefined) counted += 1;
    if (!["", "holds", "inconclusive"].includes(verdict)) violated += 1;
  }
  expect(reduced).toBeGreaterThanOrEqual(runs / 3);
  expect(counted).toBeGreaterThanOrEqual(runs / 24);
  expect(violated).toBeGreaterThanOrEqual(runs / 24);
});
