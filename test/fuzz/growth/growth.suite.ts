/**
 * Compares the verdicts under `grow` with those of an independent evaluator. No wrong run may pass, and fewer than 1% of
 * the correct ones may fail or stay undecided. A run that needs one exact value of a parameter may have any verdict.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { conformResult } from "../../conform-result.ts";
import type { Sample } from "../../sample.ts";
import { partialOutcomeOf } from "../../unit/explore/outcomes.ts";
import { logOf } from "../../unit/traces/logs/command-run.ts";
import { rolled } from "../soundness/dice.ts";
import { CounterModel, type Event, isSame, type Shown, start, type Truth } from "./counters.ts";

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
  const { failures, undecided } = await conformResult(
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
  // If the fitter reaches sizes that are invalid, a log of nodes gets an error instead of a verdict.
  const result = await conformResult(model, { lines }, { grow }).catch((error) => {
    expect(error.message).toMatch(/error\[/);
  });
  return result?.verdict === "accepted";
});

const explored = oneByOne(async (model, run) => {
  const states = run.map(({ after }) => after);
  const { verdict } = await partialOutcomeOf({
    stores: { db: new Map([["counters", start]]) },
    nodes: {
      async client({ db }) {
        for (const state of states) await db.set("counters", state);
      },
    },
    as: ({ db }) => db.get("counters")!,
    model,
    grow,
  });
  return verdict === "holds";
});

type Subject = readonly [
  name: string,
  shown: Shown,
  check: Check,
  models: number,
  runsPerModel: number,
  isExact?: true,
];

const subjects: readonly Subject[] = [
  ["a log with keys", "arguments", byKey, 15, 8],
  ["a log with keys", "everything", byKey, 15, 8],
  ["a log of nodes", "arguments", ofNodes, 10, 2],
  ["a log of nodes", "values", ofNodes, 10, 2],
  ["explore", "changes", explored, 10, 2],
  ["a log with keys", "everything", byKey, 4, 8, true],
];

/** A run, with its true and its reported verdict. */
interface Judged {
  readonly truth: Truth;
  readonly passes: boolean;
  readonly text: string;
}

async function judge(
  [name, shown, check, , count, isExact]: Subject,
  file: string,
  seed: number,
  number: number,
): Promise<Judged[]> {
  const { model, runs } = rolled(
    (dice) => {
      const model = new CounterModel(dice, isExact);
      const all = Array.from({ length: count }, (_, run) => model.run(dice, run % 2 === 1));
      return { model, runs: all.filter((run) => run.some(({ after }) => !isSame(after, start))) };
    },
    seed,
    number,
  );
  if (runs.length === 0) return [];
  writeFileSync(file, model.text);
  return (await check(file, runs, shown)).map((passes, at) => ({
    truth: model.truthOf(runs[at]!, shown),
    passes,
    text: `${name}, which shows ${shown}:\n${model.text}${JSON.stringify(runs[at])}`,
  }));
}

export function growthTests(sample: Sample): void {
  it("the verdicts under `grow` agree with an evaluator", { timeout: 1_800_000 }, async () => {
    const folder = mkdtempSync(join(tmpdir(), "lockstep-growth-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const all: Judged[] = [];
    for (const [at, subject] of subjects.entries())
      for (let number = 0; number < (sample.isExtended ? 15 : 1) * subject[3]; number++)
        all.push(...(await judge(subject, join(folder, `counters-${at}-${number}.spec`), sample.seed(at + 1), number)));
    const [correct, wrong] = [
      all.filter(({ truth }) => truth === "correct"),
      all.filter(({ truth }) => truth === "wrong"),
    ];
    expect(wrong.filter(({ passes }) => passes)).toEqual([]);
    expect(wrong.length).toBeGreaterThan(all.length / 10);
    const rejected = correct.filter(({ passes }) => !passes).map(({ text }) => text);
    expect(rejected.length, rejected.join("\n\n")).toBeLessThan(correct.length / 100);
  });
}
