/** Guided walks that follow the counterexamples of smaller configurations. */
import { expect, it, onTestFinished } from "vitest";
import { callerOf } from "../../../../src/api/caller.ts";
import { libraryEnvironment } from "../../../../src/api/environment.ts";
import { jobOf } from "../../../../src/api/model-file.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { type CheckerEnvironment, checkJob, defaultRequest, type Job } from "../../../../src/checker/driver/index.ts";
import { SmallerConfigurations } from "../../../../src/checker/driver/walks/smaller-configurations.ts";
import { checkResult as check } from "../../../check-result.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { bundleWorker } from "../../../unit/checker/search/worker-bundle.ts";

const jobFor = (text: string): Job => jobOf({ file: "test.spec", text }, {}, callerOf(jobFor), { isSearched: true });

/** The vault opens after `Turns` steps of each of three actions. Any other order resets it, unseen by the invariant. */
const vault = (turns: number) => `model Vault
param Turns = ${turns}
state a: 0..Turns = 0
state b: 0..Turns = 0
state c: 0..Turns = 0
state noise: 0..7 = 0
state isOpen: Bool = False
procedure reset() { a := 0; b := 0; c := 0; noise := (noise + 1) mod 8 }
action first when a < Turns { a += 1 }
action second when a = Turns and b < Turns { b += 1 }
action third when b = Turns and c < Turns { c += 1 }
action open when c = Turns { isOpen := True }
${[1, 2, 3, 4, 5, 6].map((n) => `action slip${n}(x in 0..3) { reset() }`).join("\n")}
invariant Closed: not isOpen`;

const guided = { ...defaultRequest, simulate: true, guided: true, workers: 1, walks: 1024 };
const walk = (job: Job, more = {}, environment: CheckerEnvironment = idle) =>
  checkJob(job, { ...guided, ...more }, new Supervisor(environment, more));
const withoutSmaller = (job: Job): Job => ({ ...job, modelWith: undefined });

it("finds a bug that the other walks miss, with a trace at the given size", { tags: "slow" }, async () => {
  const job = jobFor(vault(20));
  expect((await walk(withoutSmaller(job))).verdict.findings).toEqual([]);
  const { verdict, simulation } = await walk(job);
  expect(simulation).toMatchObject({ found: { followsSmaller: true }, smaller: { set: { Turns: 1 } } });
  expect(verdict.findings).toMatchObject([{ kind: "violated", trace: { steps: { length: 61 } } }]);
});

it("is also used by the walks after a search has reached its limit", { tags: "slow" }, async () => {
  const dials = `process Dial as d[1..(if Turns = 20 then 8 else 1)] ordered {
    durable x: 0..99 = 0 action turn(k in 1..9) { x := (x + k) mod 100 } }`;
  const job = jobFor(`${vault(20)} ${dials}`);
  const { verdict, guidedWalks } = await checkJob(
    job,
    { ...defaultRequest, workers: 1, maxMemory: 2 ** 24 },
    new Supervisor(idle),
  );
  expect(verdict).toMatchObject({ limit: "memory", findings: [{ kind: "violated" }] });
  expect(guidedWalks).toMatchObject({ found: { followsSmaller: true }, smaller: { set: { Turns: 1 } } });
});

it("gives the same result with any number of workers, and with the walks that it reports", {
  tags: "slow",
}, async () => {
  const { startWorker, end } = await bundleWorker();
  onTestFinished(end);
  const computer = { ...libraryEnvironment(undefined).computer!, startWorker };
  const job = jobFor(vault(20));
  const { simulation } = await walk(job);
  expect((await walk(job, { workers: 3 }, { ...idle, computer })).simulation).toEqual(simulation);
  expect((await walk(job, { walks: simulation!.walks })).simulation).toEqual(simulation);
});

/** Correct unless `Limit` is 1. */
const counter = (property = "invariant Low: not (Limit = 1 and n = 1 and Armed)") => `model Counter
param Limit = 5
param Width = 2
param Armed = False
state n: 0..Limit = 0
state noise: 0..999 = 0
action up when n < Limit { n += 1 }
action stir(x in 0..Width + 9) { noise := (7 * noise + x) mod 1000 }
process Node as p[1..1] { durable isUp: Bool = True }
fault restart { total: 0 }
${property}
check default { } expect holds
check armed { Armed = True } expect holds`;

it("takes the other walks unchanged, so that a seed keeps its bug", { tags: "slow" }, async () => {
  const late = "ghost isLate: Bool = False  action land when noise = 777 and pad = 33 { isLate := True }";
  const pad = "state pad: 0..99 = 0  action step(x in 0..9) { pad := (3 * pad + x) mod 100 }";
  const job = jobFor(counter(`${pad} ${late} invariant Low: not isLate and not (Limit = 1 and n = 1)`));
  const [alone, both] = [await walk(withoutSmaller(job), { walks: 4000 }), await walk(job, { walks: 4000 })];
  expect(both.simulation?.smaller?.walks).toBeGreaterThan(0);
  expect(alone.simulation?.found).toBeDefined();
  expect(both.simulation?.found).toEqual(alone.simulation?.found);
  expect(both.simulation?.walks).toBe(alone.simulation?.walks);
});

it.each([
  { code: 12, property: undefined, only: "Low" },
  { code: 14, property: 'action probe { assert not (Limit = 1 and n = 1 and Armed), "safe" }', only: "deadlock" },
])(
  "stays inconclusive, and prints the command for a smaller violation: $only",
  { tags: "slow" },
  async ({ code, property, only }) => {
    const session = createSession();
    session.files.set("counter.spec", counter(property));
    const line = "counter.spec -c armed -s Limit=7 -s Width=1 -f restart.total=2 --simulate --guided --walks 512";
    const args = [...line.split(" "), "--workers", "1"];
    const { smaller, walks } = JSON.parse((await session.run([...args, "--json"])).output).results[0].simulation;
    expect(walks).toBe(512);
    expect(smaller.walks).toBeLessThanOrEqual(512);
    expect(smaller.again).toBe(
      `check counter.spec --config armed --set Width=1 --set Limit=1 --fault restart.total=0 --only ${only}`,
    );
    const printed = await session.run(args);
    expect(printed.code).toBe(3);
    expect(printed.output).toContain(` ${smaller.again}\n`);
    expect((await session.run(smaller.again.split(" ").slice(1))).code).toBe(code);
  },
);

it("sets an imported parameter with `--set`", async () => {
  const session = createSession();
  const model = counter("state level: Level = 0  state depth: Depth = 0  invariant Low: Sizes.Top > 1 or n < 1");
  // Two theories have a `Top`, so the setting needs the theory's name.
  const theories = "theory Sizes  param Top = 3  type Level = 0..Top\ntheory Other  param Top = 2  type Depth = 0..Top";
  session.files.set("counter.spec", `${theories}\n${model}`);
  const { output } = await session.run(
    "counter.spec -c default --simulate --guided --walks 512 --workers 1".split(" "),
  );
  expect(output).toContain(" --set Sizes.Top=1 ");
});

it("gives the library the options for a smaller violation", { tags: "slow" }, async () => {
  const model = { file: "test.spec", text: counter() };
  const options = { set: { Armed: true }, workers: 1 };
  const { verdict, smaller, report } = await check(model, { ...options, simulate: true, guided: true, walks: 512 });
  expect(verdict).toBe("inconclusive");
  expect(smaller).toEqual({ property: "Low", set: { Limit: 1, Width: 1 }, only: ["Low"] });
  expect(report).toContain('check(…, { set: { Armed: true, Limit: 1, Width: 1 }, only: ["Low"] }');
  const again = await check(model, { ...options, set: { ...options.set, ...smaller!.set }, only: smaller!.only });
  expect(again.property).toBe("Low");
});

it.each(["time", "interrupted"])("ends during a smaller search at the limit %s", async (limit) => {
  let now = 0;
  const handlers = new Set<() => void>();
  const show = (progress: unknown) => {
    if (!String(progress).includes("smaller")) return;
    if (limit === "time") now = 1e10;
    else for (const handler of handlers) handler();
  };
  const environment: CheckerEnvironment = {
    ...idle,
    now: () => (now += 10),
    showProgress: () => ({ show, clear() {} }),
    onInterrupt(handler) {
      handlers.add(handler);
      return () => void handlers.delete(handler);
    },
  };
  // Each step reads the clock, so the limit is one that only the jump in `show` reaches.
  const { verdict, simulation } = await walk(jobFor(counter()), { maxTime: 1e6 }, environment);
  expect(verdict.limit).toBe(limit);
  expect(simulation?.walks).toBeLessThan(guided.walks);
});

/** Returns the settings of the smaller configurations with a violation, up to `count`. */
async function violationsOf(declarations: string, count = Infinity) {
  const text = `model M  param N = 6  state n: 0..9 = 0  action up when n < 3 { n += 1 }  ${declarations}`;
  const smaller = new SmallerConfigurations(jobFor(text), 200, new Supervisor(idle, {}));
  const found = [];
  for (let search = await smaller.searchNext(); search && found.length < count; search = await smaller.searchNext())
    if (search.route) found.push(smaller.violation?.set);
  return found;
}

it("skips false assumptions, invalid types, model errors and deadlocks, and never searches the given size", async () => {
  const declarations = "assume N > 1  state x: 3..N = 3  invariant Low: 6 div (N - 3 + 0 * n) > 0 and (N = 4 or n < 3)";
  expect(await violationsOf(declarations)).toEqual([{ N: 5 }]);
});

it("keeps derived parameters derived", async () => {
  expect(await violationsOf("param Twice = 2 * N  invariant Low: n < 3 or Twice != 4")).toEqual([{ N: 2 }]);
});

it.each([
  "invariant Large: N > 2 or n > 0",
  "action pay(x in 0..5000) when N < 6 { n := x mod 9 }  invariant Low: n < 5",
])("learns nothing from initial states or sampled ranges: %s", async (declarations) => {
  expect(await violationsOf(declarations)).toEqual([]);
});

it.each([
  "process P as p[1..2000 div Unit] { durable x: 0..3 = 0 }",
  "process P as p[1..(101 - Unit) * (101 - Unit) * (101 - Unit)] { durable x: 0..3 = 0 }",
  "state x: 0..103 - Unit = 0",
  "state x: 0..200 in 0..200 div Unit",
  "action idle(x in 0..200 div Unit) { n := n }",
  "action idle { pick x in 0..200 div Unit; n := n }",
  "invariant Wide: forall x in 0..200 div Unit: x + n >= 0",
  "message M { x: 0..200 div Unit } from P to P  process P as p[1..1] { on M { } }",
  "message M from P to P  network fifo capacity 400 div Unit  process P as p[1..1] { on M { } }",
])("keeps a parameter whose lower values enlarge the model, and lowers the others: %s", async (declarations) => {
  const found = await violationsOf(`param Unit = 100  ${declarations}  invariant Low: N > 1 or n < 3`, 1);
  expect(found).toEqual([{ N: 1 }]);
});

it.each([
  {
    cause: "a size that grows only at one value",
    declarations: "process P as p[1..(if N = 2 then 9 else 1)] { durable x: 0..3 = 0 }",
  },
  {
    cause: "a disabled `initially` condition",
    declarations: "process P as p[1..6] { durable x: 0..99 in 0..99 }  initially forall a in P: N = 2 or a.x = 0",
  },
  {
    cause: "too many instances in one state",
    declarations: "action spin(x in 0..999, y in 0..999, z in 0..999 * (N - 1)) when N = 2 { n := n }",
  },
  {
    cause: "too many transitions in one level",
    declarations: "state x: 0..999 = 0  action spin(y in 0..999, z in 0..999) when N = 2 { x := y }",
  },
])("skips a configuration with $cause", { tags: "slow" }, async ({ declarations }) => {
  const found = await violationsOf(`${declarations}  invariant Low: N > 2 or n < 3`);
  expect(found).toEqual([{ N: 1 }]);
});
