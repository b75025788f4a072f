/** Tests the warning about an invariant that needs none of its conclusions, and the note about one that cannot be false. */
import { describe, expect, it } from "vitest";
import { vacuityOf } from "../../../../../src/checker/counterexample/index.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { examine, warningsIn } from "../../../../unit/checker/driver/vacuity/examine.ts";
import { runLine } from "../../../apps/cli/option-effects.ts";

/** With `Max = 1`, `x` stays below 2, and `late` stays empty. */
const model = (...lines: string[]) => `model M
param Max = 1
param Off = False
type Id = 1..2
state x: 0..2 = 0
state seen: Set<Id> = {}
state late: Set<Id> = {}
state last: Option<Id> = None
process Node as n[1..Max] { durable busy: Bool = False  action work { busy := True } }
action up when x < len(Node) { x += 1 }
action see(i in Id) { insert i into seen; if x = 2 { insert i into late; last := Some(i) } }
terminal when True
${lines.join("\n")}
`;
const ofLate = "invariant P: forall i in late: i in seen";
const ofPairs = "invariant P: forall a, b in Node: a != b => (a.busy or b.busy or x <= Max)";

async function check(text: string, flags = "") {
  const { exit, output } = await runLine(`m.spec${flags}`, { "m.spec": text });
  return { exit, output };
}

describe("an invariant that needs no conclusion", () => {
  it.each([
    ofLate,
    ofPairs,
    `action clear bound x <= Max { late := {} }  ${ofLate}`,
    "state a: 0..9999 = 0  state b: 0..9999 = 0  action pay { a := 1; b := 1 }  invariant P: forall i in late: a = b",
    "invariant P: x = 1 => exists i in Id: i = x => i in late",
    "invariant P: if x = 2 then seen = {} else True",
    "invariant P: match last { None: True, Some(i): i in seen }",
    "invariant P: let both = late intersect seen in forall i in both: i = x",
    "invariant P: not Off => forall n in Node, i in late: n.busy",
    "step invariant P: forall i in old(late): i in late",
    "define calm(now: Bool) = now => late = {}  invariant P: calm(x = 2)  invariant Q: calm(x = 1)",
  ])("is reported: %s", async (text) => {
    expect(await warningsIn(model(text))).toEqual([
      "empty-implication 13 P never needs its conclusion, so it holds vacuously",
    ]);
  });

  it.each([
    "invariant P: forall i in seen: i notin late",
    "invariant P: (forall i in late: i in seen) and (forall i in seen: i notin late)",
    "invariant P: x < 2 or forall i in late: i in seen",
    "invariant P: if x = 2 then seen = {} else late = {}",
    "invariant P: exists v in 0..2: forall i in seen: x = v",
    "invariant P: exists i in Id minus late: forall j in late: i < j",
    "invariant P: forall i in late: False",
    "invariant P: forall i in late: i > 2",
    "invariant P: if x = 2 then False else True",
    "invariant P: forall i in late: Off or i in seen",
    "invariant P: Off => forall i in late: i in seen",
    "invariant P: forall i in Id: Max > 1 => forall j in seen: i <= j",
    "invariant P: if Off then x = 0 else True",
    "invariant P: forall i in Id: i < Max => i in seen",
    "invariant P: forall i in { j for j in seen where Off }: i = x",
    "invariant P: forall i in Id minus {1, 2}, j in seen: i = j",
    "define under(flag: Bool) = flag => x = 0  invariant P: under(Off)",
    "lemma P: forall i in late: i in seen",
    `action delay when Off { late := seen }  ${ofLate}`,
    `action jump { if Off { x := 2 } }  ${ofLate}`,
    `action copy { if not Off { return }; late := seen }  ${ofLate}`,
    `action copy { for i in seen where Off { insert i into late } }  ${ofLate}`,
    `action copy { late := { i for i in seen where Off } }  ${ofLate}`,
    `action copy { let wanted = Off; if wanted { late := seen } }  ${ofLate}`,
    `action copy { if len(late) + 1 < Max { late := seen } }  ${ofLate}`,
    `define wanted = False  action copy { if wanted { late := seen } }  ${ofLate}`,
    `state wanted: Bool = Off  action copy { if wanted { late := seen } }  ${ofLate}`,
    `fault crash { total: 0 }  ${ofLate}`,
  ])("is not reported: %s", async (text) => expect(await warningsIn(model(text))).toEqual([]));

  it.each([2, 6, 20])("is not reported if it denies its premise, with %i ids", async (count) => {
    const text = `model M
      param free: Set<1..${count}> = {}
      state paid: Set<1..${count}> = {}
      state shipped: Set<1..${count}> = {}
      action pay { insert 1 into paid }
      action ship { shipped := paid }
      invariant P: forall i in shipped minus paid: i in free`;
    expect(await warningsIn(text)).toEqual([]);
  });

  it("is reported beside disabled code that it does not depend on", async () => {
    expect(await warningsIn(model("state y: Bool = False  action mark when Off { y := True }", ofLate))).toHaveLength(
      1,
    );
  });

  it("is not reported by a search without its mark, as one from an old checkpoint", async () => {
    const lowered = modelIn(model(ofLate));
    const { verdict } = await examine(lowered);
    expect(vacuityOf(createMachine(lowered), { ...verdict, marks: verdict.marks!.slice(0, -1) }).warnings).toEqual([]);
  });

  it("fails the check, unless a comment accepts it or another configuration needs the conclusion", async () => {
    const text = model(ofLate, "check default { } expect holds", "check wide { Max = 2 } expect holds");
    expect((await check(model(ofLate))).exit).toBe(15);
    expect((await check(text)).exit).toBe(0);
    expect((await check(text, " --all")).exit).toBe(0);
    expect((await check(model("// lockstep-ignore empty-implication: for larger sizes", ofLate))).exit).toBe(0);
  });
});

describe("a premise that the parameters disable", () => {
  it.each([
    "invariant P: forall i in seen: Max > 1 => i in late",
    "invariant P: match last { None: Max > 1 => x = 0, Some(i): i in seen }",
    "define big(n: Int) = Max > 1 => n = 2  invariant P: big(x)",
    "property P: always (forall i in seen: Max > 1 => i in late)",
  ])("is not reported: %s", async (text) => expect(await warningsIn(model(text))).toEqual([]));

  it.each([
    "invariant P: forall i in seen: @ and x = 2 => i in late",
    "invariant P: @ and x = 1 => (late != {} => seen = {})",
    "property P: @ and x = 2 leadsto x = 0",
  ])("is reported only once they enable it: %s", async (text) => {
    expect(await warningsIn(model(text.replace("@", "Max > 1")))).toEqual([]);
    expect(await warningsIn(model(text.replace("@", "Max > 0")))).toEqual([
      expect.stringMatching(/^empty-implication/),
    ]);
  });
});

describe("an invariant that cannot be false", () => {
  const small = "invariant Few: len({ n for n in Node where n.busy }) <= 2";
  const note = "Few: cannot be false at these sizes";

  it("is named under a pass, and fails nothing", { tags: "slow" }, async () => {
    const text = model(small, "invariant Low: x < 2");
    expect(await check(text)).toEqual({ exit: 0, output: expect.stringContaining(note) });
    expect(JSON.parse((await check(text, " --json")).output).results[0].cannotFail).toEqual(["Few"]);
    expect((await check(text, " --only Low")).output).not.toContain("untested");
    const { files } = await runLine("m.spec --html m.html", { "m.spec": text });
    expect(Object.values(files).join()).toContain(note);
  });

  it("is named beside the violation of another property", async () => {
    const { output } = await check(model(small, "invariant Zero: x = 0"), " --continue --json");
    const { results, checks } = JSON.parse(output);
    expect(results[0]).toMatchObject({ verdict: "violated", cannotFail: ["Few"] });
    expect(checks.map(({ name }) => name)).not.toContain("invariant Few");
  });

  it("is named for a family only if it cannot be false in any member", async () => {
    const text = model(small, "invariant Low: x < 3 - Max mod 2", "check sizes for Max in 1..2 { } expect holds");
    expect((await check(text, " --config sizes")).output).toContain(note);
  });
});
