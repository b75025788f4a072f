/** Temporal properties are still searched for violations when a limit stops a search, and after random walks. */

import { describe, expect, it } from "vitest";
import { callerOf } from "../../../../src/api/caller.ts";
import { jobOf } from "../../../../src/api/model-file.ts";
import { main } from "../../../../src/apps/cli/main.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { defaultRequest, prepareCheck } from "../../../../src/checker/driver/index.ts";
import { resultOfSearch } from "../../../../src/checker/driver/job/job-result.ts";
import { LassoSearch } from "../../../../src/checker/driver/job/liveness-at-limit.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { standardSample } from "../../../sample.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { repeatCommand } from "../../../verdict-text.ts";
import { partialGraphTests } from "./liveness-at-limit.suite.ts";

partialGraphTests(standardSample);

/** Eight dials with 10⁸ states. Every fair run turns all of them to the end. */
const dials = (more: string, turn = "x += 1") => `model Dials
process Dial as d[1..8] ordered { durable x: 0..9 = 0 action turn when x < 9 { ${turn} } }
define total = sum(p.x for p in Dial)
terminal when True
fair weak Dial.turn
${more}`;
const ends = "property Ends: eventually total = 72";
/** Its only lasso is the last state, after 72 steps. */
const deep = dials("property Exceeds: eventually total > 72");
/** The first steps can be undone forever. */
const shallow = dials(ends, "pick next in (if x = 1 then {0, 2} else {x + 1}); x := next");

async function output(text: string, flags: string): Promise<string> {
  const host = createFakeHost(new Map([["test.spec", text]]), { columns: 200 });
  await main(["test.spec", "-w", "1", ...flags.split(" ")], host);
  return host.written.flatMap(({ stream, text }) => (stream === "output" ? text : [])).join("");
}
const run = async (text: string, flags: string) => JSON.parse(await output(text, `${flags} --json`)).results[0];
const limits = [
  "--max-states 2000",
  "--max-states 800 --engine interpreter",
  "--simulate --walks 20",
  "--simulate --guided --walks 20",
];

describe.each(limits)("with %s", (options) => {
  it("finds a lasso at the end of the workload", async () => {
    const result = await run(deep, options);
    expect(result).toMatchObject({ verdict: "violated", property: "Exceeds", shortest: false });
    expect(result.trace.states).toHaveLength(73);
  });

  it("takes no unexplored state for the end of a run", async () => {
    expect(await run(dials(ends), options)).toMatchObject({ verdict: "inconclusive" });
  });
});

it("finds a lasso among the states within the depth limit, and none beyond it", async () => {
  const text = `model Loop
state x: 0..99 = 0
action up when x < 99 { x += 1 }
action back when x = 5 { x := 4 }
terminal when True
fair weak up
property Ends: eventually x = 99`;
  expect(await run(text, "--max-depth 6")).toMatchObject({ verdict: "violated", limit: "depth" });
  expect(await run(text, "--max-depth 5")).toMatchObject({ verdict: "inconclusive", limit: "depth" });
});

it("finds a lasso after memory has run out", { tags: "slow" }, async () => {
  expect(await run(deep, "--max-memory 8MiB")).toMatchObject({ verdict: "violated", limit: "memory" });
});

describe.each(["compiled", "interpreter"] as const)("beyond the limit of the %s engine", (engine) => {
  const limit = `--max-states 800 --engine ${engine}`;

  it("takes no failing step for the end of a run", async () => {
    const text = dials(ends, 'assert x < 8, "x is low"  x += 1');
    expect(await run(text, limit)).toMatchObject({ verdict: "inconclusive" });
  });

  it("ends a part before a predicate that fails", async () => {
    const text = dials("property Ends: eventually 1 div (40 - total) = 7");
    expect(await run(text, limit)).toMatchObject({ verdict: "inconclusive" });
  });

  it("finds a state from which a goal is out of reach", async () => {
    const text = dials("invariant Open: canReach(total < 72)");
    expect(await run(text, limit)).toMatchObject({ verdict: "violated", property: "Open" });
  });

  it("checks the fairness of a refinement", async () => {
    const refining = (last: number) => `model Counter
state count: 0..99 = 0
action add when count < ${last} { count += 1 }
terminal when True
fair weak add
${dials("refines Counter with { count = total }")}`;
    const options = `--model Dials ${limit}`;
    expect(await run(refining(73), options)).toMatchObject({ verdict: "violated" });
    expect(await run(refining(72), options)).toMatchObject({ verdict: "inconclusive" });
  });
});

it.each([
  { seconds: [5], limit: "time", findings: 0 },
  { seconds: [5, 7], limit: "time", findings: 1 },
  { seconds: [7], limit: undefined, findings: 0 },
  { seconds: [10], limit: "time", findings: 0 },
] as const)("looks for lassos in a pause before the time limit: %j", async ({ seconds, limit, findings }) => {
  let now = 0;
  const statistics = { states: 1000, transitions: 1000, depth: 3, cut: 0, seconds: 10 };
  const job = jobOf({ file: "test.spec", text: deep }, {}, callerOf(run), { isSearched: true });
  const watch = new Supervisor({ ...idle, now: () => now }, { maxTime: 10 });
  const prepared = prepareCheck(job, { ...defaultRequest, maxStates: 1000 }, watch);
  const lassos = new LassoSearch(prepared);
  for (const at of seconds) {
    now = 1000 * at;
    await lassos.watch.pause();
  }
  const searched = { machine: prepared.machine, verdict: { findings: [], properties: [], statistics, limit } };
  const { verdict } = await lassos.addTo(resultOfSearch(job, searched));
  expect(verdict.findings).toHaveLength(findings);
});

it.each([
  [deep, "--max-states 30000 --seed 5", "--max-states 20000 --seed 5"],
  [shallow, "--max-depth 12", "--max-states 20000 --max-depth 12"],
  [deep, "--max-states 900 --engine interpreter", "--max-states 900 --engine interpreter"],
  [deep, "--simulate --walks 300", "--simulate --walks 25"],
])("prints a command that finds the same lasso: %#", { tags: "slow" }, async (text, flags, again) => {
  const counterexample = async (options: string) => {
    const stdout = await output(text, options);
    return [stdout.slice(0, stdout.search(/^ {2}[\d,]+ states · /m)), repeatCommand(stdout)];
  };
  const stepsOf = (text: string) => text.split(/^ {2}(?:sampled|left out)/m)[0];
  const first = await counterexample(flags);
  expect(first[1].split("test.spec ").at(-1)).toBe(again);
  expect((await counterexample(again)).map(stepsOf)).toEqual(first.map(stepsOf));
});

/** Each walk has two steps, to one of a million states. */
const shortWalks = `model Short
state x: 0..999 = 0
state y: 0..999 = 0
action jump(a in 1..999) when x = 0 { x := a }
action step_(b in 1..999) when x > 0 and y = 0 { y := b }
terminal when True
fair weak jump
property Leaves: eventually x > 0`;

it("sizes the part by the steps that the walks have taken, not by their depth", async () => {
  const after = (walks: number) => run(shortWalks, `--simulate --walks ${walks} --depth 100`);
  expect((await after(10)).partialGraph.states).toBe(1000);
  expect((await after(1000)).partialGraph.states).toBe(2500);
  const { partialGraph, transitions } = await after(8000);
  expect(transitions).toBeLessThan(40_000);
  expect(partialGraph.states).toBe(Math.ceil(transitions / 4));
});

it("repeats a lasso that only a later round after walks finds", { tags: "slow" }, async () => {
  const text = `model Long
state x: 0..3000 = 0
action up when x < 3000 { x += 1 }
terminal when True
fair weak up
property Exceeds: eventually x > 3000`;
  expect(await run(text, "--simulate --walks 120 --depth 25")).toMatchObject({ verdict: "inconclusive" });
  const found = await output(text, "--simulate --walks 500 --depth 25");
  const again = /test\.spec (--.*)/.exec(found)![1]!;
  expect(again).toContain("--walks 500");
  expect(await run(text, again)).toMatchObject({ verdict: "violated", property: "Exceeds" });
});
