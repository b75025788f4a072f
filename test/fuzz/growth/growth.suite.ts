/**
 * Compares the verdicts under `grow` with those of an independent evaluator. No wrong run may pass, and fewer than 1% of
 * the correct ones may fail or stay undecided. A run that needs one exact value of a parameter may have any verdict.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { conform } from "../../../src/index.ts";
import type { Sample } from "../../sample.ts";
import { outcomeOf } from "../../unit/explore/outcomes.ts";
import { logOf } from "../../unit/traces/logs/command-run.ts";
import { rolled } from "../soundness/dice.ts";
import { CounterModel, type Event, isSame, type Shown, start } from "./counters.ts";

type Run = readonly Event[];
/** Returns for each run whether it passes. */
type Check = (model: string, runs: readonly Run[], shown: Shown) => Promise<readonly boolean[]>;

const grow = ["A", "B"];

const lineOf = ({ action, c, after }: Event, shown: Shown) => ({
  action: `a${action}`,
  ...(shown !== "values" && { args: { c } }),
  ...(shown !== "arguments" && { set: after }),
});

const byKey: Check = async (model, runs, shown) => {
  const lines = runs.flatMap((run, key) => run.map((event) => ({ key: `k${key}`, ...lineOf(event, shown) })));
  const { failures, undecided } = await conform(
    model,
    { lines },
    { grow, mapping: { read: (line) => line, repeats: false } },
  );
  const others = [...failures, ...undecided].flatMap(({ keys }) => keys);
  return runs.map((_, key) => !others.includes(`k${key}`));
};

const oneByOne =
  (passes: (model: string, run: Run, shown: Shown) => Promise<boolean>): Check =>
  async (model, runs, shown) => {
    const verdicts: boolean[] = [];
    for (const run of runs) verdicts.push(await passes(model, run, shown));
    return verdicts;
  };

const ofNodes = oneByOne(async (model, run, shown) => {
  const events = run.map((event) => ({ node: "app", ...lineOf(event, shown) }));
  const lines = logOf("Counters", ["app"], events, { args: shown !== "values" })
    .trim()
    .split("\n");
  return (await conform(model, { lines }, { grow })).verdict === "accepted";
});

const explored = oneByOne(async (model, run) => {
  const states = run.map(({ after }) => after);
  const { verdict } = await outcomeOf({
    stores: { db: new Map([["counters", start]]) },
    nodes: {
      async client({ db }) {
        for (const state of states) await db.set("counters", state);
      },
    },
    as: ({ db }) => db.get("counters")!,
    model,
    grow,
    strict: true,
  });
  return verdict === "holds";
});

const subjects: readonly (readonly [string, Shown, Check, models: number, runs: number])[] = [
  ["a log with keys", "arguments", byKey, 15, 8],
  ["a log with keys", "everything", byKey, 15, 8],
  ["a log of nodes", "arguments", ofNodes, 10, 2],
  ["a log of nodes", "values", ofNodes, 10, 2],
  ["explore", "changes", explored, 10, 2],
];

export function growthTests(sample: Sample): void {
  for (const [at, [subject, shown, check, models, runsPerModel]] of subjects.entries())
    it(`${subject}, which shows ${shown}, agrees with an evaluator`, { timeout: 900_000 }, async ({ annotate }) => {
      const folder = mkdtempSync(join(tmpdir(), "lockstep-growth-"));
      onTestFinished(() => rmSync(folder, { recursive: true }));
      const counts = { correct: 0, exact: 0, wrong: 0 };
      const mistakes = { correct: [] as string[], wrong: [] as string[] };
      for (let number = 0; number < (sample.isExtended ? 15 : 1) * models; number++) {
        const { model, runs } = rolled(
          (dice) => {
            const model = new CounterModel(dice);
            const all = Array.from({ length: runsPerModel }, (_, run) => model.run(dice, run % 2 === 1));
            return { model, runs: all.filter((run) => run.some(({ after }) => !isSame(after, start))) };
          },
          sample.seed(at + 1),
          number,
        );
        if (runs.length === 0) continue;
        const file = join(folder, `counters-${number}.spec`);
        writeFileSync(file, model.text);
        for (const [run, passes] of (await check(file, runs, shown)).entries()) {
          const truth = model.truthOf(runs[run]!, shown);
          counts[truth]++;
          if (truth !== "exact" && passes !== (truth === "correct"))
            mistakes[truth].push(model.text + JSON.stringify(runs[run]));
        }
      }
      await annotate(`${JSON.stringify(counts)}; correct runs that did not pass: ${mistakes.correct.length}`);
      expect(mistakes.wrong).toEqual([]);
      expect(mistakes.correct.length, mistakes.correct.join("\n\n")).toBeLessThan(counts.correct / 100);
      expect(counts.wrong).toBeGreaterThan(0);
    });
}
