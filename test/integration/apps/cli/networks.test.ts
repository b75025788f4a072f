/** Tests what `check` reports about full networks and about properties that use `inFlight`. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

async function run(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const host = createFakeHost(new Map(Object.entries(files)));
  const code = await main(args, host);
  return { code, text: host.written.map(({ text }) => text).join("") };
}
const check = (model: string, ...args: readonly string[]) => run({ "m.spec": model }, "m.spec", ...args);

describe("a full network", () => {
  const flood = (networks: string) => `model Flood
message Tick from Clock to Sink
message Note { n: 1..2 } from Clock to Sink
${networks}
process Clock as clock { action beat { send Note { n: 2 } to sink; send Tick to sink } }
process Sink as sink { on Tick { } on Note { } }`;

  it.for(["compiled", "interpreter"])("is reported with its capacity and contents (%s)", async (engine) => {
    const model = flood("network fifo capacity 1 each carries Tick\nnetwork unordered capacity 9");
    const { code, text } = await check(model, "--engine", engine);
    expect(code).toBe(75);
    expect(text).toContain("the network is full: no room for Tick");
    expect(text).toMatch(/full +network fifo capacity 1 each carries Tick +\(line 4\)\n.*\n +clock ─Tick→ sink\n/);
    expect(text).toMatch(/overflow block \| drop \| bound carries Tick\n +block: .*waits.*\n +drop: .*lost\n +bound: /);
    expect(text).not.toContain("values");
  });

  it("is described in JSON, including the messages that the failing step already sent", async () => {
    const { text } = await check(flood("network unordered capacity 3"), "--json");
    expect(JSON.parse(text).results[0].error).toMatchObject({
      rule: "overflow",
      hint: expect.stringContaining("`network unordered capacity 3 overflow block | drop | bound`"),
      network: {
        line: 4,
        capacity: 3,
        refused: "clock ─Tick→ sink",
        inFlight: ["clock ─Tick→ sink", "clock ─Note{n: 2}→ sink × 2"],
      },
    });
  });

  it.for(["block", "drop", "bound"])("is no longer an error after following the hint with %s", async (word) => {
    const { text } = await check(flood(""));
    expect(text).toMatch(/network unordered capacity 8 +\(the default\)/);
    const advised = /network .* overflow /.exec(text)![0] + word;
    expect((await check(flood(advised))).code).toBe(0);
  });
});

describe("inFlight", () => {
  const caches = (network: string, claims: string) => `model Caches
message Stale from Db to Cache
network ${network}
process Db as db {
  durable version: 0..1 = 0
  action write when version = 0 { version := 1; broadcast Stale }
}
process Cache as c[1..3] {
  durable version: 0..1 = 0
  on Stale { version := 1 }
}
terminal when db.version = 1
${claims}`;
  const fresh = "invariant Fresh: forall c in Cache: not inFlight(Stale to c) => c.version = db.version";
  const drains = "property Drains: forall c in Cache: inFlight(Stale to c) leadsto not inFlight(Stale to c)";
  const variants = [
    ["--symmetry", "auto"],
    ["--symmetry", "off"],
    ["--engine", "interpreter"],
  ];

  it.for(variants)("gives the same verdicts with %s %s", { tags: "slow" }, async (options) => {
    const codeOf = async (network: string, claims: string) => (await check(caches(network, claims), ...options)).code;
    expect(await codeOf("fifo", `${fresh} ${drains} fair weak deliver Stale`)).toBe(0);
    expect(await codeOf("unordered", `${fresh} fault loss { total: 1 }`)).toBe(12);
    expect(await codeOf("unordered", drains)).toBe(13);
    expect(await codeOf("set", `${drains} fair weak deliver Stale`)).toBe(13);
    expect(await codeOf("fifo", "step invariant Stays: old(inFlight(Stale)) => inFlight(Stale)")).toBe(12);
  });

  it("appears in the explanation of a violation, with the process filled in", async () => {
    const { text } = await check(caches("fifo", `${fresh} fault loss { total: 1 }`));
    expect(text).toMatch(/why +¬inFlight\(Stale to (c\d)\) ∧ \1\.version ≠ db\.version/);
  });

  it.for(variants)("counts copies with %s %s, and shows the count", { tags: "slow" }, async (options) => {
    const once = "invariant Once: forall c in Cache: copies(Stale to c) <= 1";
    expect((await check(caches("unordered", once), ...options)).code).toBe(0);
    const { text } = await check(caches("unordered", `${once} fault duplication { total: 1 }`), ...options);
    expect(text).toMatch(/why +copies\(Stale to (c\d)\) > 1\s.*copies\(Stale to \1\) = 2/s);
  });

  it.for(variants)("tests the order within one channel with %s %s", { tags: "slow" }, async (options) => {
    const alone = "invariant Alone: not inFlight(Stale before Stale)";
    expect((await check(caches("fifo", alone), ...options)).code).toBe(0);
    const { text } = await check(caches("fifo", `${alone} fault duplication { total: 1 }`), ...options);
    expect(text).toMatch(/why +inFlight\(Stale before Stale\)/);
  });

  it("is evaluated along a log", async () => {
    const logged = { variables: [], args: true, msg: false, pre: false, faults: true };
    const events = [
      { trace: "lockstep/1", model: "Caches", constants: {}, nodes: ["db", "c1", "c2", "c3"], logged, order: ["vc"] },
      { node: "db", i: 1, action: "write", vc: { db: 1 } },
      { node: "c1", i: 1, action: "on Stale", vc: { db: 1, c1: 1 } },
      { node: "c2", i: 1, action: "on Stale", vc: { db: 1, c2: 1 } },
      { end: { db: 1, c1: 1, c2: 1, c3: 0 } },
    ];
    const log = events.map((event) => `${JSON.stringify(event)}\n`).join("");
    const conform = (claims: string) =>
      run({ "m.spec": caches("fifo", claims), "l.jsonl": log }, "conform", "m.spec", "l.jsonl");
    expect(await conform(fresh)).toMatchObject({ code: 0 });
    expect(await conform("invariant Some: db.version = 1 => copies(Stale) > 0")).toMatchObject({ code: 0 });
    expect(await conform("invariant Many: copies(Stale) != 1")).toMatchObject({ code: 12 });
    expect(await conform("invariant Many: count(c in Cache where inFlight(Stale to c)) != 1")).toMatchObject({
      code: 12,
    });
  });

  it("is suggested when `sent` is used on a network that does not support it", async () => {
    const { text } = await check(caches("fifo", "invariant Quiet: not sent(Stale from db)"));
    expect(text.replace(/\s+/g, " ")).toContain("write `inFlight(Stale from db)`");
  });

  it("keeps its meaning when formatted", async () => {
    const model = caches("fifo", "invariant A: inFlight( Stale{} ) or inFlight(Stale) or inFlight(Stale   from db)");
    const { text } = await run({ "m.spec": model }, "fmt", "m.spec");
    expect(text).toContain("inFlight(Stale {}) or inFlight(Stale) or inFlight(Stale from db)");
  });

  it("formats `copies` and `before`", async () => {
    const claim = "invariant A: copies( Stale{} ) = copies(Stale  to c1) or inFlight(Stale{}  to c1  before  Stale{})";
    const { text } = await run({ "m.spec": caches("fifo", claim) }, "fmt", "m.spec");
    expect(text).toContain("copies(Stale {}) = copies(Stale to c1) or inFlight(Stale to c1 before Stale)");
  });
});

it.for(["visibilityTimeout", "returnTheJobToTheQueueAfterItsTimeout", "a".repeat(30), "a".repeat(56)])(
  "at 80 columns, the label %s(job1) keeps its argument and `)` together",
  async (name) => {
    const { text } = await check(`model Jobs
type Job = job[1..1] ordered
state hidden: Bool = True
action ${name}(j in Job) { hidden := False }
invariant Hidden: hidden`);
    expect(text).toContain("job1)");
    expect(text.split("\n").filter((line) => line.length > 80)).toEqual([]);
  },
);
