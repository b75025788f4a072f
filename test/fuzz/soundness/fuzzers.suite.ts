/** Runs each fuzzer of `npm run soundness` on a fixed number of inputs. */
import { afterAll, expect, it } from "vitest";
import { compareGenerated } from "../../comparisons.ts";
import type { Sample } from "../../sample.ts";
import { endWorkers, examinations } from "./examinations.ts";

export function fuzzerTests(sample: Sample): void {
  afterAll(endWorkers);

  for (const { name, look, batchSize } of examinations)
    for (const [at, seed] of sample.seeds(sample.isExtended ? 3 : 1).entries())
      it(`the fuzzer \`${name}\` finds no difference in batch ${at + 1}`, () =>
        compareGenerated(batchSize, async (run) => {
          const finding = await look(seed, run);
          const again = `npm run soundness -- --only ${name} --seed ${seed} --run ${run}`;
          expect(finding?.differences ?? [], again).toEqual([]);
        }));
}
