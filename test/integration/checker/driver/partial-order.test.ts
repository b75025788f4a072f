/** When a large search tries partial-order reduction, and what it then reports. */
// @module-tag slow

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { partialOrderDefaults } from "../../../../src/checker/driver/plan/reduction-plan.ts";
import { PartialOrderAttempt } from "../../../../src/checker/driver/search/partial-order.ts";
import { checkSafety } from "../../../../src/checker/driver/search/safety.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import type { StartWorker } from "../../../../src/checker/search/index.ts";
import { createComputer } from "../../../../src/host/host.ts";
import type { CheckOptions } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { overflowClause } from "../../../fuzz/overflow-clause.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { bundleWorker } from "../../../unit/checker/search/worker-bundle.ts";

// With these sizes, a model of some ten thousand states counts as large.
const defaults = { ...partialOrderDefaults };
const early = { ...defaults.early, startsAt: 2000 };
const main = { ...defaults.main, startsAt: 5000 };
const plan = { attempts: [early, main], shortensUntil: 100_000 };
beforeAll(() => void Object.assign(partialOrderDefaults, { early, main, shortensUntil: plan.shortensUntil }));
afterAll(() => void Object.assign(partialOrderDefaults, defaults));

const [ring, pipeline] = ["ring", "pipeline"].map((name) => readFileSync(`bench/models/${name}.spec`, "utf8")) as [
  string,
  string,
];
const run = (text: string, options: CheckOptions = {}) =>
  check({ file: "test.spec", text }, { workers: 1, ...options });
const nodes = (N: number, options: CheckOptions = {}) => ({ set: { N }, ...options });
const machineOf = (text: string, size: number) => createMachine(modelIn(text.replace("N = 5", `N = ${size}`)));
/** The full search pauses by this clock, and the attempt is made in a pause. */
const timed = { ...idle, now: () => performance.now() };

it.each([
  ["a ring", ring, { N: 30 }, 151],
  ["a pipeline", pipeline, { Stages: 20 }, 879],
])("decides %s that is too large for the full search", async (_name, text, set, states) => {
  expect(await run(text, { set })).toMatchObject({ verdict: "holds", states, partialOrder: { searches: 1 } });
});

it.each<[string, string, CheckOptions]>([
  ["`reduce` is off", "", { reduce: "off" }],
  ["`symmetry` is off", "", { symmetry: "off" }],
  ["the depth is limited", "", { maxDepth: 1000, reduce: "auto" }],
  ["a temporal property is checked", "property Stays: always (n1.done → always n1.done)", {}],
  ["the model asks what is enabled", "invariant Waits: (∀ p ∈ Node: p.done) → ¬enabled(Node.start)", {}],
])("is not used if %s", async (_name, more, options) => {
  const result = await run(`${ring}${more}`, nodes(9, options));
  expect(result.verdict).toBe("holds");
  expect(result.partialOrder).toBeUndefined();
  expect(result.states).toBeGreaterThan(5000);
});

it.each([{}, { reduce: "auto" } as const])("is not used if the configuration expects a count (%o)", async (options) => {
  const { states } = await run(ring, nodes(9, { reduce: "off" }));
  const result = await run(`${ring}check default { N = 9 } expect holds, states ${states}`, options);
  expect(result).toMatchObject({ verdict: "holds", states });
  expect(result.partialOrder).toBeUndefined();
});

it("is tried later in a model with faults", async () => {
  const text = `${ring}fault pause { total: 1 }`;
  const before = await run(text, nodes(20, { maxStates: 50_000 }));
  expect(before.partialOrderUnused).toMatchObject({ tried: false, nextAttemptAt: 50_000 });
  expect(before.report).not.toContain("partial-order");
  const after = await run(text, nodes(20, { maxStates: 50_001 }));
  expect(after.partialOrderUnused).toEqual({ tried: true, reason: "too few steps are independent" });
});

it("is tried early in a model with separate channels", async () => {
  expect(await run(ring, nodes(20, { maxStates: 100 }))).not.toHaveProperty("partialOrderUnused");
  const before = await run(ring, nodes(20, { maxStates: 2000 }));
  expect(before.partialOrderUnused).toMatchObject({ tried: false, nextAttemptAt: 2000 });
  const after = await run(ring, nodes(20, { maxStates: 2001 }));
  expect(after).toMatchObject({ verdict: "holds", states: 101 });
  expect(after).not.toHaveProperty("partialOrderUnused");
});

it("ends the early attempt soon if the reduced search branches widely", async () => {
  const work = vi.fn(early.work);
  partialOrderDefaults.early = { ...early, work };
  onTestFinished(() => void Object.assign(partialOrderDefaults, { early }));
  const text = `model Relay
message Token from Node to Node
network fifo capacity 3 each
process Node as n[1..8] ordered {
  durable passed: 0..3 = 0
  durable received: 0..3 = 0
  action pass when passed < 3 ∧ passed ≤ received { passed += 1; send Token to Node[index(self) mod 8 + 1] }
  on Token { received += 1 }
}
invariant Balanced: sum(p.passed - p.received for p in Node) ≤ 8`;
  const { partialOrderUnused } = await run(text, { maxStates: 3000 });
  expect(partialOrderUnused).toMatchObject({ tried: true, reason: "too many states remain" });
  // The budget is computed once for each expanded state.
  expect(work.mock.calls.length).toBeLessThan(50);
});

it("is tried again if the early attempt runs out of work", async () => {
  partialOrderDefaults.early = { ...early, work: () => 100_000 };
  onTestFinished(() => void Object.assign(partialOrderDefaults, { early }));
  const { report } = await run(ring, nodes(20, { maxStates: 5000 }));
  expect(report).toMatch(/gave up: too many states remain; a longer attempt needs\D+5,000\s+states/);
  expect(await run(ring, nodes(20))).toMatchObject({ verdict: "holds", states: 101 });
});

it.each<[string, string, CheckOptions]>([
  ["`--reduce off` disables it", "", { reduce: "off" }],
  ["`--symmetry off` disables it", "", { symmetry: "off" }],
  ["the depth is limited", "", { maxDepth: 1000 }],
  ["the configuration expects a count", "check default { } expect holds, states 1", {}],
  ["temporal properties and fairness need all states", "property Ends: eventually n1.done\nfair weak Node", {}],
  ["it does not support `enabled`", "invariant Waits: (∀ p ∈ Node: p.done) → ¬enabled(Node.start)", {}],
])("says at a limit that it was not tried because %s", async (reason, more, options) => {
  const result = await run(`${ring.replace("N = 5", "N = 9")}${more}`, { maxStates: 3000, ...options });
  expect(result).toMatchObject({ verdict: "inconclusive", partialOrderUnused: { tried: false, reason } });
  expect(result.report).toContain(`partial-order reduction not tried: ${reason}`);
});

it("leaves a model to the full search if its steps depend on each other", async () => {
  const result = await run(`model Mixer
state mixed: 0..6 = 0
process Dial as d[1..4] ordered {
  durable x: 0..9 = 0
  action turn { x := (x + 1) mod 10; mixed := (2 * mixed + x) mod 7 }
}`);
  expect(result.verdict).toBe("holds");
  expect(result.partialOrder).toBeUndefined();
  expect(result.states).toBeGreaterThan(5000);
});

/** Once it is elected, the leader sends `Pings` messages to the next node, whose channel has room for 40. */
const pinging = (overflow: string) =>
  `${ring}param Pings = 40
message Ping from Node to Node`
    .replace("N each", `N each${overflowClause(overflow)}`)
    .replace(
      "  on First",
      `  durable pings: 0..Pings = 0
  action ping when done ∧ leads ∧ pings < Pings { pings += 1; send Ping to next }
  on Ping { }
  on First`,
    );

it("finds a full channel that only a late delivery causes", async () => {
  expect(await run(pinging("error"), nodes(20))).toMatchObject({ verdict: "holds", partialOrder: { searches: 2 } });
  const set = { N: 20, Pings: 41 };
  expect(await run(pinging("error"), { set })).toMatchObject({ verdict: "error", error: { rule: "overflow" } });
  expect(await run(pinging("bound"), nodes(20))).not.toHaveProperty("cutBy");
  expect(await run(pinging("bound"), { set })).toMatchObject({ verdict: "holds", cutBy: [{ parameters: ["N"] }] });
});

const leaderless = `${ring}invariant NoLeader: ∀ p ∈ Node: ¬p.leads\n`;

it("reports a shortest trace if the full search reaches it, and otherwise says that it may not be one", async () => {
  const [full, near] = [await run(leaderless, nodes(10, { reduce: "off" })), await run(leaderless, nodes(10))];
  expect(near).toMatchObject({ property: "NoLeader", states: full.states });
  expect(near.states).toBeGreaterThan(5000);
  expect(near.report).toContain("steps, shortest");
  const far = await run(leaderless, nodes(20));
  expect(far).toMatchObject({
    verdict: "violated",
    property: "NoLeader",
    shortest: false,
    partialOrder: { searches: 1 },
  });
  expect(far.limit).toBeUndefined();
  expect(far.partialOrder).toBeTruthy();
  expect(far.report).toContain("may not be the shortest");
});

it("takes each trace from the search that has the shorter one, if it continues after a violation", async () => {
  const { verdict } = await checkSafety(
    machineOf(`${leaderless}invariant Late: ¬n20.started`, 20),
    { engine: "compiled", exact: false, continue: true, deadlock: true, partialOrder: plan },
    new Supervisor(timed),
  );
  expect(verdict.properties.map((one) => one.verdict)).toEqual(["holds", "violated", "violated"]);
  expect(verdict.findings).toMatchObject([
    { property: { name: "Late" }, trace: { steps: { length: 1 } } },
    { property: { name: "NoLeader" } },
  ]);
  expect(verdict).toMatchObject({ limit: undefined, mayHaveShorterTrace: true });
});

it("does not stop the full search for a violation of another kind than the configuration expects", async () => {
  const text = `${leaderless}check default { N = 20 } expect deadlocks`;
  const spy = vi.spyOn(PartialOrderAttempt.prototype, "resultAfter");
  onTestFinished(() => spy.mockRestore());
  expect(await run(text, { maxStates: 400_000 })).toMatchObject({ property: "NoLeader", shortest: false });
  expect(spy.mock.calls[0]![0].statistics.states).toBeGreaterThan(400_000);
});

it("decides `reachable` claims, and warns about the same vacuity as the full search", async () => {
  const text = `${ring}reachable Halfway: n1.started ∧ n9.started ∧ ¬n5.started
invariant Rare: (n9.started ∧ ¬n1.started) → ¬n1.done
invariant Empty: (n1.leads ∧ n2.leads) → n3.leads\n`;
  const [full, reduced] = [await run(text, nodes(9, { reduce: "off" })), await run(text, nodes(9))];
  expect(reduced).toMatchObject({ verdict: "holds", partialOrder: {}, warnings: full.warnings });
  expect(full.warnings).toHaveLength(1);
  const never = await run(`${ring}reachable Two: n1.leads ∧ n2.leads`, nodes(20));
  expect(never).toMatchObject({ verdict: "violated", property: "Two", partialOrder: {} });
});

it("has the same result on disk, and after a resume", async () => {
  const disk = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rmSync(disk, { recursive: true }));
  expect(await run(ring, nodes(20, { disk, maxStates: 1000 }))).toMatchObject({ verdict: "inconclusive" });
  expect(await run(ring, nodes(20, { disk, resume: true }))).toMatchObject({ verdict: "holds", states: 101 });
});

it.each([
  ["holds just beyond the size of the attempt", ring, 9],
  ["holds", ring, 20],
  ["has a violation", leaderless, 20],
])("has the same result with any number of workers if the model %s", async (_name, text, size) => {
  const bundle = await bundleWorker();
  onTestFinished(() => bundle.end());
  const startWorker = vi.fn(bundle.startWorker);
  const computer = { ...createComputer(new URL("file:///unused")), startWorker: startWorker as StartWorker };
  const machine = machineOf(text, size);
  const resultWith = async (workers: number) => {
    const request = { engine: "compiled", exact: false, continue: false, deadlock: true, spreadFrom: 50 } as const;
    const { verdict } = await checkSafety(
      machine,
      { ...request, workers, partialOrder: plan },
      new Supervisor({ ...timed, computer }),
    );
    const { states, transitions, depth } = verdict.statistics;
    const traces = verdict.findings.map(
      (one) => "trace" in one && one.trace?.steps.map(({ target }) => machine.key(target)),
    );
    return { states, transitions, depth, traces, partialOrder: verdict.partialOrder };
  };
  const expected = await resultWith(1);
  expect(expected.partialOrder).toBeDefined();
  expect(await resultWith(2)).toEqual(expected);
  expect(startWorker).toHaveBeenCalled();
});
