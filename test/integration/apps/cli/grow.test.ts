/** Tests `check --grow`, on the command line and in the library. */
import { describe, expect, it } from "vitest";
import type { GrowthResult } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { stoppingAt } from "../../../supervised.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { observe } from "./jobs/fake-queue.ts";
import { runLine } from "./option-effects.ts";

const slow = { tags: "slow" } as const;

/** Two counters. `rest` adds properties and configurations. */
const counters = (rest: string) => `model Counters
param A = 2
param B = 2
param Fast = False
state a: 0..A = 0
state b: 0..B = 0
action upA when a < A { a += 1 }
action upB when b < B { b += 1 }
terminal when a = A and b = B
${rest}
`;
const holding = counters("invariant Within: a + b <= A + B");

const run = (text: string, flags: string) => runLine(`m.spec ${flags}`.trim(), { "m.spec": text });

async function grow(text: string, flags: string) {
  const { exit, output } = await run(text, `${flags} --json`);
  const json = JSON.parse(output);
  const [result, ...others] = json.results;
  expect(others).toEqual([]);
  return { exit, json, result, trials: summaryOf(result.growth) };
}

const summaryOf = (growth?: GrowthResult) =>
  growth?.trials.map(({ method, set, outcome }) =>
    [method, ...Object.entries(set).map((one) => one.join("=")), outcome].join(" "),
  );

const blocksIn = (output: string) => output.match(/\bcheck \w+ \{.*/g) ?? [];
const commandsIn = (output: string) => [...output.matchAll(/ check (m\.spec .*)/g)].map(([, line]) => line!);

describe("a pass", slow, () => {
  it("has a search of each neighbour, and walks with all sizes raised by one and by two", async () => {
    const { exit, result, trials } = await grow(holding, "--grow A --grow B --grow A");
    expect([exit, result.verdict, result.states]).toEqual([0, "holds", 9]);
    expect(trials).toEqual([
      "search passed",
      "search A=3 passed",
      "search B=3 passed",
      "walks A=3 B=3 passed",
      "walks A=4 B=4 passed",
    ]);
    expect(result.growth.trials.map((one) => one.states ?? one.walks)).toEqual([9, 12, 12, 10_000, 20_000]);
  });

  it("applies counts, scenarios, claims and unused parts only to the configuration itself", async () => {
    const text = counters(`invariant Within: a <= A
reachable Half: a = A and A = 2
action own when A = 2 and a = 0 { a := 2 }
run toEnd { upA  upA  expect a = A }
check default {} expect holds, states 9`);
    const { exit, output } = await run(text, "--grow A");
    expect(exit, output).toBe(0);
    expect(blocksIn(output)).toEqual(["check moreA { A = 3 } checks Within, deadlock expect holds  // 12 states"]);
    expect(output).toContain("Half for A=3: not met there");
    expect((await run(text + blocksIn(output).join("\n"), "--all")).exit).toBe(0);
  });

  it("does not say of a claim that it is unmet because another one is", async () => {
    const text = counters("invariant Within: a <= A\nreachable Half: a = A and A = 2\nreachable One: a = 1");
    expect((await run(text, "--grow A")).output).not.toMatch(/One for A=3: not met/);
  });

  it("skips the sizes that an assumption excludes, and walks with as many as it allows", async () => {
    const { exit, json, trials } = await grow(`${holding}assume A <= 2\nassume B <= 3`, "--grow A --grow B");
    expect(exit).toBe(0);
    expect(trials).toEqual([
      "search passed",
      "search A=3 skipped",
      "search B=3 passed",
      "walks A=3 B=3 skipped",
      "walks B=3 passed",
      "walks A=4 B=4 skipped",
    ]);
    expect(json.notChecked.map(({ name }) => name)).toContain("all properties for A=3");
  });

  it("warns if a raised budget has no effect", async () => {
    const text = `model Nodes
process Node as n[1..3] { volatile up: Bool = False  action go { up := True } }
fault crash { total: 1, atOnce: 1 }
terminal when True`;
    const { exit, output } = await run(text, "--grow crash.atOnce");
    expect(exit).toBe(15);
    expect(output).toContain("with crash.atOnce=2: `crash.atOnce = 2` cannot be reached");
  });
});

describe("the printed blocks", slow, () => {
  it.each([
    ["a model without a check", holding, "--grow A --grow B", ["default", "moreA", "moreB"]],
    [
      "settings, overrides and selected properties",
      counters(`invariant Within: a <= A or Fast
invariant Wrong: a < 1
check default {} expect violates Wrong
check wide { B = (A + 1) * 2, Fast = True } checks Within expect holds
check wideMoreA {} expect violates Wrong`),
      "--config wide --set A=3 --grow A",
      ["wideGiven", "wideMoreA2"],
    ],
    [
      "a member of a family",
      `${holding}check default {} expect holds\ncheck sizes for A in 1..2 { B = A } expect holds\n`,
      "--config sizes --set A=2 --grow A",
      ["sizesGiven", "sizesMoreA"],
    ],
  ])("can be pasted, for %s", async (_name, text, flags, names) => {
    const { exit, output } = await run(text, flags);
    expect(exit).toBe(0);
    const blocks = blocksIn(output);
    expect(blocks.map((block) => block.trim().split(" ")[1])).toEqual(names);
    const pasted = text + blocks.join("\n");
    const { results } = JSON.parse((await run(pasted, "--all --json")).output);
    for (const [at, block] of blocks.entries()) {
      const [, states = "9"] = /(\d+) states/.exec(block) ?? [];
      expect(results.find(({ config }) => config === names[at])).toMatchObject({ verdict: "holds", states: +states });
    }
    expect((await run(pasted, "")).output.split("\n")[0]).toBe((await run(text, "")).output.split("\n")[0]);
  });
});

describe("a violation", slow, () => {
  const both = counters("invariant NotBoth: a < 3 or b < 3");

  it("that needs two sizes is found by walks, and its command, trace and block repeat it", async () => {
    const flags = "--set A=2 --grow A --grow B";
    const { exit, output } = await run(both, flags);
    expect(exit).toBe(12);
    expect(output).toContain("Counters fails with A=3, B=3: ");
    const [again] = commandsIn(output);
    expect(again).toBe("m.spec --set A=3 --set B=3 --simulate --guided --walks 10000 --seed 1");
    const counterexample = (text: string) => text.slice(0, text.search(/^ {2}(checked|within) /m));
    expect(counterexample((await runLine(again!, { "m.spec": both })).output)).toBe(counterexample(output));
    expect((await run(both + blocksIn(output).join("\n"), "--config larger")).exit).toBe(12);
    const { files } = await run(both, `${flags} --trace-out t.json --junit r.xml --sarif r.sarif`);
    expect((await runLine("--replay t.json", { "m.spec": both, "t.json": String(files["t.json"]) })).exit).toBe(12);
    expect(files["r.xml"]).toContain('name="invariant NotBoth for A=3, B=3"');
    expect(JSON.parse(String(files["r.sarif"])).runs[0].results).toMatchObject([{ ruleId: "safety" }]);
  });

  it.each([
    ["needs a size raised by two", "invariant Low: a < 4", 12, "walks A=4 B=4 violated"],
    ["only one size raised alone has", "invariant Even: a < 3 or B > 2", 12, "search A=3 violated"],
    ["is a failed assertion", 'action look { assert a < 3, "low" }', 14, "walks A=3 B=3 violated"],
    ["is of liveness", "fair weak upA, upB\nproperty Meets: ◇ □ (a = b)", 13, "search A=3 violated"],
  ])("is found if it %s", async (_name, rest, code, trial) => {
    const { exit, trials } = await grow(counters(rest), "--grow A --grow B");
    expect(trials).toContain(trial);
    expect(exit).toBe(code);
  });

  it("is found with a fault whose budget was 0", async () => {
    const text = `model Nodes
process Node as n[1..2] {
  volatile up: Bool = False
  durable was: Bool = False
  action go { up := True; was := True }
}
fault restart { total: 0 }
invariant Kept: forall p in Node: p.was => p.up
terminal when True`;
    const { exit, output } = await run(text, "--grow restart.total");
    expect(exit).toBe(12);
    expect(commandsIn(output)[0]).toContain("--fault restart.total=1");
  });

  it("in the configuration itself has the usual report", async () => {
    const text = counters("invariant Low: a < 2");
    expect(await run(text, "--grow A")).toEqual(await run(text, ""));
  });
});

describe("a run is inconclusive", slow, () => {
  const fixed = holding.replace("a: 0..A", "a: 0..2");

  it("if a larger size has a model error, whose command is listed", async () => {
    const { exit, output } = await run(fixed, "--grow A --grow B");
    expect(exit).toBe(3);
    expect(blocksIn(output).at(-1)).toContain("moreB");
    expect(commandsIn(output)).toHaveLength(2);
    for (const line of commandsIn(output)) expect((await runLine(line, { "m.spec": fixed })).exit).toBe(75);
  });

  it("but such an error does not hide a violation at the other sizes", async () => {
    const { exit, trials } = await grow(`${fixed}invariant Low: b < 4`, "--grow A --grow B");
    expect([exit, trials!.at(-1)]).toEqual([12, "walks B=4 violated"]);
  });

  it.each([
    ["--max-states 20", "states"],
    ["--max-depth 6", "depth"],
  ])("if %s leaves a neighbour unfinished", async (flag, limit) => {
    const text = `${holding.replace("param B = 2", "param B = 1 + 5 * (A - 2) + 1")}`;
    const { exit, result, trials } = await grow(text, `--grow A ${flag}`);
    expect([exit, result.verdict, result.limit]).toEqual([3, "inconclusive", limit]);
    expect(trials!.slice(0, 2)).toEqual(["search passed", "search A=3 unfinished"]);
  });

  it.each([
    ["time", 3],
    ["interrupted", 130],
  ] as const)("wherever it is stopped, and keeps its results: %s", async (reason, code) => {
    const stoppedAt = async (poll: number) => {
      const { environment, counter } = stoppingAt(poll, reason);
      // The clock advances only at the limit, so that the walks pause rarely.
      const now = () => (reason === "time" && counter.polls >= poll ? 1e12 : 0);
      const host = { ...createFakeHost(new Map([["m.spec", holding]])), ...(environment as object), now };
      const { exit, output } = await observe("m.spec --grow A --json --max-time 9999".split(" "), host);
      return { exit, polls: counter.polls, trials: summaryOf(JSON.parse(output).results[0]?.growth) ?? [] };
    };
    const whole = await stoppedAt(Infinity);
    expect(whole.exit).toBe(0);
    const kept = new Set<number>();
    for (let poll = 4; poll < whole.polls; poll += Math.ceil(whole.polls / 12)) {
      const { exit, trials } = await stoppedAt(poll);
      const passed = trials.filter((one) => one.endsWith("passed"));
      expect(whole.trials).toEqual(expect.arrayContaining(passed));
      if (passed.length < whole.trials.length) expect(exit).toBe(code);
      kept.add(passed.length);
    }
    expect([...kept]).toEqual(expect.arrayContaining([1, 3]));
  });
});

it("searches a configuration again with higher limits until it is finished", slow, async () => {
  const text = `model Wide
param Last = 1
state digits: Seq<0..9, 6> = []
action add(d in 0..9) when len(digits) < 4 + Last { append d to digits }
invariant Short: len(digits) <= 4 + Last
terminal when True
assume Last <= 2`;
  const { exit, result } = await grow(text, "--grow Last --reduce off");
  expect(exit).toBe(0);
  expect(result.growth.trials[1]).toMatchObject({ outcome: "passed", states: 1_111_111 });
});

it("shows progress", slow, async () => {
  const host = createFakeHost(new Map([["m.spec", holding]]), { isTerminal: true, tick: 60, columns: 200 });
  const { errors } = await observe("m.spec --grow A".split(" "), host);
  expect(errors).toMatch(/Counters, growing, .*: 1 of 2 searches done, larger sizes, [\d,]+ walks/);
});

describe("a pass that a bound cut", slow, () => {
  const bounded = `model Other
state on: Bool = False
terminal when True

model Senders
param Rounds = 2
param InFlight = 1
param Spare = 5
param Allowed = {0, 1}
message Ping from Node to Node
network unordered capacity InFlight overflow block
process Node as n[1..1] {
  durable pings: 0..Rounds = 0
  durable kind: 0..3 = 0
  action ping bound pings < Rounds { pings += 1; send Ping to self }
  action change bound kind + 1 in Allowed { kind += 1 }
  on Ping { }
}
invariant Few: forall p in Node: p.pings < 4
check default {} expect holds
terminal when Spare > 0
check long { Rounds = 3 } expect holds`;

  it("suggests a command with the integer parameters that cut it, if no walks raised them", async () => {
    const { output } = await run(bounded, "--model Senders --config long --set Spare=6 --grow= --verbose");
    const [, line] = /check larger sizes:\s+check (.*)/.exec(output)!;
    expect(line).toBe("m.spec --model Senders --config long --set Spare=6 --grow Rounds --grow InFlight --max-time 60");
    expect((await runLine(line!, { "m.spec": bounded })).exit).toBe(12);
  });

  it("suggests nothing with --grow or --all, or if nothing was cut", async () => {
    for (const flags of ["--model Senders --grow Spare", "--all --grow=", "--model Other"]) {
      const { exit, output } = await run(bounded, flags);
      expect([exit, output.includes("--grow")]).toEqual([0, false]);
    }
  });
});

describe("bad input", () => {
  const faulty = `${holding}check default {} expect holds
check sizes for A in 1..2 {} expect holds
process Node as n[1..2] { volatile up: Bool = False }
fault crash { atOnce: 1 }
fault pause { atOnce: 0, total: 2 }`;

  it.each([
    ["--grow Fast", "it is not an integer"],
    ["--grow AA", "there is no such parameter or fault budget"],
    ["--grow A=3", "it is not a name"],
    ["--grow crash.total", "it has no finite value"],
    ["--grow pause.total", "the fault is off"],
    ["--grow A --config sizes", "select a member, as with `--set A=1`"],
    ...`--all|--mutate|--simulate|--guided|--walks 3|--depth 3|--sample-above 3|--disk d|--resume|--checkpoint-every 3|--replay t|--scenario s|--dot|--profile|--coverage|--engine interpreter`
      .split("|")
      .map((flag) => [`--grow A ${flag}`, `\`--grow\` cannot be combined with \`${flag.split(" ")[0]}`]),
  ])("%s is refused", async (flags, message) => {
    const { exit, output, errors } = await run(faulty, flags!);
    expect(errors).toContain(message);
    expect([exit, output]).toEqual([151, ""]);
  });

  it("a selection with only claims is refused, because they do not apply to larger sizes", async () => {
    const { exit, errors } = await run(`${holding}reachable Some: a = 1`, "--grow A --only Some");
    expect([exit, errors]).toEqual([151, expect.stringContaining("also select a property")]);
  });
});

describe("the library", () => {
  const model = (text: string) => ({ file: "m.spec", text });

  it("returns the violation at a larger size", slow, async () => {
    const result = await check(model(counters("invariant Low: a < 3")), { grow: ["A"], workers: 1 });
    expect(result).toMatchObject({ verdict: "violated", property: "Low", within: "A=3, B=2, Fast=False" });
    expect(result.trace).toBeDefined();
    expect(result.report).toContain("check(…, { set: { A: 3 }, simulate: true, guided: true, walks: 10000, seed: 1 }");
  });

  it("has an empty report only if every size is decided", slow, async () => {
    const passed = await check(model(holding), { grow: ["A"], workers: 1 });
    expect([passed.verdict, passed.report]).toEqual(["holds", ""]);
    expect(passed.growth!.trials[1]!.check).toBe("check moreA { A = 3 } expect holds");
    const open = await check(model(holding.replace("a: 0..A", "a: 0..2")), { grow: ["A"], workers: 1 });
    expect(open.verdict).toBe("inconclusive");
    expect(open.report).toContain("the model has an error there");
  });

  it("rejects a name that is no size, and options that conflict", async () => {
    await expect(check(model(holding), { grow: ["C"] })).rejects.toThrow("cannot grow `C`");
    await expect(check(model(holding), { grow: ["A"], simulate: true })).rejects.toThrow(
      "`grow` cannot be combined with `simulate`",
    );
  });
});
