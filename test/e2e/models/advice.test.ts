/** Adds the fairness that the counterexamples of the bundled models suggest. No bound may then hide their bugs. */
import { expect, it } from "vitest";
import { explainFinding } from "../../../src/checker/counterexample/index.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { expectedViolations } from "../../../src/language/ir/index.ts";
import { parse } from "../../../src/language/syntax/index.ts";
import { models, specs } from "./expectations.ts";
import { configurationsOf, modelOfUnit, unitOf } from "./model.ts";
import { verdictOf } from "./verdicts.ts";

/** These checks show what happens without exactly this assumption: a partition lasts, or a transaction starves. */
const withheldFairness = [
  "models/cap.spec waits: fair weak heal",
  "models/multi-primary.spec unavailable: fair weak heal",
  "models/optimistic-transactions.spec starves: fair strong Transaction.validate",
];

it("suggested fairness leaves the known liveness bugs visible", { tags: "slow" }, async () => {
  const removed: string[] = [];
  let applied = 0;
  for (const path of [...models, ...specs("models/known-bugs")])
    for (const configuration of configurationsOf(path)) {
      const only = expectedViolations(configuration);
      if (!only || configuration.family) continue;
      const unit = unitOf(path);
      const modelWith = (line: string) => {
        const added = parse({ path: "hint", text: `model Hint ${line}` }).value!.units[0]!.declarations;
        return modelOfUnit(path, { ...unit, declarations: [...unit.declarations, ...added] }, configuration.settings);
      };
      const model = modelWith("");
      if (!model.behaviours.properties.some(({ name }) => only.some((one) => name.endsWith(one)))) continue;
      const [finding] = (await verdictOf(model, { only, maxStates: 300_000 })).findings;
      const missing = finding && explainFinding(finding, createMachine(model)).missingFairness;
      for (const target of missing?.targets ?? []) {
        const line = `fair ${missing!.strength} ${target}`;
        const { findings, properties } = await verdictOf(modelWith(line), { only });
        expect(
          properties.filter(({ heldUp }) => heldUp).map(({ name }) => name),
          `${path}: ${line}`,
        ).toEqual([]);
        if (findings.length === 0) removed.push(`${path} ${configuration.name}: ${line}`);
        applied += 1;
      }
    }
  expect(applied).toBeGreaterThan(5);
  expect(removed).toEqual(withheldFairness);
});
