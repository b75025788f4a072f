/**
 * Tests the models in `models/known-bugs`. Each must differ from the correct model in one documented declaration. Its
 * saved trace must reproduce the expected violation, and must not reproduce on the correct model.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { readDocument, replay, runScenario } from "../../../src/checker/counterexample/index.ts";
import { checkExpectation } from "../../../src/checker/driver/selection/expectation.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { expectationText } from "../../../src/output/report/index.ts";
import {
  configurationsOf,
  machineOf,
  modelOf,
  modelOfUnit,
  root,
  savedTraces,
  textsOf,
  textUnitOf,
  unitOf,
} from "./model.ts";
import { verdictOf } from "./verdicts.ts";

const folder = "models/known-bugs";
const bugs = readdirSync(join(root, folder)).filter((name) => name.endsWith(".spec"));

describe.each(bugs)(`${folder}/%s`, (name) => {
  const path = `${folder}/${name}`;
  const [, correct = "no base"] = textsOf(path);
  const saved = join(root, savedTraces(name)[0] ?? "");

  it("differs from the correct model in one documented declaration", () => {
    const { variant, declarations } = textUnitOf(path);
    const [opened, ...others] = variant?.edits ?? [];
    if (opened?.kind !== "open process") throw new Error("the change must be inside a process");
    const [change, ...further] = opened.edits;
    const said = declarations.filter(({ kind }) => kind !== "property" && kind !== "run" && kind !== "check");
    expect([...others, ...further, ...opened.body, ...said].map(({ kind }) => kind)).toEqual([]);
    expect(change?.kind === "replace" && change.by.doc).toContain("The bug");
  });

  for (const { name: config, checks, outcomes } of configurationsOf(path)) {
    it(`${config}: has the expected verdict`, { tags: "slow" }, async () => {
      const model = modelOf(path, { config });
      const verdict = await verdictOf(model, { only: checks });
      const { found, expected } = expectationText(checkExpectation(outcomes, verdict), verdict);
      expect(found).toBe(expected);
    });
  }

  const machine = machineOf(path);
  it.each(machine.model.runs.map((run) => [run.name, run] as const))("passes the scenario %s", (_, run) => {
    expect(runScenario(machine, run).failure?.message).toBeUndefined();
  });

  it("has a saved trace that does not reproduce on the correct model", () => {
    expect(existsSync(saved)).toBe(true);
    const opened = readDocument(readFileSync(saved, "utf8"));
    if ("failure" in opened) throw new Error(opened.failure);
    const { document, origin } = opened;
    expect(replay(document, origin, machine)).toEqual({ kind: "confirmed", finding: expect.anything(), notes: [] });
    const settings = configurationsOf(path).find(({ name: config }) => config === "default")?.settings ?? [];
    const right = createMachine(modelOfUnit(correct, unitOf(correct), settings));
    expect(replay(document, origin, right).kind).not.toBe("confirmed");
  });
});
