/** Compares temporal verdicts with and without symmetry reduction, on random models. */
import { expect, it } from "vitest";
import { compareGenerated } from "../../../../comparisons.ts";
import type { Sample } from "../../../../sample.ts";
import { compareBehaviours } from "../../../../unit/checker/engine/symmetry/behaviours.ts";
import { symmetricModel } from "./random-symmetric-models.ts";

export function symmetricBehaviourTests(sample: Sample): void {
  it("random models get the same verdicts with and without symmetry reduction", { tags: "slow" }, async () => {
    // The fuzzer `crowds` has the same generator, and uses the first three seeds.
    const seed = sample.seed(4);
    await compareGenerated(sample.isExtended ? 200 : 6, async (run) => {
      const again = `npm run soundness -- --only crowds --seed ${seed} --run ${run}`;
      expect(await compareBehaviours(symmetricModel(seed, run), run % 10 === 9), again).toEqual([]);
    });
  });
}
