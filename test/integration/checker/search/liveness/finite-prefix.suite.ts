/** Compares refutation by finite prefixes with the reference procedure, on random formulas. */
import { expect, it } from "vitest";
import { compareGenerated } from "../../../../comparisons.ts";
import type { Sample } from "../../../../sample.ts";
import { compare } from "./compare.ts";
import { edgeModel } from "./random-edges.ts";

export function finitePrefixTests(sample: Sample): void {
  const runs = sample.isExtended ? 1000 : 40;

  it("random formulas at random boundaries agree with the reference procedure", { tags: "slow" }, async () => {
    const samples = await compareGenerated(runs, async (run) => {
      const text = edgeModel(sample.seed(2026), run);
      const result = await compare(text, 0);
      expect(result.differences, `model ${run}\n${text}`).toEqual([]);
      return result.sample;
    });
    expect(samples.filter(({ isRefutedByPrefix }) => isRefutedByPrefix).length / samples.length).toBeGreaterThan(0.1);
  });
}
