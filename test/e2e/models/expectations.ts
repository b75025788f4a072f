/** Compares the verdicts of the bundled models with their `expect` clauses. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { checkExpectation } from "../../../src/checker/driver/expectation.ts";
import { expectationText } from "../../../src/output/report/index.ts";
import { type configurationsOf, membersOf, modelOf, root } from "./model.ts";
import { verdictOf } from "./verdicts.ts";

export const specs = (folder: string) =>
  readdirSync(join(root, folder))
    .filter((name) => name.endsWith(".spec"))
    .map((name) => `${folder}/${name}`);
const folders = ["models", "models/as-written", "models/backend", "models/guarded"];
export const models = folders.flatMap(specs);

const minDeepStates = 1_000_000;

export async function expectVerdict(path: string, own: ReturnType<typeof configurationsOf>[number]): Promise<void> {
  const { name, checks, outcomes, family } = own;
  for (const settings of membersOf(path, own)) {
    const model = modelOf(path, { config: name, settings });
    const verdict = await verdictOf(model, { only: checks });
    const { expected, found, met } = expectationText(checkExpectation(outcomes, verdict), verdict);
    expect(outcomes.length).toBeGreaterThan(0);
    expect(met, `${settings} expected ${expected}; found ${found}`).toBe(true);
    if (path.startsWith("models/guarded/")) expect(verdict.properties.filter(({ heldUp }) => heldUp)).toEqual([]);
    if (name === "deep" && !family && verdict.statistics.states < minDeepStates) {
      // That search may have counted orbits, each of which stands for several states.
      const unreduced = await verdictOf(model, { only: checks, symmetry: false, maxStates: minDeepStates });
      expect(unreduced.statistics.states).toBeGreaterThanOrEqual(minDeepStates);
    }
  }
}
