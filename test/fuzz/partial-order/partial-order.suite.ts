/** Partial-order reduction changes no verdict of a generated model. */
import { expect, it } from "vitest";
import { searchReduced } from "../../../src/checker/partial-order/index.ts";
import { compareGenerated } from "../../comparisons.ts";
import { plantIn } from "../../plant-bug.ts";
import type { Sample } from "../../sample.ts";
import { handshakesOf, protocolOf } from "../dead-data/models.ts";
import { rolled } from "../soundness/dice.ts";
import { modelIn } from "../soundness/examine.ts";
import { modelOf } from "../soundness/whole-model.ts";
import { compareChecks, compareSearches } from "./compare.ts";
import { looseModelOf } from "./models.ts";
import { plantedBugs } from "./planted.ts";
import { targetsOf } from "./targets.ts";

const timeout = 900_000;

/** The texts of one generated model: without properties, and with each of its targets. */
function variantsOf(seed: number, run: number): readonly string[] {
  const text = looseModelOf(seed, run);
  const targets = rolled((dice) => targetsOf(modelIn(text), dice), seed, run);
  return [text, ...targets.map((target) => `${text}\n${target}`)];
}

async function compareVariants(seed: number, run: number, search = searchReduced) {
  const results = [];
  for (const text of variantsOf(seed, run))
    results.push(
      await compareSearches(modelIn(text), text.includes("terminal when"), search).catch((error) => {
        error.message += `\n${text}`;
        throw error;
      }),
    );
  return results;
}

export function partialOrderTests(sample: Sample): void {
  const [batches, loose, others] = sample.isExtended ? [5, 400, 40] : [1, 30, 6];
  for (const [batch, seed] of sample.seeds(batches).entries()) {
    it(`the reduced search agrees with the full search (${batch + 1})`, { timeout }, async () => {
      const results = (await compareGenerated(loose, (run) => compareVariants(seed, run))).flat();
      expect(results.filter(({ isReduced }) => isReduced).length).toBeGreaterThan(loose / 2);
      expect(results.filter(({ isDecided, holds }) => isDecided && !holds).length).toBeGreaterThan(loose);
    });

    it(`checks with symmetry and dead data agree too (${batch + 1})`, { tags: "slow", timeout }, async () => {
      const looseVariantOf = (_: number, run: number) =>
        variantsOf(seed, run).at(-1 - (run % 3)) ?? looseModelOf(seed, run);
      const results = [];
      for (const textOf of [looseVariantOf, protocolOf, handshakesOf, modelOf])
        results.push(...(await compareGenerated(others, (run) => compareChecks(modelIn(textOf(seed, run)), run))));
      expect(results.filter(({ isUsed }) => isUsed).length).toBeGreaterThan(others);
    });
  }

  for (const bug of sample.isExtended ? plantedBugs.slice(2) : plantedBugs.slice(0, 2))
    it(`the comparison notices if ${bug.what}`, { tags: "slow", timeout }, async () => {
      const planted = await plantIn<{ searchReduced: typeof searchReduced }>("checker/partial-order", bug);
      const comparing = compareGenerated(3000, (run) => compareVariants(1, run, planted.searchReduced));
      await expect(comparing).rejects.toMatchObject({ code: "ERR_ASSERTION" });
    });
}
