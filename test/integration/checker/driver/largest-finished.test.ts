/** What an inconclusive verdict says about the size of a model: its queue, and a smaller configuration that finishes. */
import { expect, it } from "vitest";
import { callerOf } from "../../../../src/api/caller.ts";
import { jobOf } from "../../../../src/api/model-file.ts";
import { main } from "../../../../src/apps/cli/main.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import type { Verdict } from "../../../../src/checker/counterexample/index.ts";
import { defaultRequest } from "../../../../src/checker/driver/index.ts";
import { withLargestFinished } from "../../../../src/checker/driver/largest-finished.ts";
import { checkResult as check } from "../../../check-result.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

/** It has 10ᴺ states. `Unused` changes nothing. */
const dials = (more = "") => `model Dials
param N = 6
param Unused = 64
process Dial as d[1..N] ordered { durable x: 0..9 = 0 action turn when x < 9 and x < 9 * Unused { x += 1 } }
terminal when True
${more}`;

async function run(text: string, flags: string) {
  const host = createFakeHost(new Map([["test.spec", text]]));
  const exit = await main(["test.spec", "-w", "1", ...flags.split(" ")], host);
  return { exit, output: host.written.flatMap(({ stream, text }) => (stream === "output" ? text : [])).join("") };
}
const resultOf = async (text: string, flags: string) =>
  JSON.parse((await run(text, `${flags} --json`)).output).results[0];

it.each(["compiled", "interpreter"])("shows the queue, and flags that finish, with the %s engine", async (engine) => {
  const limit = `--max-states 1500 --engine ${engine}`;
  const { exit, output } = await run(dials(), limit);
  expect(exit).toBe(3);
  // The states of depth 8 are the 792 ways to divide seven turns among six dials.
  expect(output).toContain("1,716 states · 792 in the queue");
  expect(output).toContain("  largest smaller configuration that finished (1,000 states):\n    --set N=3\n");
  expect((await run(dials(), `${limit} --set N=3`)).exit).toBe(0);
});

it("gives both to the library", async () => {
  const result = await check({ file: "test.spec", text: dials() }, { maxStates: 1500, set: { Unused: 2 }, workers: 1 });
  expect(result).toMatchObject({ queue: 792, largestFinished: { set: { N: 3 }, states: 1000 } });
  expect(result.report).toContain("{ set: { Unused: 2, N: 3 } }");
});

it("counts the rest of a level in the queue if memory runs out", { tags: "slow" }, async () => {
  const { limit, states, transitions, queue } = await resultOf(dials(), "--set N=8 --max-memory 4MiB --reduce off");
  expect(limit).toBe("memory");
  // An expanded state has at most eight steps, and here hardly ever fewer than seven.
  expect(transitions / (states - queue)).toBeGreaterThan(7);
  expect(transitions / (states - queue)).toBeLessThan(8.5);
});

it.each([
  ["respects assumptions", "assume N > 2", { set: { N: 3 }, states: 1000 }],
  ["suggests nothing if no valid configuration finishes", "assume N > 4", undefined],
  ["prefers a pass", "invariant Few: N ≠ 3", { set: { N: 2 }, states: 100 }],
  ["says if all of them fail", "invariant Many: N > 3", { set: { N: 3 }, states: 1000, fails: true }],
])("%s", async (_name, more, expected) => {
  expect((await resultOf(dials(more), "--max-states 1500")).largestFinished).toEqual(expected);
});

it("lowers fault budgets", async () => {
  const text = `model Restarts
process Node as n { durable count: 0..40 = 0 on restart { count += 1 } }
fault restart { total: 40 }
terminal when True`;
  expect((await run(text, "--max-states 20")).output).toMatch(/\n {4}--fault restart\.total=1\d\n/);
});

it("says nothing about sizes after a pass, a violation or walks", async () => {
  for (const [text, flags] of [
    [dials(), "--set N=2"],
    [dials("invariant Low: d1.x < 3"), "--max-states 1500"],
    [dials(), "--simulate --walks 5"],
  ] as const)
    expect((await run(text, flags)).output).not.toMatch(/queue|smaller/);
});

it.each([
  { seconds: 7.5, queue: 900, states: 1000 },
  { seconds: 7.5, queue: 5, states: undefined },
  { seconds: 5, queue: 900, states: undefined },
])("takes time only from a search that cannot finish: %j", async ({ seconds, queue, states }) => {
  let now = 0;
  const statistics = { states: 1500, transitions: 6000, depth: 3, cut: 0, constrained: 0, queue, seconds };
  const { verdict } = await withLargestFinished(
    jobOf({ file: "test.spec", text: dials() }, {}, callerOf(run), { isSearched: true }),
    { ...defaultRequest, deadlock: true },
    new Supervisor({ ...idle, now: () => now }, { maxTime: 10 }),
    async ({ meanwhile }): Promise<{ verdict: Verdict }> => {
      now = 1000 * seconds;
      await meanwhile?.(statistics);
      return { verdict: { findings: [], properties: [], statistics, limit: "time" } };
    },
  );
  expect(verdict.largestFinished?.states).toBe(states);
});

it.each([
  ["", true],
  ["fault crash { total: 1 }", false],
])(
  "mentions partial-order reduction only if processes are independent: %j",
  { tags: "slow" },
  async (more, isShown) => {
    const { output } = await run(dials(more), "--max-states 100000 --reduce off");
    expect(output.includes("partial-order reduction")).toBe(isShown);
  },
);
