/** Checks that transformations which keep the meaning of a model also keep its results. */
import { describe, expect, it } from "vitest";
import { compareGenerated } from "../../comparisons.ts";
import type { Sample } from "../../sample.ts";
import { textOf, twinOf } from "../reference/twin-model.ts";
import { rolled } from "../soundness/dice.ts";
import { modelOf } from "../soundness/whole-model.ts";
import { compareTransformed } from "./compare.ts";
import { examples } from "./examples.ts";
import { transformations } from "./transformations.ts";

export function transformationTests(sample: Sample): void {
  const seed = sample.seed(840);
  const written = Object.values(examples);
  const sources = [
    { name: "examples", count: written.length, textAt: (run: number) => written[run % written.length]! },
    { name: "reference models", count: 8, textAt: (run: number) => textOf(twinOf(seed, run)) },
    { name: "random models", count: 2, textAt: (run: number) => modelOf(seed, run) },
  ];

  describe("transformed models", () => {
    it("keep their verdicts and their numbers of states", async () => {
      const applied: string[] = [];
      let models = 0;
      for (const { name, count, textAt } of sources)
        await compareGenerated(sample.isExtended ? 20 * count : count, async (run) => {
          const comparisons = await rolled((dice) => compareTransformed(textAt(run), dice, 400), seed, run);
          for (const { transformation, text, expected, found } of comparisons) {
            expect(found, `${name}, run ${run}:\n${textAt(run)}\nafter ${transformation}:\n${text}`).toEqual(expected);
            applied.push(transformation);
          }
          models += 1;
        });
      for (const name of Object.keys(transformations))
        expect(applied.filter((one) => one === name).length, name).toBeGreaterThanOrEqual(models / 8);
    });
  });
}
