/**
 * Tests that `check` derives all of its outputs from one list of checks, also with outdated expectations and with
 * limits that expire in each phase.
 */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import type { Host } from "../../../../src/host/host.ts";
import { type CheckItem, conclusionOf } from "../../../../src/output/report/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { createFakeHost, type FakeSettings } from "../../../unit/apps/cli/fake-host.ts";
import { readXml } from "../../../unit/output/report/xml.ts";

type Adjust = (host: Host) => Partial<Host>;

/** Runs the program, and checks that the exit code, JSON, JUnit and SARIF agree. */
async function run(
  files: Record<string, string>,
  args: readonly string[],
  settings: FakeSettings = {},
  adjust?: Adjust,
) {
  const host = createFakeHost(new Map(Object.entries(files)), settings);
  const reports = ["--json", "--junit", "out.xml", "--sarif", "out.sarif"];
  const exit = await main([...args, ...reports], { ...host, ...adjust?.(host) });
  const json = JSON.parse(host.written.flatMap(({ stream, text }) => (stream === "output" ? text : [])).join(""));
  const checks: readonly CheckItem[] = json.checks;
  const { failures, errors } = readXml(String(host.files.get("out.xml"))).attributes;
  const [sarif] = JSON.parse(String(host.files.get("out.sarif"))).runs;
  const alerts = [...sarif.results, ...sarif.invocations[0].toolExecutionNotifications];
  expect(json.exit).toBe(exit);
  expect(sarif.invocations[0].exitCode).toBe(exit);
  expect(checks.every(({ verdict }) => verdict === "holds" || verdict === "not requested")).toBe(exit === 0);
  expect(Number(failures) + Number(errors) === 0).toBe(exit === 0);
  expect(alerts.length === 0).toBe(exit === 0);
  for (const item of checks) expect(item.reason === undefined).toBe(item.verdict === "holds");
  return { exit, json, checks, verdicts: Object.fromEntries(checks.map(({ name, verdict }) => [name, verdict])) };
}

const tank = (rest: string) => `model Tank
state level: 0..4 = 0
action fill when level < 4 { level += 1 }
invariant Sane: level ≥ 0
${rest}
`;

it("explains why `--all` has nothing to check in a model whose only configuration is `deep`", async () => {
  const { exit, checks } = await run({ "m.spec": tank("check deep { } expect deadlocks") }, ["m.spec", "--all"]);
  expect(exit).toBe(151);
  expect(checks[0]!.reason).toContain("only the configuration `deep`");
});

describe("an expectation that is out of date", () => {
  it.each([
    ["another invariant", "invariant Low: level < 3\nterminal when True", 12],
    ["a deadlock", "", 11],
    ["a liveness property", "property Full: eventually level = 4\nterminal when True", 13],
    ["an unreached state", "reachable Over: level > 4\nterminal when True", 12],
  ])("does not hide %s", async (_what, rest, code) => {
    const model = tank(`${rest}\ncheck default { } expect violates Sane`);
    expect((await run({ "m.spec": model }, ["m.spec"])).exit).toBe(code);
    expect((await run({ "m.spec": model }, ["m.spec", "--all"])).exit).toBe(1);
    const result = await check({ file: "m.spec", text: model });
    expect(result.verdict).not.toBe("holds");
    expect(result.checks.some(({ verdict }) => verdict === "violated")).toBe(true);
  });

  it.each(["violates Sane", "deadlocks"])("is unmet if everything holds: expect %s", async (expectation) => {
    const model = tank(`terminal when True\ncheck default { } expect ${expectation}`);
    const { exit, verdicts } = await run({ "m.spec": model }, ["m.spec"]);
    expect(exit).toBe(1);
    expect(verdicts).toMatchObject({ "no deadlock": "holds", [`expect ${expectation}`]: "violated" });
    expect((await check({ file: "m.spec", text: model })).report).toContain(`expected ${expectation}; found holds`);
  });

  it("does not hide another violation from random walks", async () => {
    const model = tank("invariant Low: level < 3\nterminal when True\ncheck default { } expect violates Sane");
    expect((await run({ "m.spec": model }, ["m.spec", "--simulate", "--walks", "5"])).exit).toBe(12);
  });

  it("does not apply to the properties or values that the user chooses", { tags: "slow" }, async () => {
    const files = {
      "m.spec": tank(
        "param N = 3\ninvariant Low: level < N\nterminal when True\ncheck default { } expect violates Low",
      ),
    };
    expect((await run(files, ["m.spec", "--only", "Sane"])).exit).toBe(0);
    expect((await run(files, ["m.spec", "--set", "N=5"])).exit).toBe(0);
  });

  it.each([
    ["invariant Low: level < 4\nterminal when True", 1],
    ["", 1],
    ["terminal when True", 0],
  ])("with counts only, also expects that everything holds: %j", async (rest, code) => {
    const model = tank(`${rest}\ncheck default { } expect states 5`);
    expect((await run({ "m.spec": model }, ["m.spec", "--all"])).exit).toBe(code);
  });
});

describe("the table of theories", () => {
  const theory = "theory Small\nstate size: 0..4\naxiom Below: size < 4\n";
  const files = (rest: string) => ({ "spec/t.spec": theory, "models/m.spec": `use "../spec/t.spec"\n${tank(rest)}` });

  it("reports an error in a model's claim instead of leaving the model out", async () => {
    expect((await run(files("satisfies Small { size = level }"), ["spec"])).exit).toBe(150);
  });

  it.each([
    ["Sane", 12],
    ["Below", 0],
  ])("excuses a violated axiom only where the expected violation exists: %s", async (name, code) => {
    const rest = `satisfies Small with { size = level }\nterminal when True\ncheck default { } expect violates ${name}`;
    expect((await run(files(rest), ["spec", "--all"])).exit).toBe(code);
  });
});

it("does not pass a run that decided nothing", () => {
  expect(conclusionOf([]).exit).toBe(3);
  expect(conclusionOf([{ suite: "s", name: "n", file: "", verdict: "not requested", reason: "r" }]).exit).toBe(3);
});

/** Each model fails in only one phase, at or near the end. A run that skips that phase must not pass. */
const failing: Record<
  string,
  { readonly files: Record<string, string>; readonly args: readonly string[]; readonly exit: number }
> = {
  "the search": {
    files: { "m.spec": tank("invariant Low: level < 4\nterminal when True") },
    args: ["m.spec"],
    exit: 12,
  },
  liveness: {
    files: { "m.spec": tank("property Full: eventually level = 4\nterminal when True") },
    args: ["m.spec"],
    exit: 13,
  },
  "a scenario alongside an expected violation": {
    files: {
      "m.spec": tank(
        "invariant Low: level < 2\nrun wrong { fill; expect level = 2 }\ncheck default { } expect violates Low",
      ),
    },
    args: ["m.spec", "--all"],
    exit: 1,
  },
  "a warning": {
    files: { "m.spec": tank("action spill when level > 4 { level := 0 }\nterminal when True") },
    args: ["m.spec"],
    exit: 15,
  },
  "the second search of a stale expectation": {
    files: { "m.spec": tank("check default { } expect violates Sane") },
    args: ["m.spec"],
    exit: 11,
  },
  "the second file": {
    files: { "a.spec": tank("terminal when True"), "b.spec": tank("") },
    args: ["a.spec", "b.spec"],
    exit: 11,
  },
  "the last member of a family": {
    files: {
      "m.spec": tank(
        "param N = 9\ninvariant Low: level ≠ 8 - N\nterminal when True\ncheck each for N in 2..4 { } expect holds",
      ),
    },
    args: ["m.spec", "--config", "each"],
    exit: 1,
  },
  "the axioms of a theory": {
    files: {
      "spec/t.spec": "theory Small\nstate size: 0..4\naxiom Below: size < 4\n",
      "models/m.spec": `use "../spec/t.spec"\n${tank("satisfies Small with { size = level }\nterminal when True")}`,
    },
    args: ["spec/t.spec"],
    exit: 12,
  },
};

/** Cancels the `n`th unit of cancellable work and all later ones. */
function endingAt(n: number, ended: "time" | "interrupted", counter: { calls: number }): Adjust {
  return () => ({ cancellable: (work) => (++counter.calls >= n ? { ended } : { value: work() }) });
}

describe("a limit that expires", () => {
  describe.each(Object.entries(failing))("before %s", (_phase, { files, args, exit }) => {
    const limited = [...args, "--engine", "interpreter", "--max-time", "1000"];

    it.each([
      ["time", 3],
      ["interrupted", 130],
    ] as const)("never passes, wherever it is cancelled (%s)", async (ended, code) => {
      const whole = { calls: 0 };
      expect((await run(files, limited, {}, endingAt(Infinity, ended, whole))).exit).toBe(exit);
      expect(whole.calls).toBeGreaterThan(1);
      for (let n = 1; n <= whole.calls; n++) {
        const result = await run(files, limited, {}, endingAt(n, ended, { calls: 0 }));
        expect([code, exit, 3, 1], `piece ${n}`).toContain(result.exit);
      }
    });

    it("never passes, whichever clock reading exceeds the time limit", { tags: "slow" }, async () => {
      const clockFrom =
        (n: number, counter: { calls: number }): Adjust =>
        () => ({ now: () => (++counter.calls >= n ? counter.calls * 1e7 : 0) });
      const whole = { calls: 0 };
      await run(files, limited, {}, clockFrom(Infinity, whole));
      for (let n = 1; n <= whole.calls; n++)
        expect([3, exit, 1], `reading ${n}`).toContain(
          (await run(files, limited, {}, clockFrom(n, { calls: 0 }))).exit,
        );
    });
  });

  it("leaves a replay undecided, and still writes the reports", async () => {
    const host = createFakeHost(new Map([["m.spec", tank("")]]));
    await main(["m.spec", "--trace-out", "t.itf.json"], host);
    const files = Object.fromEntries(host.files) as Record<string, string>;
    expect((await run(files, ["--replay", "t.itf.json"])).exit).toBe(11);
    const whole = { calls: 0 };
    await run(files, ["--replay", "t.itf.json"], {}, endingAt(Infinity, "time", whole));
    expect(whole.calls).toBeGreaterThan(0);
    for (let n = 1; n <= whole.calls; n++)
      expect((await run(files, ["--replay", "t.itf.json"], {}, endingAt(n, "time", { calls: 0 }))).exit).toBe(3);
  });

  it.each(["--coverage", "--profile"])("leaves %s undecided if it does not finish", async (flag) => {
    const files = { "m.spec": tank("terminal when True") };
    const args = ["m.spec", flag, "--max-time", "1000"];
    const whole = { calls: 0 };
    expect((await run(files, args, {}, endingAt(Infinity, "time", whole))).exit).toBe(0);
    // The last two units of work look for warnings.
    const { exit, verdicts } = await run(files, args, {}, endingAt(whole.calls - 2, "time", { calls: 0 }));
    expect(exit).toBe(3);
    expect(verdicts).toMatchObject({ "no deadlock": "holds", [flag.slice(2)]: "undecided" });
  });
});

describe("a search that restarts for lack of memory", { tags: "slow" }, () => {
  const grid = `model Grid
state x: 0..399 = 0
state y: 0..399 = 0
action right when x < 399 { x += 1 }
action up when y < 399 { y += 1 }
fair weak right
property Ends: eventually x = 399
terminal when True
`;

  it("reports the restart, the time of both attempts, and the highest state count", async () => {
    const args = ["m.spec", "--workers", "1", "--max-memory", "5MB"];
    const clock = { readings: 0 };
    const whole = await run({ "m.spec": grid }, args, {}, () => ({ now: () => ++clock.readings }));
    const [{ restart, states, seconds }] = whole.json.results;
    expect(restart).toEqual({ reason: "memory", states: expect.any(Number) });
    expect(states).toBeGreaterThan(restart.states);
    expect(seconds * 1000).toBeGreaterThan(clock.readings * 0.9);

    // Wherever the time limit falls, the counts never decrease, and the time covers the whole run.
    const limited: { states: number }[] = [];
    for (const part of [0.3, 0.4, 0.5, 0.6, 0.7]) {
      const maxTime = (seconds * part).toFixed(3);
      const [result] = (await run({ "m.spec": grid }, [...args, "--max-time", maxTime], { tick: 1 })).json.results;
      expect(result.limit).toBe("time");
      // The search starts its clock a few readings after the limit does.
      expect(result.seconds).toBeGreaterThanOrEqual(Number(maxTime) - 0.01);
      expect(result.states).toBeGreaterThanOrEqual(limited.at(-1)?.states ?? 0);
      limited.push(result);
    }
    expect(limited).toContainEqual(expect.objectContaining({ restart, states: restart.states }));
  });
});
