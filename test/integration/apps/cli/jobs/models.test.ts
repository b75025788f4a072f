/** Tests that `check --queue` reports exactly what a local run does, for configurations, families and random walks. */
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { displayPath } from "../../../../../src/host/display-paths.ts";
import { bucketOf } from "../../../../sample.ts";
import { slowIf } from "../../../../tiers.ts";
import { createFakeHost, type FakeSettings } from "../../../../unit/apps/cli/fake-host.ts";
import { FakeQueue, observe, packageWithPage } from "./fake-queue.ts";

const packageFolder = packageWithPage();
afterAll(() => rmSync(packageFolder, { recursive: true }));

const specsIn = (folder: string, prefix = "") =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".spec"))
    .map((name) => [`${prefix}${folder}/${name}`, readFileSync(`${folder}/${name}`, "utf8")] as const);

const files = new Map<string, string>([
  ...specsIn("models"),
  ...specsIn("spec"),
  ...specsIn("spec", `${displayPath(packageFolder)}/`),
  [
    "own/counter.spec",
    `model Counter
param Last = 3
param Limit = 3
state n: 0..Last = 0
state seen: Set<0..Last> = {}
state last: Map<Bool, Option<0..Last>> = { b: None for b in Bool }
action up when n < Limit { n += 1  seen := seen ∪ {n}  last[n > 1] := Some(n) }
action never when n > 9 { n := 0 }
terminal when n = Last
invariant Small: n < 5
run twice { up  up  expect n = 2 }
run wrong { up  expect n = 2 }
check default {} expect holds
check large { Last = 6, Limit = 6 } expect violates Small
check stuck { Limit = 2 } expect holds
check overflow { Limit = 4 } expect holds
check stale { Last = 4, Limit = 2 } expect violates Small
check sizes for Last in 1..7 { Limit = Last } expect holds
`,
  ],
  [
    "own/deep/variant.spec",
    `use "../counter"
model Cycle from Counter
action reset when n = Last { n := 0 }
fair weak up, reset
property Settles: ◇ □ n = Last
possible Returns: □ ◇ n = 0
`,
  ],
  [
    "own/duplicates.spec",
    `model Duplicates
message Ask from Client to Server
message Answer from Server to Client
network fifo capacity 1 each
process Client as client { task once { step ask { send Ask to server } }  on Answer { } }
process Server as server { durable seen: 0..4 = 0  on Ask { seen := min(4, seen + 1); reply Answer } }
fault duplication
invariant Few: server.seen < 4
terminal when True
`,
  ],
  [
    "own/displaced.spec",
    `model Displaced
message Ask from Client to Server
message Answer from Server to Client
network unordered capacity 2 overflow block
process Client as client { task once { step ask { send Ask to server } }  on Answer { } }
process Server as server { durable seen: 0..2 = 0  on Ask { seen := min(2, seen + 1); reply Answer; reply Answer } }
fault duplication { total: 1 }
invariant Once: server.seen < 2
terminal when True
run twice { client.ask; duplicate Ask; deliver Ask }
`,
  ],
  [
    "own/tables.spec",
    `model Tables
type Table = Map<0..2, 0..2>
param next: Table = { p: 0 for p in 0..2 }
state here: 0..2 = 0
action go { here := next[here] }
invariant Away: here ≠ 2
check all for next in Table { } expect violates Away
`,
  ],
  [
    "own/kinds.spec",
    `model Lamp
state on: Bool = False
action switch { on := ¬on }
fair weak switch
terminal when True
reachable Never: on ∧ ¬on

model Tired
process Switch as s[1..2] {
  durable up: Bool = False
  action flip { up := ¬up }
}
refines Lamp with { on = count(s in Switch where s.up) = 1 }
terminal when True

model Flood
message Ping from Node to Node
network unordered capacity 2
process Node as n[1..2] {
  action ping { send Ping to self }
  on Ping { }
}
`,
  ],
  [
    "own/sampled.spec",
    `model Sampled
state x: 0..1000000 = 0
state n: 0..3 = 0
action put(v in 0..1000000) { x := v }
action up when n < 3 { n += 1 }
invariant Small: n < 3
invariant Natural: x ≥ 0
check default {} expect holds
check stale {} expect violates Natural
`,
  ],
  [
    "own/rare.spec",
    `model Rare
param Bad = 9
state n: 0..9 = 0
action guess when n < 9 { pick k in 0..2  n := if k = 0 then n + 1 else 0 }
terminal when True
invariant Far: n ≠ Bad
`,
  ],
]);

const hostWith = (settings?: FakeSettings) => ({ ...createFakeHost(new Map(files), settings), packageFolder });
const reports = "--junit r.xml --sarif r.sarif --trace-out t.itf.json --html r.html";

async function expectSame(command: string, queue = new FakeQueue()) {
  const args = command.split(" ");
  const local = await observe(args, hostWith());
  expect(await observe(args, hostWith(), queue)).toEqual(local);
  expect(queue.jobs.length).toBeGreaterThan(0);
  expect(queue.isClosed).toBe(true);
  return local;
}

describe("a queued check equals a local one", () => {
  const cases: readonly (readonly [string, number])[] = [
    [`own/counter.spec own/rare.spec --all ${reports}`, 12],
    ["own/tables.spec own/deep --all --json", 13],
    [`own/deep/variant.spec --continue --trace full ${reports}`, 13],
    [`own/kinds.spec ${reports}`, 75],
    ["own/counter.spec --config overflow --coverage c.lcov --profile", 75],
    ["own/counter.spec --config stale --config sizes --json", 11],
    ["own/counter.spec --config stale", 11],
    ["own/counter.spec --set Last=7 --set Limit=7 --as-run --engine interpreter", 12],
    ["own/counter.spec --config sizes --max-states 3", 3],
    ["own/duplicates.spec", 12],
    [`own/displaced.spec ${reports}`, 12],
    ["own/tables.spec --config all --only Away --json", 12],
    [`own/rare.spec --simulate --walks 9000 --depth 12 ${reports}`, 12],
    ["own/rare.spec --simulate --walks 2500 --set Bad=10 --seed 7 --json", 3],
    ["own/counter.spec --all --simulate --walks 5", 1],
    [`own/counter.spec --set Last=4 --set Limit=4 --grow Last --grow Limit ${reports}`, 12],
    [`own/counter.spec --set Last=2 --set Limit=2 --only Small --grow Last --grow Limit --json`, 3],
    ["own/sampled.spec --simulate --walks 5", 12],
    ["own/sampled.spec --config stale --simulate --walks 5", 12],
  ];
  for (const [command, exit] of cases)
    it(`for ${command}`, slowIf(!command.endsWith("--walks 5")), async () => {
      expect((await expectSame(command)).exit).toBe(exit);
    });

  const bundled = [...files.keys()].filter((path) => /^models\/(?:known-bugs|as-written)/.test(path));
  for (const path of bundled.filter((one) => bucketOf(one, 16) === 0))
    it(`for ${path}`, () => expectSame(`${path} --max-states 20000 ${reports}`));
});

describe("the jobs of a check", () => {
  it("carry the files that a model uses, and no option that names a file", { tags: "slow" }, async () => {
    const queue = new FakeQueue();
    await expectSame(`own/deep/variant.spec ${reports}`, queue);
    const text = JSON.stringify([queue.shared, queue.jobs]);
    expect(text).toContain("model Counter");
    expect(text).not.toMatch(/r\.xml|t\.itf|redis|model Rare/);
  });

  it("end with the first block of walks that finds a violation", async () => {
    const queue = new FakeQueue();
    await expectSame("own/rare.spec --simulate --walks 1000000000 --set Bad=3", queue);
    expect(queue.jobs.length).toBe(3);
  });
});

describe("a queued check does not pass", () => {
  const both = ["own/rare.spec", "own/tables.spec"];
  const family = ["own/counter.spec", "--config", "sizes"];

  it.each([
    [{ index: 3, failure: "the process crashed" }, "failed on a worker: the process crashed"],
    [{ index: 3, result: {} }, "returned an invalid result"],
    [
      { index: 3, result: { hasAllProperties: false, graph: { nodes: [], value: null } } },
      "returned an invalid result",
    ],
  ])("if a job ends with %j", { tags: "slow" }, async (bad, message) => {
    const queue = new FakeQueue({ tamper: (outcome) => (outcome.index === 3 ? bad : outcome) });
    const { exit, errors } = await observe(family, hostWith(), queue);
    expect(errors).toContain(`the job for Counter (sizes), Last=4 ${message}`);
    expect(exit).toBe(151);
    expect(queue.isClosed).toBe(true);
  });

  it.each([[both], [family], [["own/rare.spec", "--simulate", "--walks", "5"]]])(
    "after Ctrl-C in %j",
    { tags: "slow" },
    async (args) => {
      const queue = new FakeQueue({ tamper: () => undefined });
      expect((await observe(args, hostWith({ interruptAfter: 2 }), queue)).exit).toBe(130);
      expect(queue.isClosed).toBe(true);
    },
  );

  it.each([[family], [["own/rare.spec", "--simulate", "--walks", "5"]]])("at the time limit of %j", async (args) => {
    const queue = new FakeQueue({ tamper: () => undefined });
    const { exit, output } = await observe([...args, "--max-time", "2"], hostWith({ tick: 200 }), queue);
    expect(output).toContain("time limit");
    expect(exit).toBe(3);
  });

  it.each(["--dot", "--watch", "--scenario twice", "--replay t.json"])("with %s", async (option) => {
    const { exit, errors } = await observe(["own/counter.spec", ...option.split(" ")], hostWith(), new FakeQueue());
    expect(errors).toContain(`\`--queue\` cannot be combined with \`${option.split(" ")[0]}\``);
    expect(errors).toContain("it runs only on this machine");
    expect(exit).toBe(151);
  });

  it("for theories alone", async () => {
    const { exit, errors } = await observe(["spec"], hostWith(), new FakeQueue());
    expect(errors).toContain("`--queue` has no effect on theories");
    expect(exit).toBe(151);
  });
});

it("local random walks end as inconclusive at the time limit", async () => {
  const args = ["own/rare.spec", "--simulate", "--set", "Bad=10", "--max-time", "2"];
  expect((await observe(args, hostWith({ tick: 100 }))).exit).toBe(3);
});
