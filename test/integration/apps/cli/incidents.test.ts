/** Tests the way from known steps to a trace: scenarios, `--as-run`, `--replay` with other settings, and witnesses. */

import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { repeatCommand } from "../../../verdict-text.ts";
import { runLine } from "./option-effects.ts";

const design = `model Stock
param Checks = True
param Items = 2
state left: 0..9 = Items
state sold: 0..9 = 0
process Buyer as b[1..2] {
  durable hasSeen: Bool = False
  action look when left > 0 { hasSeen := True }
  action buy when hasSeen and (left > 0 or not Checks) bound sold < 4 {
    hasSeen := False
    left := max(0, left - 1)
    sold += 1
  }
}
terminal when True
invariant NoOversell: sold <= Items
reachable SoldOut: left = 0
check default {} expect holds
check bug { Checks = False } expect violates NoOversell
`;
const steps = "{ b1.look; b1.buy; b1.look; b2.look; b1.buy; b2.buy }";
const withText = (text: string, base = design) => ({ "m.spec": `${base}${text}\n` });
const incident = withText(`run incident in bug ${steps}`);
const run = (flags: string, files: Record<string, string> = incident) => runLine(`m.spec ${flags}`.trim(), files);
const json = async (flags: string, files?: Record<string, string>) =>
  JSON.parse((await run(`${flags} --json`, files)).output);
const counter = (rest: string) => withText(rest, "model Counter\nstate x: 0..9 = 0\naction up when x < 5 { x += 1 }\n");

describe("a scenario that violates a property", () => {
  it.each([
    ["6 div (2 - x) > 0", 75, "Ratio cannot be evaluated at step 2"],
    ["x = 2 or 6 div (2 - x) > 0", 0, "run r passed"],
  ])("is a model error only if `%s` cannot be evaluated", async (formula, exit, text) => {
    const files = counter(`invariant Ratio: ${formula}\nrun r { up; up }`);
    expect(await run("--scenario r", files)).toMatchObject({ exit, output: expect.stringContaining(text) });
  });

  it("names the property if its configuration leaves it out", async () => {
    const files = counter(
      "invariant Low: x < 1\ninvariant Any: x < 9\ncheck default {} checks Any expect holds\ncheck b {} expect violates Low\nrun r { up }",
    );
    expect(await run("--scenario r", files)).toMatchObject({
      exit: 0,
      output: expect.stringContaining("deadlock, Low"),
    });
  });

  it.each(["", "--all", "--scenario incident"])("fails under `%s` if nothing expects that", async (flags) => {
    const { exit, output } = await run(flags, withText(`run incident with { Checks = False } ${steps}`));
    expect(output).toContain("run incident violates NoOversell at step 6");
    expect(exit).toBe(12);
  });

  it.each([
    ["another bug", "check b { N = 3 } expect violates Five\nrun r in b { up; up; up }", 12],
    ["a consequence", "check b { N = 3 } expect violates Five\nrun r in b { up; up; up; up; up }", 0],
    [
      "a listed property",
      "check b { N = 3 } checks Low, Five expect violates Five or Low\nrun r in b { up; up; up }",
      0,
    ],
    [
      "one that is only listed",
      "check b { N = 3 } checks Low, Five expect violates Five\nrun r in b { up; up; up; up; up }",
      12,
    ],
    ["one that is not listed", "check b { N = 3 } checks Five expect violates Five\nrun r in b { up; up; up }", 0],
  ])("beside an expected violation: %s", async (_, text, exit) => {
    const files = counter(
      `param N = 9\nterminal when True\ninvariant Low: x != N\ninvariant Five: x < N + 2\ncheck default {} expect holds\n${text}`,
    );
    for (const flags of ["", "--all", "--scenario r"]) expect((await run(flags, files)).exit, flags).toBe(exit);
  });

  it("fails at a deadlock that nothing expects", async () => {
    const stuck =
      "param N = 9\nterminal when x != N\ncheck default {} expect holds\ncheck b { N = 5 } expect deadlocks\n";
    expect((await run("", counter(`${stuck}run r with { N = 5 } { up; up; up; up; up }`))).exit).toBe(11);
    expect((await run("", counter(`${stuck}run r in b { up; up; up; up; up }`))).exit).toBe(0);
  });

  it.each(["", "--all", "--strict", "--scenario incident"])(
    "passes with a note under `%s` if it is expected",
    async (flags) => {
      const { exit, output } = await run(flags);
      expect(output).toMatch(/run incident (in bug )?violates NoOversell at step 6/);
      expect(output.match(/violates NoOversell at/g)).toHaveLength(1);
      expect(exit).toBe(0);
    },
  );

  it.each([
    "-c bug --max-states 2",
    "--set Checks=False --max-depth 2",
    "-c bug --simulate --walks 1 --depth 2",
    "-c bug --max-states 2 --engine interpreter",
  ])("is the counterexample of the inconclusive `%s`, and `again` repeats it", async (flags) => {
    const { exit, output } = await run(flags);
    expect(output).toContain("✗ invariant NoOversell violated    6 steps, may not be the shortest");
    expect(output).toContain("the counterexample is from run incident");
    expect(exit).toBe(12);
    expect((await run(repeatCommand(output).replace(/.*m\.spec /, ""))).exit).toBe(12);
  });

  it("is no counterexample for the fixed design, or for a property that is not checked", async () => {
    expect((await run("--max-states 2")).exit).toBe(3);
    expect((await run("-c bug --max-states 2 --only SoldOut")).exit).toBe(3);
  });

  it("is no counterexample if it leaves the constraints first", async () => {
    const files = counter("constraint x < 2\ninvariant Low: x < 4\nrun far { up; up; up; up }");
    const { exit, output } = await run("--max-depth 1", files);
    expect(output).toContain("run far violates Low at step 4 (beyond the `constraint` of the search)");
    expect(output).not.toContain("the counterexample is from");
    expect(exit).toBe(12);
  });

  it.each([
    ["a state in the middle", "invariant P: x != 2\nrun r { up; up; up }", 2, 12],
    ["a step", "step invariant P: old(x) != 2\nrun r { up; up; up; up }", 3, 12],
    ["a temporal property", "property P: always (x = 2 => always x = 2)\nrun r { up; up; up; up }", 3, 13],
    [
      "a path that merges with another",
      "action jump { pick n in 6..8; x := n }\naction back when x > 5 { x := 0 }\ninvariant P: x != 7\nrun r { up; up; jump; back }",
      3,
      12,
    ],
  ])("is noticed in %s", async (_, text, step, exit) => {
    const result = await json("--max-depth 1", counter(text));
    expect(result.results[0]).toMatchObject({
      fromScenario: "r",
      runs: [{ passed: false, violates: [{ property: "P", step }] }],
    });
    expect(result.exit).toBe(exit);
  });

  it("is not blamed for a choice from which its later lines are impossible", async () => {
    const text =
      "action jump { pick n in 6..7; x := n }\naction back when x = 6 { x := 0 }\ninvariant P: x != 7\nrun r { jump; back }";
    expect((await json("--scenario r", counter(text))).scenarios).toEqual([
      { model: "Counter", config: "default", name: "r", passed: true, summary: expect.anything() },
    ]);
  });

  it("is not blamed for the states that `require` discards", async () => {
    const text =
      "action jump { pick n in 6..7; x := n }\naction require {}\ninvariant P: x != 7\nrun r { jump; require x = 6\nrequire\nexpect x = 6 }";
    const files = counter(`${text}\nrun none { jump; require x = 8 }`);
    expect((await run("--scenario r", files)).output).toContain(
      "run r passed\n  checked   its steps violate no checked property",
    );
    expect((await run("--scenario none", files)).exit).toBe(1);
  });

  it("gives a deadlock or a failed assertion too", async () => {
    expect((await run("--max-depth 1", counter("run r { up; up; up; up; up }"))).exit).toBe(11);
    const { output } = await run(
      "--max-depth 1",
      counter('action audit when x = 2 { assert x < 2, "high" }\nrun r { up; up; audit }'),
    );
    expect(output).toContain("✗ assertion failed");
  });

  it("prints its steps on request once it violates nothing", async () => {
    const { output } = await run("--scenario incident --set Items=3 --trace changes");
    expect(output).toMatch(/^✓ run incident +6 steps.*sold: 2 → 3/s);
  });

  it("prints and saves its trace on request", async () => {
    const { exit, output, files } = await run(
      "--scenario incident --set Items=2 --trace changes --trace-out t.itf.json",
    );
    expect(output).toContain("step 6 wrote sold");
    expect(exit).toBe(0);
    expect((await runLine("--replay t.itf.json", { ...incident, ...files })).exit).toBe(0);
  });
});

describe("the settings of a scenario", () => {
  it.each([
    ["-c default", 1, "left > 0 or not Checks is false"],
    ["--set Checks=True", 1, "`b2.buy` cannot happen here"],
    ["--set Items=3", 0, "run incident passed"],
    ["-c bug -c default", 1, "Stock (bug): run incident passed"],
  ])("are overridden by `%s`", async (flags, exit, text) => {
    const result = await run(`--scenario incident ${flags}`);
    expect(result.output).toContain(text);
    expect(result.exit).toBe(exit);
  });

  it("are replaced as a whole by a configuration", async () => {
    const files = withText(`run incident with { Checks = False } ${steps}`);
    expect((await run("--scenario incident", files)).exit).toBe(12);
    expect((await run("--scenario incident -c default", files)).exit).toBe(1);
  });

  it("run with their configuration, and a failure there fails the check", async () => {
    const files = withText(
      "run wrong in bug { b1.buy }\ncheck deep { Items = 3 } expect holds\nrun late in deep { b1.buy }",
    );
    for (const flags of ["", "--all"]) {
      const { exit, output } = await run(flags, files);
      expect(output.match(/run \w+: `b1.buy` cannot happen/g)).toHaveLength(2);
      expect(exit).toBe(1);
    }
  });

  const sized =
    "model Sized\nparam N = 1\nprocess P as p[1..N] { action go {} }\ncheck two { N = 2 } expect holds\ncheck default {} expect holds\n";

  it.each([
    ["run r in too { p1.go }", "unknown configuration `too`"],
    ["run r with { M = 2 } { p1.go }", "unknown parameter `M`"],
    ["run r in two { p3.go }", "unknown process `p3`"],
  ])("reject `%s`", async (text, message) => {
    const { exit, errors } = await run("", withText(text, sized));
    expect(errors).toContain(message);
    expect(exit).toBe(150);
  });

  it("may add members, and say so if other settings lack them", async () => {
    const files = withText("run r in two { p2.go }\nrun s with { N = 3 } { p3.go }", sized);
    expect((await run("--strict", files)).output).toContain("no deadlock · 2 scenarios");
    const { exit, errors } = await run("--scenario r -c default", files);
    expect(errors).toContain("run r is invalid with these settings: unknown process `p2`");
    expect(exit).toBe(151);
  });
});

describe("a step that cannot happen", () => {
  it("names the step whose message a full network dropped", async () => {
    const text = `model Pings
param Room = 1
message Ping { n: 1..2 } from A to B
network fifo capacity Room overflow drop
process A as a { action ping(n in 1..2) { send Ping { n } to b } }
process B as b { on Ping {} }
run r { a.ping(1); a.ping(2); deliver Ping; deliver Ping { n: 2 } }`;
    const { output } = await run("--scenario r", { "m.spec": text });
    expect(output).toContain("step 2 sent this message, but the network was full and dropped it (Room = 1)");
  });

  it.each([
    ["jump; expect x < 3", 3],
    ["jump(2); expect x < 3", 0],
  ])("is inconclusive if a bound cuts some of the steps of a line: %s", async (lines, exit) => {
    const files = counter(`action jump(n in 1..4) bound n < 3 { x := n }\nrun r { ${lines} }`);
    expect((await run("--scenario r", files)).exit).toBe(exit);
  });

  it("passes if it shows the expected violation, although a bound cuts other steps of a line", async () => {
    const bug = "invariant Low: x != 2\ncheck default {} expect violates Low\nrun r { jump }";
    const files = counter(`action jump(n in 1..4) bound n < 3 { x := n }\n${bug}`);
    expect((await run("--scenario r", files)).exit).toBe(0);
  });

  it("is inconclusive if only a bound is in the way", async () => {
    const { exit, output } = await run(
      "--scenario r",
      counter("action big bound x < 1 { x += 1 }\nrun r { big; big }"),
    );
    expect(output).toContain("a bound cuts `big` here");
    expect(exit).toBe(3);
  });
});

describe("the output of --as-run", () => {
  const family = `${design}check sizes for Items in 1..2 { Checks = False } expect violates NoOversell\n`;
  const hidden = design.replace("not Checks", "not Checks or Items = 3");
  const open = `model Open
state mode: 0..1 in 0..1
state x: 0..1 = 0
action go when x = 0 { assert mode = 0, "mode"; x := 1 }
terminal when True
invariant Zero: x = 0
check default {} expect violates Zero
`;
  const bags = `model Bags
state x: 0..3 in 0..1
state chosen: 0..2 = 0
state few: Bag<0..1, 2> = {0}
state more: Bag<0..1, 2> = {0, 0}
action go when x < 2 { pick m in {few, more}; chosen := len(m); x += 2 }
terminal when True
invariant Low: x < 2
check default {} expect violates Low
`;

  it.each([
    ["-c bug", design, "run violatesNoOversell in bug {"],
    ["--set Checks=False --set Items=1", design, "{ Checks = False, Items = 1 } expect violates NoOversell\nrun "],
    ["--grow Items", hidden, "check violatesNoOversell { Items = 3 } expect"],
    ["--only SoldOut", design, "run reachesSoldOut {"],
    ["-c sizes --set Items=1", family, "in sizes with { Items = 1 } {"],
    [
      "--all",
      `${design}check worse { Checks = False, Items = 1 } expect violates NoOversell\n`,
      "run violatesNoOversell2 in worse {",
    ],
    ["--strict", open, "run violatesZero {\n  require mode = 0\n"],
    ["--quiet", open.trimEnd(), "\nrun violatesZero {"],
    ["--strict", bags, "run violatesLow {"],
  ])("of `%s` passes when it is appended to the model", async (flags, text, heading) => {
    const { output } = await run(`${flags} --as-run --trace-out t.itf.json`, { "m.spec": text });
    expect(output).toContain(heading);
    const pasted = await json("--all", { "m.spec": text + output });
    const runs = pasted.results.flatMap((one) => one.runs ?? []);
    expect(runs.map((one) => one.passed)).toEqual(output.match(/^run /gm)!.map(() => true));
    expect(pasted.exit).toBe(0);
  });

  it.each([
    ["invariant Low: x < 2\nterminal when True", 12],
    ["", 11],
    ["terminal when True\nproperty Full: eventually x = 9", 13],
  ])("keeps the default configuration of a model that declares none: %s", async (text, exit) => {
    const files = counter(text);
    const { output } = await run("--as-run", files);
    const pasted = await json("-w 1", { "m.spec": files["m.spec"] + output });
    expect(pasted).toMatchObject({ exit, results: [{ config: "default", runs: [{ passed: true }] }] });
  });

  it("passes for every saved counterexample, and has its violation", { tags: "slow" }, async () => {
    const traces = readdirSync("counterexamples", { recursive: true }).filter((name) => name.endsWith(".itf.json"));
    expect(traces.length).toBeGreaterThan(10);
    for (const file of traces.map((name) => join("counterexamples", name))) {
      const { "#meta": meta, loop } = JSON.parse(readFileSync(file, "utf8"));
      const path = join(dirname(file), meta.source);
      const { output } = await runLine(`--replay ${file} --as-run`, {});
      const text = readFileSync(path, "utf8").replace(
        new RegExp(`^model ${meta.model}\\b[^]*?(?=^model |$(?![^]))`, "m"),
        (model) => `${model}\n${output}`,
      );
      const pasted = await runLine(`${path} --model ${meta.model} --scenario replayed`, { [path]: text });
      expect.soft(pasted.exit, `${file}\n${pasted.output}${pasted.errors}`).toBe(0);
      if (meta.kind === "violated" && loop === undefined)
        expect.soft(pasted.output.replace(/\s+/g, " "), file).toContain(`${meta.property} at step`);
    }
  });

  it("names its model if that is not the last in the file", async () => {
    const { output } = await run("--model Stock -c bug --as-run", withText("model Other\nterminal when True"));
    expect(output).toMatch(/^\/\/ belongs to the model Stock\nrun /);
  });
});

describe("--replay with other settings", async () => {
  const replay = async (saved: string, flags: string, files: Record<string, string> = incident) =>
    runLine(`--replay t.itf.json ${flags}`, {
      ...files,
      ...(await run(`${saved} --trace-out t.itf.json`, files)).files,
    });

  it.each([
    ["-c bug", "-c default"],
    ["-c bug", "--set Checks=True"],
    ["--set Checks=False", "-c default"],
  ])("finds that a trace of `%s` is impossible with `%s`", async (saved, flags) => {
    const { exit, output, errors } = await replay(saved, flags);
    expect(output).toMatch(/step 6 \(Buyer.buy\) is no longer possible.*within +Checks=True \(saved with False\)/s);
    expect([exit, errors]).toEqual([0, ""]);
  });

  it("tries a variant", async () => {
    const files = withText(
      "model Fixed from Stock\nreplace param Checks = True",
      design.replace("Checks = True", "Checks = False"),
    );
    expect((await replay("--model Stock", "--model Stock", files)).exit).toBe(12);
    expect((await replay("--model Stock", "--model Fixed", files)).output).toContain("passes on Fixed");
  });

  it("still finds the violation if only the states on the way differ", async () => {
    const files = counter(
      "param Step = 1\nstate y: 0..9 = 0\naction other when x < 2 { x += 1; y += Step }\ninvariant Low: x < 2 or y = 0",
    );
    const { exit, output } = await replay("--only Low", "--set Step=2", files);
    expect(output).toContain("x: 1 → 2 · y: 0 → 2");
    expect(exit).toBe(12);
  });

  it.each([
    ["comes sooner", "param Limit = 2\ninvariant Ok: x != Limit", "Limit=1"],
    [
      "is an assertion that fails sooner",
      'param Limit = 2\naction add { assert x < Limit, "over"; x += 2 }\ninvariant Ok: True',
      "Limit=0",
    ],
    [
      "needs a late one of many initial states",
      "param Start = 0\nstate tag: 0..1 = Start\nstate id: 1..200 in 1..200\naction go when id = 150 { x := 9 }\ninvariant Ok: x < 9",
      "Start=1",
    ],
    [
      "has a further pick",
      "param Jitter = False\naction add(n in 8..9) { if Jitter { pick d in 0..1; x := n - d } else { x := n } }\ninvariant Ok: x < 9",
      "Jitter=True",
    ],
  ])("still finds a violation that %s", async (_, text, setting) => {
    const { exit, output } = await replay("--only Ok", `--set ${setting}`, counter(text));
    expect(output).toContain("is still a counterexample");
    expect(exit).toBe(text.includes("assert") ? 14 : 12);
  });

  it("does not take a bound for a fix", async () => {
    const files = counter("param Max = 9\naction big bound x < Max { x += 3 }\ninvariant Low: x < 6");
    expect(await replay("--only Low", "--set Max=2", files)).toMatchObject({
      exit: 3,
      output: expect.stringContaining("its guard is true, but a bound cuts it"),
    });
  });

  it("takes one configuration", async () => {
    expect((await replay("-c bug", "-c bug -c default")).exit).toBe(151);
  });
});

describe("a reachable claim", () => {
  it.each(["", "--engine interpreter", "--symmetry auto", "--max-time 100", "--simulate --walks 50"])(
    "has a witness that replays, with `%s`",
    async (flags) => {
      const { output, files } = await run(`--only SoldOut --trace-out w.itf.json ${flags}`);
      expect(output).toMatch(/✓ reachable SoldOut is reached +4 steps/);
      const replayed = await runLine("--replay w.itf.json", { ...incident, ...files });
      expect(replayed.output).toContain("w.itf.json is still a witness");
      expect((await runLine("--replay w.itf.json --set Items=3", { ...incident, ...files })).output).toContain(
        "SoldOut is false after every step",
      );
    },
  );

  it("is saved only if the user names it, and no counterexample needs the file", async () => {
    expect((await run("--trace-out w.itf.json")).files).toEqual({});
    const { files } = await run("-c default -c bug --only SoldOut --only NoOversell --trace-out w.itf.json");
    expect(JSON.parse(files["w.itf.json"])["#meta"].kind).toBe("violated");
  });

  it("is listed by an inconclusive search", async () => {
    const { exit, output } = await run("--max-depth 3", counter("reachable Near: x = 1\nreachable Far: x = 5"));
    expect(output).toContain("checked   reached: Near\n");
    expect(output).toContain("not reached so far: Far\n");
    expect(exit).toBe(3);
  });
});
