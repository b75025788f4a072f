/**
 * Tests families of configurations beyond `families.story`: reuse of counterexamples across members, parameters of
 * every type, reports and limits.
 */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost, type FakeSettings } from "../../../unit/apps/cli/fake-host.ts";

interface Report {
  readonly exit: number;
  readonly diagnostics: readonly object[];
  readonly results: readonly { member: string[]; retraced?: true; expectation: { met: unknown } }[];
  readonly families: readonly { members: number; checked: number; met: unknown; limit?: string }[];
}

async function check(text: string, options: readonly string[] = [], settings: FakeSettings = {}) {
  const files = new Map<string, string | Uint8Array>([["m.spec", text]]);
  const host = createFakeHost(files, settings);
  await main(["m.spec", "--all", "--json", "--junit", "m.xml", ...options], host);
  const output = host.written.flatMap((piece) => (piece.stream === "output" ? [piece.text] : []));
  return { ...(JSON.parse(output.join("")) as Report), junit: String(files.get("m.xml")) };
}

const walk = (more: string) => `model Walk
  type Table = Map<0..2, 0..2>
  param next: Table = { p: 0 for p in 0..2 }
  state here: 0..2 = 0
  state isOut: Bool = False
  action go when ¬isOut { here := next[here] }
  action leave when here = 2 { isOut := True }
  ${more}
  check all for next in Table { } expect violates P`;

describe("reusing another member's counterexample gives the same verdict as a full search", { tags: "slow" }, () => {
  it.each([
    "fair weak go  fair strong leave  property P: ◇ isOut",
    "constraint here ≠ next[2] ∨ here = 0  invariant P: ¬isOut",
    "fair weak go, leave  property P: □ ◇ here = 0",
    "step invariant P: here > old(here) ∨ isOut",
    "fair weak go  property P: ◇ here = 1 ∨ □ canReach(isOut)",
    "initially next[0] ≠ 1 ∨ x  state x: Bool in Bool  invariant P: x ∨ here ≠ 2",
  ])("%s", async (more) => {
    const [quick, slow] = [await check(walk(more)), await check(walk(more), ["--continue", "--engine", "interpreter"])];
    const met = ({ results }: Report) => results.map(({ expectation }) => expectation.met);
    expect(met(quick)).toEqual(met(slow));
    expect(new Set(met(quick))).toEqual(new Set([true, false]));
    expect(quick.results.some(({ retraced }) => retraced)).toBe(!more.includes("canReach"));
    expect(slow.results.some(({ retraced }) => retraced)).toBe(false);
  });
});

it.each([
  ["-1..0", "0", 2],
  ["Option<Level>", "None", 3],
  ["Seq<Bool, 1>", "[]", 3],
  ["Bag<Bool, 2>", "{}", 6],
  ["Set<Node>", "{}", 4],
  ["{ pair: (Bool, 0..0), kind: Kind }", "{ pair: (True, 0), kind: Plain }", 6],
  ["Map<Node, Map<0..0, Set<0..0>>>", "{ n: { [0]: {} } for n in Node }", 4],
])("members range over %s", async (type, value, members) => {
  const text = `model Values
    process Node as n[1..2] ordered { }
    type Level = l[0..1] ordered
    type Kind = Plain | With(flag: Bool)
    type T = ${type}
    param valueOf: T = ${value}
    terminal when True
    check all for valueOf in T { } expect holds`;
  const { diagnostics, families } = await check(text, ["--engine", "interpreter"]);
  expect(diagnostics).toEqual([]);
  expect(families).toMatchObject([{ members, checked: members, met: true }]);
});

describe("a family's expectation is unchecked if it is stopped", () => {
  const text = "model M  param N = 1  invariant P: N = 0  check all for N in 1..99 { } expect violates P";

  it("by the time limit, which all members share", async () => {
    const { exit, families, junit } = await check(text, ["--max-time", "1"], { tick: 10 });
    expect([exit, families]).toMatchObject([3, [{ met: "unchecked", limit: "time" }]]);
    expect(junit).toContain("expect violates P for N=1");
    expect(junit).toContain("family members: the time limit was reached");
  });

  it("by the user", async () => {
    expect(await check(text, [], { interruptAfter: 5 })).toMatchObject({ exit: 130, families: [{ met: "unchecked" }] });
  });
});

it.each([
  ["{1, 13}", 15, ["silence-not-checked"]],
  ["{1, 13, 14}", 15, ["silence-not-checked"]],
  ["{1}", 0, []],
])("a warning about what was not checked counts even if only some members have it: %s", async (sizes, exit, rules) => {
  const text = `model Votes
    param V = 1
    message Vote { v: 1..V } from Node to Node
    network set
    process Node as n[1..2] {
      durable missed: Bool = False
      action look { missed := V > 1 ∧ ∃ p ∈ Node: byzantine(p) ∧ ∀ v ∈ 1..V: ¬sent(Vote { v } from p) }
    }
    fault byzantine { of: Node, total: 1 }
    invariant Heard: ∀ p ∈ Node: ¬p.missed
    check sizes for V in ${sizes} { } expect holds`;
  const report = await check(text, ["--strict", "--engine", "interpreter"]);
  expect(report).toMatchObject({ exit, families: [{ warnings: rules.map((rule) => ({ rule })) }] });
});

describe("a property that holds only because a bound cut fair steps", () => {
  const text = (sizes: string, claim: string) => `model Retries
    param N = 1
    process Client as c[1..N] {
      durable term: 0..3 = 0
      durable done: Bool = False
      action retry when N > 1 bound term < 2 { term += 1 }
      action finish when N = 1 ∧ ¬done { done := True }
    }
    fair weak Client
    terminal when True
    ${claim}
    check sizes for N in ${sizes} { } expect holds`;

  it.each([
    ["1..3", 15, ["held-up"]],
    ["1..1", 0, []],
  ])("is reported if one member of %s has it", async (sizes, exit, rules) => {
    const model = text(sizes, "property Finishes: ◇ ∀ p ∈ Client: p.done");
    const report = await check(model, ["--strict", "--engine", "interpreter"]);
    expect(report).toMatchObject({ exit, families: [{ warnings: rules.map((rule) => ({ rule })) }] });
  });

  it("is reported for the member that represents its family in the axiom table", async () => {
    const model = text("2..3", "satisfies Ending with { over = ∀ p ∈ Client: p.done }");
    const files = new Map<string, string | Uint8Array>([
      ["t.spec", "theory Ending state over: Bool axiom Ends: ◇ over"],
      [
        "m.spec",
        `use "t.spec"\n${model.replace("check sizes", "check first { } checks deadlock expect holds check sizes")}`,
      ],
    ]);
    const host = createFakeHost(files);
    await main(["t.spec", "--models", "m.spec", "--json", "--engine", "interpreter"], host);
    expect(host.written.map(({ text }) => text).join("")).toContain("held-up");
  });
});

it.each([
  ["N=0", 0],
  ["N=2", 12],
])("a member that `--set %s` selects has its other properties checked if the expected one holds", async (set, exit) => {
  const text = `model Count
    param N = 2
    state x: 0..5 = 0
    action up when x < N { x += 1 }
    terminal when True
    invariant Low: x < 3
    invariant NotOne: x ≠ 1
    check many for N in 3..4 { } expect violates Low`;
  const host = createFakeHost(new Map([["m.spec", text]]));
  expect(await main(["m.spec", "--config", "many", "--set", set, "--engine", "interpreter"], host)).toBe(exit);
});

describe("a `no-effect` warning that only some members have", () => {
  const voting = (fault: string, guard: string) => `model Voting
    param F = 0
    message Vote from Node to Leader
    network set
    process Leader as l[1..2] ordered {
      durable done: Bool = False
      on Vote { }
      action finish when ${guard} { done := True }
    }
    process Node as n { action vote { send Vote to l1 } }
    fault ${fault}
    invariant Voted: ¬sent(Vote from n) ∨ ¬l2.done ∨ sent(Vote from n to l1)
    terminal when True
    check sizes for F in 0..1 { } expect holds`;

  it.each([
    ["because the message is discarded", voting("byzantine { of: Leader, total: F }", "self = l1")],
    ["sees messages from the other side", voting("partition { total: F }", "sent(Vote from n)")],
  ])("is reported if it can hide a violation: %s", async (message, text) => {
    const report = await check(text, ["--engine", "interpreter"]);
    expect(JSON.stringify(report.families)).toContain(message);
    expect(report.exit).toBe(15);
  });
});
