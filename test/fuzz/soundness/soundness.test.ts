/**
 * Checks that the evaluators agree on a seeded sample of random models (a larger one with `LOCKSTEP_FULL`;
 * `npm run soundness` has no limit). Also checks that the models are nontrivial: large enough, with messages and
 * faults, and sometimes violated.
 */
import { describe, expect, it } from "vitest";
import { isFull } from "../../sample.ts";
import { compare, type Examiner } from "./compare.ts";
import { evaluators, exact, withWorkers } from "./evaluators.ts";
import { limitsOf, modelIn } from "./examine.ts";
import { shrink } from "./shrink.ts";
import { type Sample, showStatistics, statisticsOf } from "./statistics.ts";
import { modelOf } from "./whole-model.ts";

const runs = isFull ? 150 : 5;
const limits = { maxStates: 1_000, maxTime: 4 };
const seed = 104;
/** Comparing the formatted text needs a second interpreter run, which dominates the time. */
const engineOnly = { engine: evaluators.engine as Examiner };

describe("random models", () => {
  it("get the same results from every evaluator", async () => {
    const samples: Sample[] = [];
    for (let run = 0; run < runs; run++) {
      const others = run % 3 === 0 ? evaluators : engineOnly;
      const { sample, disagreements } = await compare(modelOf(seed, run), limitsOf(run, limits), others);
      expect(disagreements, `model ${run}: npm run soundness -- --only evaluators --seed ${seed} --run ${run}`).toEqual(
        [],
      );
      samples.push(sample);
    }
    // The short run has too few models for meaningful statistics.
    if (!isFull) return;
    const statistics = statisticsOf(samples);
    console.log(showStatistics(statistics));
    expect(statistics.medianStates).toBeGreaterThanOrEqual(500);
    expect(statistics.distributed).toBeGreaterThanOrEqual(0.5);
    expect(statistics.violated).toBeGreaterThanOrEqual(0.25);
    expect(statistics.errors).toBeLessThanOrEqual(0.2);
  });

  it("lower without a diagnostic, and are the same for the same seed", () => {
    for (let run = 0; run < (isFull ? 300 : 8); run++) {
      const text = modelOf(7, run);
      modelIn(text);
      expect(modelOf(7, run)).toBe(text);
    }
  });
});

describe("other engine configurations", () => {
  it("agree too: exact states, another fingerprint seed, and several workers", async () => {
    const { workers, end } = await withWorkers();
    for (let run = 0; run < (isFull ? 20 : 2); run++) {
      const { disagreements } = await compare(modelOf(seed + 1, run), limitsOf(run, limits), {
        ...exact,
        ...workers,
      });
      expect(
        disagreements,
        `model ${run}: npm run soundness -- --only evaluators --seed ${seed + 1} --run ${run}`,
      ).toEqual([]);
    }
    end();
  });
});

describe("shrinking", () => {
  it("removes everything that the predicate does not need", async () => {
    const text = modelOf(seed, 3);
    const keeps = async (candidate: string) => {
      try {
        return modelIn(candidate).processes.length > 0;
      } catch {
        return false;
      }
    };
    const small = await shrink(text, keeps, 20, () => performance.now());
    expect(small.split("\n").length).toBeLessThanOrEqual(5);
  });
});
