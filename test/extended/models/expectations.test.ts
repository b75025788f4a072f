/** Checks the `deep` configuration of each bundled model. */
import { expect, it } from "vitest";
import { checkExpectation } from "../../../src/checker/driver/selection/expectation.ts";
import { expectationText } from "../../../src/output/report/index.ts";
import { models } from "../../e2e/models/expectations.ts";
import { configurationsOf, membersOf, modelOf } from "../../e2e/models/model.ts";
import { verdictOf } from "../../e2e/models/verdicts.ts";

const minDeepStates = 1_000_000;

async function expectVerdict(path: string, own: ReturnType<typeof configurationsOf>[number]): Promise<void> {
  const { name, checks, outcomes, family } = own;
  for (const settings of membersOf(path, own)) {
    const model = modelOf(path, { config: name, settings });
    const verdict = await verdictOf(model, { only: checks });
    const { expected, found, met } = expectationText(checkExpectation(outcomes, verdict), verdict);
    expect(outcomes.length).toBeGreaterThan(0);
    expect(met, `${settings} expected ${expected}; found ${found}`).toBe(true);
    if (path.startsWith("models/guarded/")) expect(verdict.properties.filter(({ heldUp }) => heldUp)).toEqual([]);
    if (!family && verdict.statistics.states < minDeepStates) {
      // That search may have counted orbits, each of which stands for several states.
      const unreduced = await verdictOf(model, { only: checks, symmetry: false, maxStates: minDeepStates });
      expect(unreduced.statistics.states).toBeGreaterThanOrEqual(minDeepStates);
    }
  }
}

for (const path of models)
  for (const own of configurationsOf(path).filter(({ name }) => name === "deep"))
    it(`${path} deep: has the expected verdict`, () => expectVerdict(path, own));
