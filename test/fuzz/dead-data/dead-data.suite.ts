/** Dead-data removal changes no result of a generated model. */
import { expect, it } from "vitest";
import { deadDataOf } from "../../../src/language/ir/index.ts";
import { compareGenerated } from "../../comparisons.ts";
import { plantIn } from "../../plant-bug.ts";
import type { Sample } from "../../sample.ts";
import { modelIn } from "../soundness/examine.ts";
import { modelOf } from "../soundness/whole-model.ts";
import { type checker, compareRemoval } from "./compare.ts";
import { handshakesOf, protocolOf } from "./models.ts";
import { plantedBugs } from "./planted.ts";

const timeout = 900_000;

/** Few models of the general generator have dead data. */
function* modelsWithDeadData(seed: number) {
  for (let run = 0; run < 5000; run++) {
    const model = modelIn(modelOf(seed, run));
    if (deadDataOf(model, false)) yield model;
  }
  throw new Error("too few generated models have dead data");
}

export function deadDataTests(sample: Sample): void {
  const [batches, protocols, others] = sample.isExtended ? [10, 470, 30] : [1, 40, 5];
  for (const [batch, seed] of sample.seeds(batches).entries())
    it(`generated models have the same results without dead data (${batch + 1})`, { timeout }, async () => {
      const results = await compareGenerated(protocols, (run) => compareRemoval(modelIn(protocolOf(seed, run)), run));
      expect(results.filter(({ isMerged }) => isMerged).length).toBeGreaterThan(protocols / 3);
      const general = modelsWithDeadData(seed);
      await compareGenerated(others, (run) => compareRemoval(general.next().value, run));
    });

  const handshakes = sample.isExtended ? 300 : 15;
  for (const [batch, seed] of sample.seeds(sample.isExtended ? 2 : 1).entries())
    it(`generated handshakes have the same results without dead data (${batch + 1})`, { timeout }, async () => {
      const results = await compareGenerated(handshakes, (run) =>
        compareRemoval(modelIn(handshakesOf(seed, run)), run),
      );
      expect(results.filter(({ isMerged }) => isMerged).length).toBeGreaterThan(handshakes / 4);
    });

  for (const bug of sample.isExtended ? plantedBugs.slice(1) : plantedBugs.slice(0, 1))
    it(`the comparison notices if ${bug.what}`, { tags: "slow", timeout }, async () => {
      const planted = await plantIn<typeof checker>(".", bug, [
        "checker/driver/search/safety.ts",
        "checker/interpreter/create-machine.ts",
      ]);
      const comparing = compareGenerated(1000, (run) => compareRemoval(modelIn(protocolOf(1, run)), run, planted));
      await expect(comparing).rejects.toMatchObject({ code: "ERR_ASSERTION" });
    });
}
