/** The guided walks that a wide search takes early. They are due after 1,000 states here, instead of 2 million. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { callerOf } from "../../../../src/api/caller.ts";
import { libraryEnvironment } from "../../../../src/api/environment.ts";
import { jobOf } from "../../../../src/api/model-file.ts";
import { main } from "../../../../src/apps/cli/main.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkJob, defaultRequest } from "../../../../src/checker/driver/index.ts";
import { earlyWalks } from "../../../../src/checker/driver/job/walks-at-limit.ts";
import { checkResult as check } from "../../../check-result.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { bundleWorker } from "../../../unit/checker/search/worker-bundle.ts";

const usual = { ...earlyWalks };
beforeAll(() => void Object.assign(earlyWalks, { firstAt: 1000, statesPerWalk: 10 }));
afterAll(() => void Object.assign(earlyWalks, usual));

/** It has 100,000 states, and passes 1,000 at depth 8. Every walk ends with all dials at 9. */
const dials = (more: string) => `model Dials
process Dial as d[1..5] ordered { shared x: 0..9 = 0 action turn when x < 9 { x += 1 } }
define total = sum(p.x for p in Dial)
terminal when True
${more}`;
const deep = "invariant Deep: total < 40";
const unclaimed = "// lockstep-ignore unclaimed-property: the check expects another violation";
/** Only one state of depth 19 violates it, which the first walks miss. */
const rare = "invariant Rare: not (d1.x = 0 and d2.x = 0 and d3.x = 0 and d4.x = 9 and d5.x = 9)";

async function run(text: string, flags = "") {
  const host = createFakeHost(new Map([["test.spec", text]]), { columns: 200 });
  const exit = await main(["test.spec", "-w", "1", ...flags.split(" ").filter(Boolean)], host);
  return { exit, output: host.written.flatMap(({ stream, text }) => (stream === "output" ? text : [])).join("") };
}
const resultOf = async (text: string, flags = "") => JSON.parse((await run(text, `${flags} --json`)).output).results[0];

it("ends a wide search with the violation that a walk finds", async () => {
  const result = await resultOf(dials(deep));
  expect(result).toMatchObject({ verdict: "violated", states: 1287, shortest: false, guidedWalks: { seed: 1 } });
  expect(result.limit).toBeUndefined();
});

it.each([
  ["small ranges", ""],
  ["a range that `--simulate` would sample", "action idle(n in 1..2000) when n < total - 38 { }"],
])("says that the trace may not be the shortest, and how to repeat it: %s", async (_name, more) => {
  const text = dials(`${deep}\n${more}`);
  const { output } = await run(text);
  expect(output).toContain("40 steps, may not be the shortest");
  const [steps, flags] = output.slice(output.indexOf("\n"), output.indexOf("\n\n")).split(/again .*test\.spec/);
  expect((await run(text, flags)).output).toContain(steps);
});

it.each([
  ["in a small search", "invariant Shallow: total < 5", ""],
  ["in the level before which the walks are due", "invariant Shallow: total < 8", ""],
  ["with `--continue`", deep, "--continue"],
])("keeps the counts and the shortest trace %s", async (_name, invariant, flags) => {
  const { states, transitions, trace, shortest } = await resultOf(dials(invariant), flags);
  expect(shortest).toBeUndefined();
  const plain = await resultOf(dials(invariant), `${flags} --engine interpreter`);
  expect({ states, transitions, length: trace.states.length }).toEqual({
    states: plain.states,
    transitions: plain.transitions,
    length: plain.trace.states.length,
  });
});

it("leaves no trace of the walks in a pass", async () => {
  const result = await resultOf(dials("invariant Wide: total < 46"));
  expect(result).toMatchObject({ verdict: "holds", states: 100_000 });
  expect(result.guidedWalks).toBeUndefined();
});

it.each([
  ["an assertion", dials(`${rare}\naction late when total = 40 { assert False, "never" }`), "expect violates Rare"],
  [
    "another invariant",
    dials(`${rare}\n${unclaimed}\n${deep}`),
    "checks Rare, Deep expect violates Rare // lockstep-ignore no-effect: the walks check `Deep`",
  ],
])("meets an expectation although a walk first violates %s", async (_name, text, clause) => {
  const expecting = `${text}\ncheck default { } ${clause}`;
  expect(await resultOf(text)).toMatchObject({ shortest: false });
  expect(await resultOf(expecting)).toMatchObject({ property: "Rare", depth: 19 });
  expect((await run(expecting, "--all")).exit).toBe(0);
  // If the search cannot get there, the walk's violation is still reported.
  expect(await resultOf(expecting, "--max-states 3000")).toMatchObject({ limit: "states", shortest: false });
});

it("meets an expected deadlock although a walk first violates an invariant", async () => {
  const text = `model Dials
state x: Map<1..5, 0..9> = { d: 0 for d in 1..5 }
define isJammed = x[1] = 0 and x[2] = 0 and x[3] = 0 and x[4] = 9 and x[5] = 9
action turn(d in 1..5) when x[d] < 9 and not isJammed { x[d] += 1 }
${unclaimed}
invariant Deep: sum(x[d] for d in 1..5) < 40
`;
  expect(await resultOf(text)).toMatchObject({ property: "Deep" });
  expect((await run(`${text}check default { } expect deadlocks`, "--all")).exit).toBe(0);
});

it("meets an expected violation early, unless counts are expected too", async () => {
  const text = dials(`${deep}\ncheck default { } expect violates Deep`);
  expect(await resultOf(text, "--all")).toMatchObject({ states: 1287, expectation: { met: true } });
  const { states } = await resultOf(text, "--engine interpreter");
  expect(await resultOf(`${text}, states ${states}`, "--all")).toMatchObject({ states, expectation: { met: true } });
});

it("gives the same counts and trace with several workers", async () => {
  const { startWorker, end } = await bundleWorker();
  onTestFinished(end);
  const computer = { ...libraryEnvironment(undefined).computer!, startWorker };
  const job = jobOf({ file: "test.spec", text: dials(deep) }, {}, callerOf(run), { isSearched: true });
  const outcome = async (workers: number) => {
    const request = { ...defaultRequest, workers, spreadFrom: 1 };
    const { verdict, guidedWalks } = await checkJob(job, request, new Supervisor({ ...idle, computer }));
    return [verdict.statistics.states, verdict.statistics.transitions, guidedWalks!.found];
  };
  expect(await outcome(3)).toEqual(await outcome(1));
});

it("ends a search on disk in the same way, also after a checkpoint", async () => {
  const disk = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rmSync(disk, { recursive: true }));
  const model = { file: "test.spec", text: dials(deep) };
  const { states, trace } = await check(model, { workers: 1 });
  const onDisk = { workers: 1, disk, reduce: "off" } as const;
  expect(await check(model, { ...onDisk, maxStates: 300 })).toMatchObject({ verdict: "inconclusive" });
  expect(await check(model, { ...onDisk, resume: true })).toMatchObject({ verdict: "violated", states, trace });
  expect(await check(model, { ...onDisk, resume: true })).toMatchObject({ verdict: "violated", states, trace });
});
