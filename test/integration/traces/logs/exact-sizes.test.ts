/** A parameter in `grow` doubles, and must come back to the exact value that an invariant or `terminal` needs. */
import { describe, expect, it } from "vitest";
import { conformResult } from "../../../conform-result.ts";
import { checkModel, linesOf, outcomes } from "../../../unit/traces/logs/keys/order-logs.ts";

const upload = `param Parts = 2
  state stored: 0..Parts = 0
  state isSealed: Bool = False
  action put when stored < Parts and not isSealed { stored += 1 }
  action seal when not isSealed { isSealed := True }
  invariant Whole: isSealed => stored = Parts
  terminal when stored = Parts`;
const uploads = (end: string) =>
  linesOf(Object.fromEntries([1, 2, 3, 4, 5, 7].map((parts) => [parts, `${"put ".repeat(parts)}${end}`.trim()])));
const mapping = { grow: ["Parts"], required: false };

it("finds the size of each key that an invariant needs, but none below the set value", async () => {
  expect(outcomes(await checkModel(upload, uploads("seal"), mapping))).toEqual({ 1: "invariant" });
});

it("finds the size of each key that `terminal` needs", async () => {
  expect(outcomes(await checkModel(upload, uploads(""), { ...mapping, complete: true }))).toEqual({ 1: "unfinished" });
});

it("raises a size that only `terminal` needs", async () => {
  const model = "param Max = 2\nstate n: 0..9 = 0\naction put { n += 1 }\nterminal when n <= Max";
  expect(outcomes(await checkModel(model, uploads(""), { grow: ["Max"], complete: true }))).toEqual({});
});

it.each([
  [3, "accepted"],
  [1, "violated"],
])("finds the size that an invariant needs in a protocol's log of %i parts", async (parts, verdict) => {
  const text = `model M
    param Parts = 2
    process Store as s[1..1] {
      durable stored: 0..Parts = 0
      durable isSealed: Bool = False
      action put when not isSealed { stored += 1 }
      action seal when not isSealed { isSealed := True }
    }
    invariant Whole: forall one in Store: one.isSealed => one.stored = Parts`;
  const events = [...Array(parts).fill("put"), "seal"].map((action, at) => ({ node: "s1", i: at + 1, action }));
  const logged = { variables: [], args: true, msg: false, pre: false, faults: true };
  const lines = [
    { trace: "lockstep/1", model: "M", constants: {}, nodes: ["s1"], logged, order: [] },
    ...events,
    { end: { s1: events.length } },
  ];
  const result = await conformResult({ file: "m.spec", text }, { lines }, { mapping: { grow: ["Parts"] } });
  expect(result.verdict, result.report).toBe(verdict);
});

describe("a size that acts through a variable", () => {
  const flag = (type: string, body: string, guard = "not done") =>
    `param Max = 2\nstate n: ${type} = 0\nstate done: Bool = False\naction put when ${guard} { n += 1; ${body} }`;
  const ends = "action seal when done { }";
  const countdown = "param Max = 2\nstate left: 0..Max = Max\naction put when left > 0 { left -= 1 }";

  it.each([
    [`${flag("0..Max", "if n = Max { done := True }")}\n${ends}`],
    [`${flag("0..Max", "done := n >= Max")}\n${ends}`],
    [`${flag("0..99", "done := n = Max", "True")}\n${ends}`],
    [`${flag("0..99", "let isLast = n = Max; done := isLast", "True")}\n${ends}`],
    [`${flag("0..Max", "done := n >= Max")}\naction seal { }\nterminal when done`],
    [`${countdown}\naction seal when left = 0 { }`],
  ])("is found for each key, but not below the set value: %s", async (model) => {
    const result = await checkModel(model, uploads("seal"), { grow: ["Max"], complete: model.includes("terminal") });
    expect([Object.keys(outcomes(result)), result.keys.failing]).toEqual([["1"], 1]);
  });

  it("is found in a long key, which is rejected if no tried value explains it", async () => {
    const puts = "put ".repeat(300);
    const lines = linesOf({ long: `${puts}seal`, longBad: `${puts}seal put`, bad: "put put put seal put" });
    const result = await checkModel(`${countdown}\naction seal when left = 0 { }`, lines, { grow: ["Max"] });
    expect(outcomes(result)).toEqual({ longBad: "rejected", bad: "rejected" });
  });

  it("leaves a violation beside a large amount", async () => {
    const model = `${flag("0..Max", "done := n >= Max")}\n${ends}
      state total: 0..9999 = 0
      action add(cents in 1..9999) { total := cents }`;
    const lines = linesOf({ a: "add:4999 put put put seal put" });
    expect(outcomes(await checkModel(model, lines, { grow: ["Max"] }))).toEqual({ a: "rejected" });
  });
});
