/**
 * Checks that the evaluators agree on a seeded sample of random models (a larger one with `LOCKSTEP_FULL`;
 * `npm run soundness` has no limit). Also checks that the models are nontrivial: large enough, with messages and
 * faults, and sometimes violated.
 */
// @module-tag slow
import { describe, expect, it } from "vitest";
import { standardSample } from "../../sample.ts";
import { modelIn } from "./examine.ts";
import { shrink } from "./shrink.ts";
import { evaluatorTests } from "./soundness.suite.ts";
import { modelOf } from "./whole-model.ts";

describe("shrinking", () => {
  it("removes everything that the predicate does not need", async () => {
    const text = modelOf(104, 3);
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

evaluatorTests(standardSample);
