/** What a check remembers about the model's states and the system's data must not change its result. */
import { expect, it } from "vitest";
import { simulate } from "../../../../src/index.ts";
import { counter, counterModel, definitionOf, failureOf, rejectionOf } from "./systems.ts";

it("evaluates an invariant again in a state that differs only in a ghost", async () => {
  const text = `${counterModel.replace("n := 0", "n := 0; clears := min(clears + 1, 9)")}
ghost clears: 0..9 = 0
invariant Few: clears < 9`;
  const { text: report } = await rejectionOf(simulate(definitionOf(text, counter()), { seeds: 5 }));
  expect(report).toContain("Few");
});

const hiding = (value: unknown) => Object.defineProperty({}, "a", { value });

it.each([
  ["Seq<1..2, 2> = [1]", [1], ["1"]],
  ["Seq<1..2, 2> = [1, 2]", [1, 2], ["1,2"]],
  ["Seq<1..2, 2> = [1, 2]", [1, 2], [[1, 2]]],
  ["Map<1..1, 1..2> = { k: 2 for k in 1..1 }", new Map([[1, 2]]), [[1, 2]]],
  ["Map<1..1, 1..2> = { k: 2 for k in 1..1 }", { 1: 2 }, new Map([["1", 2]])],
  ["{ a: 1..2 } = { a: 1 }", hiding(1), hiding(2)],
  ["{ a: 1..2 } = { a: 1 }", Object.create({ a: 1 }), Object.create({ a: 2 })],
])("does not take other data for what it has read before as %s", async (declaration, right, wrong) => {
  const system = { start: () => ({ v: right }), actions: { a: (s) => (s.v = wrong) }, shows: (s) => s };
  const { checks, text } = await failureOf(`state v: ${declaration}\naction a { }`, system);
  expect([checks[0].verdict, text]).toEqual(["violated", expect.stringContaining("1 call")]);
});

it("reads an object again that the system has changed in place", async () => {
  const system = { start: () => ({ v: [[1]] }), actions: { a: ({ v }) => v[0].push(1) }, shows: (s) => s };
  const { checks } = await failureOf("state v: Seq<Seq<1..1, 2>, 1> = [[1]]\naction a { }", system);
  expect(checks[0].verdict).toBe("violated");
});
