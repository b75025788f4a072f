/** Tests that a verdict does not depend on how the engine represents a set, or on whether it builds one. */
import { expect, test } from "vitest";
import { layOut, limitsOf } from "../../../../src/checker/engine/index.ts";
import { PlainCells } from "../../../../src/checker/engine/layout/plain-values.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { agreedVerdict } from "./verdicts.ts";

test.each([63, 64, 2 ** 31])("removing None keeps two different votes out of %i", async (count) => {
  const model = `process Voter as v[1..2] {
      durable vote: Option<1..${count}> = None
      action cast(n in 1..2) when vote = None { vote := Some(n) }
    }
    invariant Unanimous: len({ p.vote for p in Voter } minus {None}) <= 1`;
  expect(await agreedVerdict(model)).toBe("violated");
});

test.each([
  ["holder", "{None}"],
  ["holder", "{None} union { Some(i) for i in 3..10 }"],
  ["holder", "{None} union { Some(i) for i in 3..100 }"],
  ["(holder, 1)", "{(None, 1)}"],
  ["{ i for i in 1..2 where holder = Some(i) }", "{{}}"],
  ["[i for i in 1..2 where holder = Some(i)]", "[[]]"],
])("%s leaves %s", async (item, set) => {
  for (const written of [set, "Idle"]) {
    const model = `define Idle = ${set}
      state holder: Option<1..2> = None
      action take { holder := Some(1) }
      invariant Stays: ${item} in ${written}`;
    expect(await agreedVerdict(model)).toBe("violated");
  }
});

test.each([28, 32])("a case in a message keeps both of its sets over %i values", async (count) => {
  const model = `type Body = Empty | Pages(all: Set<(1..3, Set<1..${count}, 2>), 2>)
    message Post { body: Body } from Writer to Reader
    process Writer as writer {
      durable done: Bool = False
      action post when not done { done := True; send Post { body: Pages({(1, {}), (2, {})}) } to reader }
    }
    process Reader as reader {
      durable pages: 0..2 = 0
      on Post { pages := len(msg.body.all) }
    }
    invariant Few: reader.pages < 2`;
  expect(await agreedVerdict(model)).toBe("violated");
});

test.each([
  "invariant I: exists i in { j for j in 1..2 where q[j] }: i > 0",
  "invariant I: exists i in { j + 0 for j in 1..2 where q[j] }: i > 0",
  "invariant I: not (forall i in { j for j in 1..2 where q[j] }: i = 0)",
  "invariant I: exists i in { k for k in { j for j in 1..2 where q[j] } where k > 0 }: i > 0",
  "invariant I: (choose i in { j for j in 1..2 where q[j] } where i > 0) = 1",
  "action look(i in { j for j in 1..2 where q[j] }) { }",
])("a filter fails for an item after the first: %s", async (use) => {
  const model = `state q: Seq<Bool, 2> = [True, True]
    action pop when len(q) = 2 { q := tail(q) }
    ${use}`;
  expect(await agreedVerdict(model)).toContain("q[j] does not exist");
});

test("a set keeps the item with the largest ordinal", () => {
  const model = modelIn("model M\nstate s: Set<0..2147483647, 2> = {}");
  const { type } = model.variables[0]!;
  const plain = new PlainCells(layOut(model).plan.shapes);
  const cells = new Int32Array(2);
  plain.write(type, [0, 2147483647], cells, 0);
  expect(plain.read(type, cells, 0)).toEqual([0, 2147483647]);
});

test("a sum without an operand adds its only bound name", async () => {
  expect(await agreedVerdict("state n: 0..3 = 1\ninvariant I: sum(i in 1..3 where i > n) = 5")).toBe("holds");
  await expect(agreedVerdict("invariant I: sum(i in 1..3, j in 1..2 where i > j) = 5")).rejects.toThrow("no operand");
});

test.each([
  "s = (if 1 div n = 1 then {} else {})",
  "s = { i for i in (if 1 div n = 1 then {} else {}) }",
  "len([i for i in (if 1 div n = 1 then {} else {})]) = 0",
  "len({ i: 0 for i in (if 1 div n = 1 then {} else {}) }) = 0",
])("a collection that is always empty can still fail: %s", async (formula) => {
  const model = `state s: Set<1..2> = {}\nstate n: 0..1 = 1\naction clear { n := 0 }\ninvariant I: ${formula}`;
  expect(await agreedVerdict(model)).toContain("zero");
});

test("the subsets of a small set with a large capacity fit in memory", async () => {
  const model = `state s: Set<0..9999, 600> = {1, 2}
    invariant I: len(subsets(s) minus {s}) = 3 and len(subsets(s) minus {{}}) = 3`;
  expect(await agreedVerdict(model)).toBe("holds");
});

test.each([
  "state s: Set<4294967296..4294967299> = {4294967299}\ninvariant I: forall x in {4294967299}: x in s",
  "state s: Set<0..2147483649, 3> = {2147483648}\ninvariant I: {s} minus {{2147483648}, {445}} = {}",
  `state s: Set<0..4294967295, 4> = {1}
   state q: Seq<0..4294967295, 3> = []
   action go { var x = [q][1]; x := [y for y in s]; q := x }`,
  "state n: 0..1 = 0\ninvariant I: not (None in { Some(x) for x in 0..9999999, y in tail([n]) where x = y })",
])("large integers keep their values: %s", async (model) => {
  expect(await agreedVerdict(model)).toBe("holds");
});

test("the engine refuses a map whose keys have no ordinals", () => {
  const model = modelIn(`model M
    type Pair = Set<0..31, 2>
    state s: Pair = {}
    invariant I: ({ k: False for k in Pair } with { [s]: True })[s]`);
  expect(limitsOf(model).map(({ rule }) => rule)).toEqual(["uncounted-values"]);
});
