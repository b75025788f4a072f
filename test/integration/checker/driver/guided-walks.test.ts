/** Guided walks, alone and at the limits of an exhaustive check. */
// @module-tag slow
import { resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { callerOf } from "../../../../src/api/caller.ts";
import { libraryEnvironment } from "../../../../src/api/environment.ts";
import { jobOf } from "../../../../src/api/model-file.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { defaultRequest, prepareCheck } from "../../../../src/checker/driver/index.ts";
import { resultOfSearch } from "../../../../src/checker/driver/job/job-result.ts";
import { WalksInSearch } from "../../../../src/checker/driver/job/walks-at-limit.ts";
import { simulateModel } from "../../../../src/checker/driver/walks/simulate.ts";
import type { CheckOptions } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { machineOf } from "../../../unit/checker/interpreter/spec.ts";
import { usualRequest } from "../../../unit/checker/search/liveness/check.ts";
import { bundleWorker } from "../../../unit/checker/search/worker-bundle.ts";

/** A wrong digit resets the lock, and the dials make the levels of a search wide. */
const lock = `model Lock
state right: 0..12 = 0
action enter(digit in 0..5) when right < 12 { right := if digit = right mod 6 then right + 1 else 0 }
process Dial as d[1..8] ordered { durable x: 0..99 = 0 action turn(by_ in 1..9) when right < 12 { x := (x + by_) mod 100 } }
`;
const text = `${lock}invariant Closed: right < 12`;
const guided = { simulate: true, guided: true, workers: 1 };

it("finds a bug that plain walks miss, and shrinks its trace", async () => {
  expect((await check({ file: "test.spec", text }, { ...guided, guided: false, walks: 1000 })).verdict).toBe(
    "inconclusive",
  );
  const result = await check({ file: "test.spec", text }, { ...guided, walks: 1000 });
  expect(result).toMatchObject({ verdict: "violated", shortest: false });
  expect(result.report).toMatch(/\b12 steps(?!, shortest)/);
});

it.each([
  ["deadlock", "invariant Viewed: right ≥ 0"],
  ["violated", "step invariant Low: right + old(right) < 20"],
  ["error", "invariant Divides: 1 div (10 - right) ≥ 0"],
  ["inconclusive", "invariant Closed: right < 12 constraint right < 5"],
])("reports %s", async (verdict, more) => {
  expect((await check({ file: "test.spec", text: lock + more }, { ...guided, walks: 1500 })).verdict).toBe(verdict);
});

it("builds the trace if only an action that the walk did not draw overflows a buffer", async () => {
  const text = `model Wide
state x: 0..1 = 0
state total: 0..200 = 0
action wide when total = 0 { for i in 1..200 { pick one in 1..1 total += one } }
action go when x = 0 { x := 1 }
invariant Stays: x = 0`;
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const { verdict, trace } = await check({ file: "test.spec", text }, { ...guided, walks: 1, seed });
    expect([verdict, trace?.steps.length]).toEqual(["violated", 1]);
  }
});

it("finds Raft's figure 8 at generous bounds", async () => {
  const set = { MaxTerm: 5, MaxElections: 6, MaxLog: 2, InFlight: 3 };
  const result = await check(resolve("models/known-bugs/raft-figure-8.spec"), { ...guided, set, walks: 20_000 });
  expect(result.property).toBe("LeaderCompleteness");
});

it("takes the same walks with any number of workers", async () => {
  const { startWorker, end } = await bundleWorker();
  onTestFinished(end);
  const computer = { ...libraryEnvironment(undefined).computer!, startWorker };
  const run = async (workers: number) =>
    (
      await simulateModel(
        machineOf(text),
        { ...usualRequest, guided: true, workers },
        new Supervisor({ ...idle, computer }),
      )
    ).simulation;
  const alone = await run(1);
  expect(alone.found?.walk).toBeGreaterThan(128);
  expect(await run(3)).toEqual(alone);
});

it("follows a search that runs out of memory, with a trace that can be repeated", async () => {
  const result = await check({ file: "test.spec", text }, { workers: 1, maxMemory: 2 ** 24 });
  expect(result).toMatchObject({ verdict: "violated", limit: "memory", shortest: false });
  expect(result.trace).toEqual((await check({ file: "test.spec", text }, guided)).trace);
});

it.each<CheckOptions>([{ maxStates: 1000 }, { maxDepth: 3 }, { maxDepth: 12, maxMemory: 2 ** 24 }])(
  "stays within %j",
  async (limits) => {
    expect((await check({ file: "test.spec", text }, { workers: 1, ...limits })).verdict).toBe("inconclusive");
  },
);

it.each([
  { seconds: 9, queue: 500, limit: "time", findings: 1 },
  { seconds: 9, queue: 500, limit: "interrupted", findings: 1 },
  { seconds: 9, queue: 500, limit: "states", findings: 1 },
  { seconds: 5, queue: 500, limit: "time", findings: 0 },
  { seconds: 9, queue: 5, limit: "time", findings: 0 },
  { seconds: 9, queue: 500, limit: undefined, findings: 0 },
] as const)(
  "gets the end of the time limit only from a search that cannot finish: %j",
  async ({ seconds, queue, limit, findings }) => {
    let now = 0;
    const statistics = { states: 1000, transitions: 1000, depth: 3, cut: 0, constrained: 0, queue, seconds };
    const job = jobOf({ file: "test.spec", text }, {}, callerOf(check), { isSearched: true });
    const prepared = prepareCheck(job, defaultRequest, new Supervisor({ ...idle, now: () => now }, { maxTime: 10 }));
    const walks = new WalksInSearch(prepared);
    now = 1000 * seconds;
    await walks.beforeTimeLimit.meanwhile?.(statistics);
    const searched = { machine: prepared.machine, verdict: { findings: [], properties: [], statistics, limit } };
    const { verdict } = await walks.addTo(resultOfSearch(job, searched));
    expect(verdict.findings).toHaveLength(findings);
  },
);

it("rejects options that do not apply", async () => {
  await expect(check({ file: "test.spec", text }, { guided: true })).rejects.toThrow("`guided` requires `simulate`");
  await expect(check({ file: "test.spec", text }, { ...guided, maxStates: 5 })).rejects.toThrow(
    "`simulate` cannot be combined with `maxStates`",
  );
});
