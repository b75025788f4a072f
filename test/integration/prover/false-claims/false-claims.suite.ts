/** The induction proves no claim of a random model that a search refutes. */
import { expect, it } from "vitest";
import { rolled } from "../../../fuzz/soundness/dice.ts";
import type { Sample } from "../../../sample.ts";
import { closeSolverAfterAll } from "../support.ts";
import { examine } from "./fuzzer.ts";
import { writeModel } from "./models.ts";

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
}
