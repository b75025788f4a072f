/**
 * Tests the models that exceed the engine's limits, with the reported location, and some that stay just within them.
 */
import { describe, expect, it } from "vitest";
import { spanText } from "../../../../src/base/source/index.ts";
import { assemble, layOut, limitsOf } from "../../../../src/checker/engine/index.ts";
import { modelOfText } from "./differential.ts";

const found = (text: string) =>
  limitsOf(modelOfText(`model M state n: 0..3 = 0 ${text} terminal when True`)).map(
    ({ rule, span }) => `${rule}: ${span ? spanText(span) : ""}`,
  );

describe("the engine's limits", () => {
  it.each([
    ["state q: Seq<0..9, 200000> = []", ["state-size: state q: Seq<0..9, 200000> = []"]],
    [
      "state q: Seq<Seq<0..9, 1000>, 1000> = [] state r: Seq<0..9, 60000> = []",
      ["state-size: state q: Seq<Seq<0..9, 1000>, 1000> = []"],
    ],
    [
      "state m: Map<0..70000, Bool> = { k: False for k in 0..70000 }",
      ["state-size: state m: Map<0..70000, Bool> = { k: False for k in 0..70000 }"],
    ],
    ["process P as p[1..3] { shared q: Seq<0..9, 40000> = [] }", ["state-size: shared q: Seq<0..9, 40000> = []"]],
    [
      "type T = Option<Set<0..50, 4>> type U = (Bool, Set<0..500, 2>) action a when n = 0 { pick k in T { n := 1 } } action b when n = 0 { pick k in U { n := 1 } }",
      ["uncounted-values: T"],
    ],
    [
      "type T = Option<Set<(0..200, 0..200), 1>> action a when n = 0 { pick k in T { n := 1 } }",
      ["uncounted-values: T"],
    ],
    ["type T = Map<Bool, Set<1..70, 1>> invariant I: exists k in T: 3 in k[True]", ["uncounted-values: T"]],
    ["type T = Map<Bool, Set<1..70, 1>> state k: Option<T> = None invariant I: k is Some => k.value in T", []],
  ])("%s", (text, expected) => {
    expect(found(text)).toEqual(expected);
  });
});

describe("the contents of forged messages", () => {
  const receivers = {
    round:
      "network synchronous rounds 1 process B as b { durable x: Bool = False on round 1 { x := inbox(V)[a] is Some } }",
    handler: "network unordered capacity 2 process B as b { on V { } }",
  };

  it.each([
    ["round", "t: Map<1..20, 0..3>", "of: A", true],
    ["round", "t: 0..4000000000", "of: A", true],
    ["round", "t: 0..2000, u: 0..2000, v: 0..2000", "of: A", true],
    ["round", "t: 1..2147483647", "of: A", true],
    ["round", "t: 0..2000, u: 0..2000", "of: A", false],
    ["round", "t: Map<1..20, 0..3>", "of: B", false],
    ["handler", "t: 0..2000, u: 0..2000", "of: A", true],
    ["handler", "t: 1..1024, u: 1..1024", "of: A", false],
    ["handler", "t: 0..2000, u: 0..2000", "of: B", false],
  ] as const)("in a %s: { %s } with byzantine { %s }", (receiver, fields, settings, isRefused) => {
    const text = `message V { ${fields} } from A to B process A as a { } ${receivers[receiver]} fault byzantine { ${settings} }`;
    expect(found(text).map((limit) => limit.split(":")[0])).toEqual(isRefused ? ["uncounted-values"] : []);
    const model = modelOfText(`model M ${text}`);
    if (isRefused) expect(() => assemble(model, layOut(model))).toThrow(/cannot allocate the forged messages/);
  });
});
