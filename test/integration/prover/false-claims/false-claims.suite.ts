/** The induction proves no claim of a random model that a search refutes. */
import { expect, it } from "vitest";
import { rolled } from "../../../fuzz/soundness/dice.ts";
import type { Sample } from "../../../sample.ts";
import { closeSolverAfterAll } from "../support.ts";
import { examine } from "./fuzzer.ts";
import { writeModel } from "./models.ts";
import { examineFlawed, examineSound } from "./progress-fuzzer.ts";
import { writeProgressModel } from "./progress-models.ts";

export function falseClaimTests(sample: Sample): void {
  closeSolverAfterAll();
  const [batches, runs] = sample.isExtended ? [10, 200] : [1, 25];

  it.each(sample.seeds(batches))("proves no false claim of the random models of batch %$", async (seed) => {
    let count = 0;
    for (let run = 0; run < runs; run++) {
      const text = rolled(writeModel, seed, run);
      const { asked, proved } = await examine(text);
      expect(proved, text).toEqual([]);
      count += asked.length;
    }
    expect(count).toBeGreaterThan(runs / 3);
  });

  it.for(sample.seeds(batches))("proves no false claim of progress in batch %$", async (seed, { annotate }) => {
    const counts = { models: sample.isExtended ? 50 : 12, asked: 0, nearMisses: 0, controls: 0, provedControls: 0 };
    for (let run = 0; run < counts.models; run++) {
      const text = rolled(writeProgressModel, seed, run);
      const { asked, nearMisses, proved } = await examineFlawed(text);
      expect(proved, text).toEqual([]);
      counts.asked += asked.length;
      counts.nearMisses += nearMisses.length;
      // A few proofs without the flaw show that the effort is enough to prove something.
      if (counts.provedControls >= counts.models / 10) continue;
      const control = await examineSound(text, nearMisses);
      expect(control.refuted, text).toEqual([]);
      counts.controls += nearMisses.length;
      counts.provedControls += control.proved.length;
    }
    await annotate(JSON.stringify(counts));
    expect(counts.provedControls).toBeGreaterThanOrEqual(counts.models / 10);
  });
}
