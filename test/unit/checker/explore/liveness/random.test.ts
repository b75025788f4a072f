/**
 * Tests that the automata and the reference procedure agree on random models and formulas, with both engines.
 * `LOCKSTEP_FULL` raises the number of models, and `npm run soundness` runs any number.
 */
import { describe, expect, it } from "vitest";
import { isFull } from "../../../../sample.ts";
import { check } from "./check.ts";
import { compare, type Sample } from "./compare.ts";
import { livenessModel } from "./random.ts";

const runs = isFull ? 150 : 6;
const seed = 2026;

describe("random temporal properties", () => {
  it("get the same verdict with and without automata, from both engines", async () => {
    const samples: Sample[] = [];
    for (let run = 0; samples.length < runs; run++) {
      const result = await compare(livenessModel(seed, run), run);
      if (result.kind === "left out") continue;
      const again = `model ${run}: npm run soundness -- --only behaviours --seed ${seed} --run ${run}`;
      expect(result.differences, again).toEqual([]);
      samples.push(result.sample);
    }
    // The distribution is only meaningful for a large sample.
    if (!isFull) return;
    const violated = samples.filter((sample) => sample.violated).length / samples.length;
    expect(violated).toBeGreaterThanOrEqual(0.3);
    expect(violated).toBeLessThanOrEqual(0.7);
    expect(samples.filter(({ conditions }) => conditions > 0).length / samples.length).toBeGreaterThanOrEqual(0.5);
    expect(samples.filter(({ operators }) => operators >= 3).length / samples.length).toBeGreaterThanOrEqual(0.4);
    expect(samples.filter(({ has }) => has.includes("messages")).length / samples.length).toBeGreaterThanOrEqual(0.4);
    expect(samples.filter(({ has }) => has.includes("faults")).length / samples.length).toBeGreaterThanOrEqual(0.25);
    const sizes = samples.map(({ states }) => states).sort((a, b) => a - b);
    expect(sizes[samples.length >> 1]).toBeGreaterThanOrEqual(100);
  });

  it("never hold together with their negation", async () => {
    let compared = 0;
    for (let run = 0; compared < (isFull ? 30 : 3); run++) {
      const text = livenessModel(seed + 1, run);
      // If bounds cut every fair behaviour, every property holds vacuously.
      if (/\b(constraint|bound)\b/.test(text)) continue;
      compared += 1;
      const [, wanted = ""] = /^property Wanted: (.*)$/m.exec(text) ?? [];
      const { verdict } = await check(`${text}property Contrary: ¬(${wanted})\n`);
      const holding = verdict.properties.filter((item) => item.verdict === "holds").map(({ name }) => name);
      expect(holding, `model ${run}\n${text}`).not.toEqual(["Wanted", "Contrary"]);
    }
  });
});
