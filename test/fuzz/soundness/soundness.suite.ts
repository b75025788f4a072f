/**
 * Checks that the evaluators agree on random models, and that these models are nontrivial: large enough, with messages
 * and faults, and sometimes violated.
 */
import { describe, expect, it } from "vitest";
import { compareGenerated } from "../../comparisons.ts";
import type { Sample } from "../../sample.ts";
import { compare, type Examiner } from "./compare.ts";
import { evaluators, exact, withWorkers } from "./evaluators.ts";
import { limitsOf, modelIn } from "./examine.ts";
import { showStatistics, statisticsOf } from "./statistics.ts";
import { modelOf } from "./whole-model.ts";

const limits = { maxStates: 1_000, maxTime: 4 };
/** Comparing the formatted text needs a second interpreter run, which dominates the time. */
const engineOnly = { engine: evaluators.engine as Examiner };

export function evaluatorTests(sample: Sample): void {
  const seed = sample.seed(104);
  const runs = sample.isExtended ? 150 : 5;

  describe("random models", () => {
    it("get the same results from every evaluator", async () => {
      const samples = await compareGenerated(runs, async (run) => {
        const others = run % 3 === 0 ? evaluators : engineOnly;
        const { sample: measured, disagreements } = await compare(modelOf(seed, run), limitsOf(run, limits), others);
        expect(
          disagreements,
          `model ${run}: npm run soundness -- --only evaluators --seed ${seed} --run ${run}`,
        ).toEqual([]);
        return measured;
      });
      // The standard sample has too few models for meaningful statistics.
      if (!sample.isExtended) return;
      const statistics = statisticsOf(samples);
      console.log(showStatistics(statistics));
      // The seed varies, so a share may differ from the generator's probability by four standard errors.
      const margin = (share: number) => 4 * Math.sqrt((share * (1 - share)) / samples.length);
      const large = samples.filter(({ findings }) => findings.states >= 500).length / samples.length;
      expect(large).toBeGreaterThanOrEqual(0.5 - margin(0.5));
      expect(statistics.distributed).toBeGreaterThanOrEqual(0.5 - margin(0.5));
      expect(statistics.violated).toBeGreaterThanOrEqual(0.25 - margin(0.25));
      expect(statistics.errors).toBeLessThanOrEqual(0.2 + margin(0.2));
    });

    it("lower without a diagnostic, and are the same for the same seed", () => {
      for (let run = 0; run < (sample.isExtended ? 300 : 8); run++) {
        const text = modelOf(sample.seed(7), run);
        modelIn(text);
        expect(modelOf(sample.seed(7), run)).toBe(text);
      }
    });
  });

  describe("other engine configurations", () => {
    it("agree too: exact states, another fingerprint seed, and several workers", async () => {
      const { workers, end } = await withWorkers();
      await compareGenerated(sample.isExtended ? 20 : 2, async (run) => {
        const { disagreements } = await compare(modelOf(seed + 1, run), limitsOf(run, limits), {
          ...exact,
          ...workers,
        });
        expect(
          disagreements,
          `model ${run}: npm run soundness -- --only evaluators --seed ${seed + 1} --run ${run}`,
        ).toEqual([]);
      });
      end();
    });
  });
}
