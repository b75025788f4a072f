/** Tests `check --mutate`. Most cases use the interpreter, which is faster on such small models. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, it } from "vitest";
import type { MutationResult } from "../../../../src/output/report/mutation/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { stoppingAt } from "../../../supervised.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { observe } from "./jobs/fake-queue.ts";
import { runLine } from "./option-effects.ts";

async function run(text: string, flags = "", others = {}) {
  const line = `m.spec --mutate --json --engine interpreter ${flags}`.trim();
  const { exit, output, errors } = await runLine(line, { "m.spec": text, ...others });
  expect(errors).toBe("");
  const json = JSON.parse(output);
  const mutation: MutationResult = json.mutations[0];
  const edit = (message: string) => mutation.edits.find((one) => one.message === message);
  return { exit, json, edit, ...mutation };
}

const parcel = `model Parcel
state status: Open | Cancelled | Shipped = Open
state paid: Bool = False
action pay when status = Open { paid := True }
action cancel when not paid { status := Cancelled }
action ship when paid { status := Shipped }
invariant ShippedIsPaid: status = Shipped => paid
terminal when True
`;
const unpaid = "invariant Unpaid: status = Cancelled => not paid\n";
const latePayment = "pay without `status = Open`";

const seats = `model Seats
param Guests = 1
state seated: Set<1..Guests> = {}
action sit(g in 1..Guests) when seated = {} { insert g into seated }
invariant One: len(seated) <= 1
terminal when True
`;
const twoSizes = `${seats}check default { } expect holds, states 2\ncheck two { Guests = 2 } expect holds\n`;
const crowding = "sit without `seated = {}`";

it("a weak property is the last word on a model whose search has passed", async () => {
  const { exit, output } = await runLine("m.spec --mutate --all --engine interpreter", {
    "m.spec": `${twoSizes}invariant Few: len(seated) <= 2`,
  });
  expect(exit).toBe(15);
  expect(output).toMatch(/\n\? Seats is not fully tested: Few is weak\n\n2 configurations checked, 1 did not pass\n/);
});

describe("edits", () => {
  it("lead to a missing property, and fail only a strict check", async () => {
    const { exit, edit } = await run(parcel);
    expect([exit, (await run(parcel, "--strict")).exit]).toEqual([0, 15]);
    expect(edit(latePayment)).toMatchObject({ verdict: "survived", line: 4, path: { steps: ["cancel", "pay"] } });
    expect(edit("pay without `paid := True`")).toMatchObject({ verdict: "survived", effect: "fewer-steps" });
    expect((await run(parcel + unpaid)).edit(latePayment)).toMatchObject({
      verdict: "noticed",
      noticedBy: { name: "Unpaid" },
    });
    expect((await run(parcel + unpaid, "--only ShippedIsPaid")).edit(latePayment)?.verdict).toBe("survived");
  });

  it("have real and shortest paths, which stay within the constraints", async () => {
    const walk = (guard: string) => `model Walk
      state x: 0..20 = 0
      state marked: Bool = False
      action one when x < 9 { x += 1 }
      action three when x < 9 { x += 3 }
      action mark when ${guard} { marked := True }
      constraint x != 3 and x != 4
      terminal when True\n`;
    const { steps } = (await run(walk("x != 6"))).edit("mark without `x != 6`")!.path!;
    const exitOf = async (guard: string, path: readonly string[]) =>
      (await runLine("m.spec --scenario path", { "m.spec": `${walk(guard)}run path { ${path.join("; ")} }` })).exit;
    expect([
      await exitOf("True", steps),
      await exitOf("x != 6", steps.slice(0, -1)),
      await exitOf("x != 6", steps),
    ]).toEqual([0, 0, 1]);
    const { trace } = await check({
      file: "m.spec",
      text: `${walk("True")}step invariant Old: old(x) = 6 => marked = old(marked)`,
    });
    expect(steps).toHaveLength(trace!.steps.length);
  });

  it("have paths that name one of several initial states", async () => {
    const text =
      "model M\nstate x: 0..2 in 0..2\nstate y: 0..1 = 0\naction go when x != 1 { y := 1 }\nterminal when True";
    expect((await run(text)).edit("go without `x != 1`")?.path).toMatchObject({ initial: ["x = 1"], steps: ["go"] });
    expect((await runLine("m.spec --mutate --engine interpreter", { "m.spec": text })).output).toContain("from: x = 1");
  });

  it("have paths to steps that they allow in other actions", async () => {
    const { edit } = await run(`model M
      state x: 0..1 = 0
      action idle when x = 1 { }
      action go when enabled(idle) { x := 1 }
      terminal when True`);
    expect(edit("idle without `x = 1`")?.path?.steps).toEqual(["go"]);
  });

  it("have paths to deep steps", { tags: "slow" }, async () => {
    const { edit } = await run(`model M
      state x: 0..120 = 0
      state y: 0..120 = 0
      state marked: Bool = False
      action right bound x < 120 { x += 1 }
      action up bound y < 120 { y += 1 }
      action mark when x = 0 bound x + y = 240 { marked := True }`);
    expect(edit("mark without `x = 0`")?.path?.steps).toHaveLength(241);
  });

  it("cover every kind of rule, but no bound, ghost, assertion or switch", async () => {
    const { edits } = await run(`model Kinds
      param Fast = True
      message Hi from P to P
      network set
      process P as p[1..2] {
        durable heard: Set<P> = {}
        ghost greeted: Bool = False
        procedure note() { if heard = {} { greeted := True } }
        action greet when Fast bound len(heard) < 2 { broadcast Hi; note(); assert len(heard) <= 2, "few" }
        on Hi from q when isQuorum(heard) or len(heard) < 1 { insert q into heard }
      }
      fault crash { total: 1 }
      fair weak P.greet
      terminal when True`);
    expect(edits.map(({ kind, line }) => `${kind} ${line}`).join()).toBe(
      "condition 10,quorum 10,durable 6,statement 10,comparison 10,alternative 10,alternative 10,send 9,fairness 13",
    );
    expect(edits.filter(({ verdict }) => verdict === "invalid")).toEqual([]);
  });

  it("leave out the code that reads ghosts, and the bound of a step with its counter", async () => {
    const { edits } = await run(`model M
      ghost best: Option<0..2> = None
      process P as p {
        durable tries: 0..2 = 0
        durable x: 0..2 = 0
        task work { step raise bound tries < 2 {
          tries += 1
          match best {
            None { best := Some(x) }
            Some(b) { let gain = x - b; var next = b; if gain > 0 { next := x }; best := Some(next) }
          }
          x := 1
        } }
      }
      terminal when True`);
    expect(edits.map(({ message }) => message)).toEqual(["P.raise without `x := 1`"]);
  });

  it.each([
    ["fault restart { total: 1 }", ["noticed"]],
    ["fault restart { of: P, total: 1 }", ["noticed"]],
    ["fault restart { of: Q, total: 1 }", []],
    ["", []],
  ])("drop `durable` only where a fault loses state: %j", async (fault, verdicts) => {
    const { edits } = await run(`model Disk
      process P as p {
        durable saved: Bool = False
        action save { saved := True }
      }
      process Q as q {
        volatile busy: Bool = False
        action work { busy := True }
      }
      ${fault}
      step invariant Kept: old(p.saved) => p.saved
      terminal when True`);
    expect(edits.filter(({ kind }) => kind === "durable").map(({ verdict }) => verdict)).toEqual(verdicts);
  });

  it.each([
    ["bound tries < 2", "", "", false],
    ["", "", "constraint p.tries < 2", false],
    ["", "", "", true],
    ["when tries != 1 bound tries < 2", "", "", true],
    ["bound tries < 2", "send Try { tries } to p", "", true],
    ["bound tries < 2", "seen[tries] := True", "", true],
    ["bound tries < 2", "", "invariant Few: p.tries < 3", true],
  ])("skip a counter only if bounds alone read it: %j %j %j", async (clauses, statement, declaration, isEdited) => {
    const { edits } = await run(`model Retry
      message Try { tries: 0..3 } from P to P
      network set
      process P as p {
        durable tries: 0..3 = 0
        volatile seen: Map<0..3, Bool> = { n: False for n in 0..3 }
        action retry ${clauses} {
          tries := min(tries + 1, 3)
          ${statement}
        }
        ${statement.startsWith("send") ? "on Try { }" : ""}
      }
      fault restart { total: 1 }
      ${declaration}
      terminal when True`);
    const kinds = edits.filter(({ line }) => line === 5 || line === 8).map(({ kind }) => kind);
    expect(kinds).toEqual(isEdited ? ["durable", "statement"] : []);
  });

  it.each(["", "run twice { p.greet; p.greet }"])("are not noticed by a full network %s", async (scenario) => {
    const text = `model M
      message Hi from P to P
      network unordered capacity 1
      process P as p {
        durable greeted: Bool = False
        action greet { if not greeted { greeted := True; send Hi to self } }
        on Hi { }
      }
      ${scenario}`;
    expect((await run(text)).edit("P.greet without `greeted := True`")).toMatchObject({
      verdict: "undecided",
      limit: "capacity",
    });
    expect((await runLine("m.spec --mutate --engine interpreter", { "m.spec": text })).output).toContain(
      "2 edits only exceed a capacity",
    );
  });

  it.each([
    [60, "new-step"],
    [500, "same-counts"],
  ])("that keep the counts are not called unchanged, at size %i", { tags: "slow" }, async (size, effect) => {
    const text = `model M
      state x: 0..${size} = 0
      state y: 0..${size} = 0
      state done: Bool = False
      state marked: Bool = False
      action right bound x < ${size} { x += 1 }
      action up bound y < ${size} { y += 1 }
      action finish bound x + y = ${2 * size} { done := True; marked := True }`;
    const { mutation } = await check({ file: "m.spec", text }, { mutate: true, workers: 1, reduce: "off" });
    expect(mutation?.edits.find(({ message }) => message.includes("marked"))?.effect).toBe(effect);
  });

  it("are noticed by scenarios", async () => {
    const { edit } = await run(`${parcel}run late { cancel; expect disabled pay }`);
    expect(edit(latePayment)).toMatchObject({ verdict: "noticed", noticedBy: { kind: "scenario", name: "late" } });
  });

  it("cover what a variant inherits, and not what it replaces", async () => {
    const text = 'use "base.spec"\nmodel B from Parcel\nreplace action ship when paid = True { status := Shipped }';
    const { edit } = await run(text, "", { "base.spec": parcel });
    expect(edit(latePayment)).toMatchObject({ file: "base.spec", line: 4, effect: "new-step" });
    expect(edit("ship without `paid = True`")).toMatchObject({ file: "m.spec", verdict: "noticed" });
    expect(edit("ship without `paid`")).toBeUndefined();
  });

  it.each([
    ["fits(x + 1)", "x < 2"],
    ["fits(x + 1)", "fits(x)"],
    ["Util.fits(x + 1)", "low(x)"],
  ])("change an imported define for the guard %s, and not for the invariant %s", async (guard, formula) => {
    const util = "theory Util\ndefine low(n: Int) = n < 2\ndefine fits(n: Int) = low(n)\ndefine unused(n: Int) = n < 5";
    const text = `use "util.spec"\nmodel M\nstate x: 0..3 = 0\naction up when ${guard} { x += 1 }\ninvariant Fits: ${formula}\nterminal when True`;
    const { edits } = await run(text, "", { "util.spec": util });
    expect(edits.filter(({ file }) => file === "util.spec")).toMatchObject([{ line: 2, noticedBy: { name: "Fits" } }]);
  });
});

describe("configurations", () => {
  it.each([
    ["a larger size", seats, { config: "default", set: "Guests=2" }],
    ["another configuration", twoSizes, { config: "two" }],
  ])("retry a survivor in %s", async (_name, text, noticedBy) => {
    const { edit, exit } = await run(text);
    expect(edit(crowding)).toMatchObject({ verdict: "survived", effect: "unchanged", noticedBy });
    expect(edit("sit without `insert g into seated`")?.verdict).toBe("survived");
    expect(exit).toBe(15);
  });

  it("retry a survivor that only removes steps", async () => {
    const { edit } = await run(`model M
      param N = 1
      state x: 0..N = 0
      action up when x < N { x += 1 }
      reachable Last: x = N - 1
      terminal when True`);
    expect(edit("up without `x += 1`")).toMatchObject({ effect: "fewer-steps", noticedBy: { set: "N=2" } });
  });

  it.each(["--all", "--config two", "--set Guests=2"])("are selected by %s", async (flags) => {
    const { edit, exit } = await run(twoSizes, flags);
    expect([exit, edit(crowding)?.verdict]).toEqual([0, "noticed"]);
  });

  it("notice nothing at a size where the original fails", async () => {
    const { edit, retries } = await run(`${seats}invariant First: forall g in seated: g = 1`);
    expect(retries).toMatchObject([{ set: "Guests=2", verdict: "violated", failure: { name: "First" } }]);
    expect(edit(crowding)?.noticedBy).toBeUndefined();
  });

  it("give the place of a model error at a larger size", async () => {
    const text = `${seats}state last: 1..1 = 1\naction note(g in seated) { last := g }`;
    const line = text.split("\n").length;
    const { retries } = await run(text);
    expect(retries).toMatchObject([{ set: "Guests=2", failure: { kind: "error", error: { file: "m.spec", line } } }]);
    const { output } = await runLine("m.spec --mutate", { "m.spec": text });
    expect(output).toMatch(new RegExp(`\\(model error\\)\\n +line ${line} +.*outside 1\\.\\.1`));
  });

  it("that expect a violation are left out, and cannot be mutated alone", async () => {
    const text = `${seats}invariant First: forall g in seated: g = 1\ncheck default { } expect holds\ncheck bad { Guests = 2 } expect violates First`;
    const { edit, configs } = await run(text, "--all");
    expect(configs).toEqual(["default"]);
    expect(edit(crowding)?.verdict).toBe("survived");
    expect(edit("sit without `insert g into seated`")?.verdict).toBe("survived");
    expect(await run(text, "--config bad")).toMatchObject({ exit: 12, json: { mutations: [] } });
    expect(await run(text, "--config bad --all")).toMatchObject({ exit: 3, json: { mutations: [] } });
  });

  it("of a family are mutated one by one", async () => {
    const text = `${seats}check few for Guests in 1..2 { } expect holds`;
    expect((await run(text, "--config few")).exit).toBe(3);
    expect((await run(text, "--config few --set Guests=2")).edit(crowding)?.verdict).toBe("noticed");
  });
});

describe("the report", () => {
  const reportOf = async (text: string, flags = "") =>
    (await runLine(`m.spec --mutate --engine interpreter${flags}`, { "m.spec": text })).output;

  it("lists one edit of a place, unless it is verbose", async () => {
    const text = "model M\nstate x: 0..2 in 0..2\naction go { if x = 0 { x := 1 } else { x := 2 } }";
    const edits = /go with `x = 0` \w+ true/g;
    expect((await reportOf(text)).match(edits)).toEqual(["go with `x = 0` always true"]);
    expect((await reportOf(text, " --verbose")).match(edits)).toHaveLength(2);
  });

  it("only notes a capacity that a larger size exceeds", async () => {
    const report = await reportOf(`model M
      param N = 1
      message Hi from P to P
      network unordered capacity 1
      process P as p[1..N] {
        durable greeted: Bool = False
        action greet when not greeted { greeted := True; send Hi to self }
        on Hi { }
      }
      terminal when True`);
    expect(report).toMatch(/no retry with `--set N=2`: .*network/);
    expect(report).not.toContain("fails");
  });
});

const counter = `model Counter
param Big = False
state x: 0..3 = 0
state y: 0..3 = 0
action up when x < 2 { x += 1; y := x }
define either(n: Int) = x != n or y = n
fair weak up
terminal when True
`;

it.each([
  ["invariant P: x <= 3", ["cannot-fail"]],
  ["invariant P: x = y or x = 3", ["alternative"]],
  ["invariant P: not (x = 3 and y = 1)", ["alternative"]],
  ["invariant P: either(1) and either(3)", ["alternative"]],
  ["invariant P: if x < 3 then x = y else (y = 1 or y = 2)", ["conclusion"]],
  ["step invariant P: x >= old(x) or y = 3", ["alternative"]],
  ["property P: x = 1 leadsto (y = 2 or y = 3)", ["alternative"]],
  ["property P: eventually always (y = 2 or y = 1)", ["alternative"]],
  ["step invariant P: old(x) != 3 or x = old(x)", ["alternative"]],
  ["step invariant P: old(x) != 2 or x = 0", ["alternative"]],
  ["step invariant P: old(x) = 2 => (x = old(x) or y = 3)", ["alternative"]],
  ["step invariant P: old(x) = 2 => x = old(x)", []],
  ["step invariant P: old(x) != 2 or x = old(x)", []],
  ["step invariant P: if old(x) = 2 then x = old(x) else x > old(x)", []],
  ["invariant P: x = 1 => True", ["cannot-fail"]],
  ["invariant P: x = 1 or Big or True", ["cannot-fail"]],
  ["property P: x = 1 leadsto True", ["cannot-fail"]],
  ["invariant P: x = 1 => not Big", []],
  ["invariant P: x = 2 => not enabled(up)", []],
  ["property P: always (x = 2 => not enabled(up))", []],
  ["property P: always (x <= 3)", ["cannot-fail"]],
  ["property P: x = 1 leadsto x >= 1", ["cannot-fail"]],
  ["property P: always eventually (x >= 0)", ["cannot-fail"]],
  ["property P: always (x = 2 => always x = 2)", []],
  ["property P: always (Big => eventually x = 3)", []],
  ["property P: x = 1 leadsto y = 2", []],
  ["invariant P: either(1) and either(2)", []],
  ["invariant P: x = 1 and y > 0 => y = 1", []],
  ["invariant P: x = 3 => False", []],
  ["invariant P: Big => (x = y or x = 3)", []],
  ["invariant P: x = y or (Big and x = 3)", []],
  ["reachable P: x = 2 or x = 3", []],
])("tests the strength of %s", async (property, kinds) => {
  const { exit, weakProperties, undecidedProperties } = await run(counter + property);
  expect(weakProperties.map(({ kind }) => kind)).toEqual(kinds);
  expect([exit, undecidedProperties]).toEqual([kinds.length > 0 ? 15 : 0, []]);
});

const clash = "forall i in inside: forall j in inside minus {i}: i mod Locks != j mod Locks";

it.each([
  `invariant P: ${clash}`,
  `invariant P: 3 notin inside and ${clash}`,
  `property P: always (${clash})`,
  `define apart = ${clash}\ninvariant P: apart`,
])("calls no denial weak: %s", async (property) => {
  const text = `model M
    param Locks = 1
    state inside: Set<1..3> = {}
    action enter(i in 1..2) { inside := {i} }\n${property}`;
  expect(await run(text)).toMatchObject({ exit: 0, weakProperties: [] });
  expect((await run(text, "--set Locks=2")).exit).toBe(15);
});

it("calls no part weak that another configuration needs", async () => {
  const text = `${counter}action jump when Big { x := 3 }
    invariant P: x = y or x = 3
    invariant Q: y < 3 or x = 0
    check default { } expect holds
    check big { Big = True } expect holds`;
  expect((await run(text)).weakProperties).toMatchObject([{ property: "Q" }]);
});

it.each([
  ["False", "Audit"],
  ["True", "not Audit"],
  ["0", "Audit > 0"],
])("calls no part weak that the parameter value %s disables", async (value, guard) => {
  const text = `${counter}param Audit = ${value}
    state audited: Set<0..3> = {}
    action audit when ${guard} { audited := {x} }
    invariant P: forall i in audited: i <= x
    invariant Q: 3 notin audited or x = 0`;
  expect(await run(text)).toMatchObject({ weakProperties: [{ property: "Q" }], undecidedProperties: [] });
});

describe("a part is undecided", () => {
  const undecided = { exit: 3, weakProperties: [], undecidedProperties: ["P"] };

  it("if it may be a denial, unless a comment accepts it", async () => {
    const text = (comment: string) => `model M
      message Hi from Node to Node
      network unordered capacity 1 overflow block
      state waiting: Set<Node> = {}
      process Node as n[1..1] { action greet { send Hi to self }  on Hi { waiting := {} } }
      ${comment}
      invariant P: forall w in waiting: inFlight(Hi)`;
    expect(await run(text(""))).toMatchObject(undecided);
    const { exit, json } = await run(text("// lockstep-ignore weak-property: for later"));
    const rules = (json.results[0].warnings ?? []).map(({ rule }) => rule);
    expect([exit, rules]).toEqual([0, expect.not.arrayContaining(["weak-property"])]);
  });

  it("if its retry is", async () => {
    const text = `model M
      param N = 2
      state x: 0..99 = 0
      action up bound x < N { x += 1 }
      invariant P: x < 50 or x = 50
      check default { } expect holds
      check big { N = 50 } expect holds`;
    expect(await run(text, "--max-states 20")).toMatchObject(undecided);
    expect((await run(text)).exit).toBe(0);
  });
});

describe("a warning of the check", () => {
  const accepted = "// lockstep-ignore empty-implication: it is small\n";
  const model = (property: string) => `model M
    param N = 2
    assume N <= 2
    state late: Set<1..3> = {}
    state k: 0..3 = 0
    action go bound k < N { k += 1; if k > 1 { insert k into late } }
    terminal when True
    check default { } expect holds
    check small { N = 1 } expect holds\n${property}`;
  const ofLate = "invariant P: forall i in late: i = k or k = 0";
  const weak = (kind: string) => ({ exit: 15, weakProperties: [{ kind }] });

  it.each(["", accepted])("hides no weak part of another configuration %s", async (comment) => {
    expect(await run(model(comment + ofLate), "--all")).toMatchObject(weak("alternative"));
  });

  it("hides no neighbouring part", async () => {
    const text = model(`${accepted}invariant P: if k < 3 then (k < 2 and (late != {} => k = 1)) else late = {}`);
    expect(await run(text, "--config small --grow=")).toMatchObject(weak("conclusion"));
  });

  it.each([ofLate, "invariant P: (k = 2) => late != {}", "property P: k = 2 leadsto late != {}"])(
    "is not repeated: %s",
    async (property) => {
      const text = model(accepted + property).replace("N = 2", "N = 1");
      expect(await run(text, "--all")).toMatchObject({ exit: 0, weakProperties: [] });
    },
  );
});

describe("lockstep-ignore", () => {
  const ofEdit = parcel.replace("action pay", "// lockstep-ignore surviving-edit: it is refunded\naction pay");
  const ofProperty = `${counter}// lockstep-ignore weak-property: for later\ninvariant P: either(1) and either(3)`;

  it("accepts survivors and weak properties", async () => {
    expect((await run(ofEdit)).edit(latePayment)?.accepted).toBe("it is refunded");
    const { output } = await runLine("m.spec --mutate --engine interpreter", { "m.spec": ofEdit });
    expect(output).not.toContain(latePayment);
    expect(output).toContain("path: pay, cancel");
    expect(await run(ofProperty)).toMatchObject({ exit: 0, weakProperties: [{ accepted: "for later" }] });
  });

  it("is stale only in a mutation", async () => {
    const text = `${ofEdit}// lockstep-ignore weak-property: no more\n${unpaid}reachable Paid: paid`;
    const plain = await runLine("m.spec --strict --all --engine interpreter", { "m.spec": text });
    expect([plain.exit, plain.output.includes("unused-ignore")]).toEqual([0, false]);
    const { exit, json } = await run(text, "--strict");
    expect([exit, json.results[0].warnings]).toMatchObject([
      15,
      [{ rule: "unused-ignore" }, { rule: "unused-ignore" }],
    ]);
  });
});

describe("limits", () => {
  it.each(["invariant Positive: depth(n) > 0", "run positive { set; expect depth(n) > 0 }"])(
    "of the evaluator notice nothing: %s",
    async (claim) => {
      const { edit } = await run(`model M
      state n: 0..5000 = 1
      define depth(k: Int): Int = if k = 0 then 0 else 1 + depth(k - 1)
      action set(k in {2, 5000}) when k != 5000 { n := k }
      ${claim}`);
      expect(edit("set without `k != 5000`")).toMatchObject({ verdict: "undecided", limit: "evaluation" });
    },
  );

  it.each(["interpreter", "compiled"])("leave a mutant undecided in the %s engine", async (engine) => {
    const text =
      "model M\nstate x: 0..99 = 0\naction up when x != 2 { x := (x + 1) mod 99 }\ninvariant Low: x < 90\nterminal when True";
    const { exit, output } = await runLine(`m.spec --mutate --json --max-states 9 --engine ${engine}`, {
      "m.spec": text,
    });
    expect([exit, JSON.parse(output).mutations[0].edits[0]]).toMatchObject([
      0,
      { verdict: "undecided", limit: "states" },
    ]);
  });

  it.each([
    ["time", 3],
    ["interrupted", 130],
  ] as const)("keep the results so far: %s", { tags: "slow" }, async (reason, code) => {
    const stoppedAt = async (poll: number) => {
      const { environment, counter } = stoppingAt(poll, reason);
      const host = { ...createFakeHost(new Map([["m.spec", parcel]])), ...(environment as object) };
      const { exit, output } = await observe(
        "m.spec --mutate --json --engine interpreter --max-time 9999".split(" "),
        host,
      );
      return { exit, polls: counter.polls, mutation: JSON.parse(output).mutations?.[0] as MutationResult | undefined };
    };
    const whole = await stoppedAt(Infinity);
    const counts = new Set<number>();
    for (let poll = 1; poll < whole.polls; poll += 3) {
      const { exit, mutation } = await stoppedAt(poll);
      if (!mutation) continue;
      const decided = mutation.edits.filter(({ verdict }) => verdict !== "undecided");
      expect(whole.mutation!.edits).toEqual(expect.arrayContaining(decided));
      expect(mutation.weakProperties).toEqual([]);
      if (decided.length < mutation.edits.length) expect([exit, mutation.limit]).toEqual([code, reason]);
      counts.add(decided.length);
    }
    expect(counts.size).toBeGreaterThan(3);
  });

  it("keep no memory of finished mutants", { tags: "slow" }, async () => {
    setFlagsFromString("--expose-gc");
    const collect = runInNewContext("gc");
    const actions = Array.from({ length: 40 }, (_, at) => `action a${at} when x = ${at} { x := ${at + 1} }`);
    const text = `model Chain\nstate x: 0..40 = 0\n${actions.join("\n")}\nterminal when True`;
    const sizes: number[] = [];
    let yields = 0;
    const yieldToEventLoop = async () => {
      await new Promise(setImmediate);
      if (++yields % 20 !== 0) return;
      collect();
      const { heapUsed, external } = process.memoryUsage();
      sizes.push((heapUsed + external) / 2 ** 20);
    };
    const { exit } = await observe(["m.spec", "--mutate"], {
      ...createFakeHost(new Map([["m.spec", text]])),
      yieldToEventLoop,
    });
    expect([exit, sizes.length >= 6]).toEqual([0, true]);
    expect(Math.min(...sizes.slice(-2)) - Math.min(...sizes.slice(1, 3))).toBeLessThan(5);
  });
});

it.each(["--simulate", "--max-depth 3", "--disk d", "--replay t.json", "--scenario s", "--dot", "--as-run"])(
  "refuses %s",
  async (flags) => {
    const { exit, errors } = await runLine(`m.spec --mutate ${flags}`, { "m.spec": parcel });
    expect(errors).toContain(`\`--mutate\` cannot be combined with \`${flags.split(" ")[0]}\``);
    expect(exit).toBe(151);
  },
);

it("is in the library", { tags: "slow" }, async () => {
  const model = { file: "m.spec", text: seats };
  const { verdict, report, mutation, warnings } = await check(model, { mutate: true });
  expect([verdict, report]).toEqual(["warning", expect.stringContaining("One cannot be false")]);
  expect(warnings).toContainEqual(expect.objectContaining({ rule: "weak-property" }));
  expect(mutation?.edits).toEqual((await run(seats)).edits);
  await expect(check(model, { mutate: true, simulate: true })).rejects.toThrow("cannot be combined");
});

it("shows a time limit in the verdict of the library", { tags: "slow" }, async () => {
  const text = `model M
    state x: 0..999999999 = 0
    action up when x != 2 { x := (x + 1) mod 999999999 }
    state y: 0..1 = 0
    invariant Typed: y <= 1
    terminal when True`;
  const options = { mutate: true, maxTime: 2, maxStates: 1e9, workers: 1 };
  expect(await check({ file: "m.spec", text }, options)).toMatchObject({
    verdict: "inconclusive",
    limit: "time",
    warnings: [{ rule: "weak-property" }],
  });
});
