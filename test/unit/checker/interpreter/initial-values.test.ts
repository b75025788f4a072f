/** Tests initial values: early filtering by `initially`, inline types as sets, and shorthand record fields. */
import { expect, test } from "vitest";
import { machineOf, verdict } from "./spec.ts";

const countOf = (declarations: string): number => {
  const { states, failures } = machineOf(`model M ${declarations}`).initialStates();
  expect(failures).toEqual([]);
  return states.length;
};

test("a state that `initially` excludes causes no error in a later initial value", async () => {
  const text = "state d: 0..2 in 0..2 state q: 0..2 = 2 div d";
  expect(countOf(`${text} initially q > 0 and d > 0`)).toBe(2);
  expect(countOf(`${text} define isSafe = d > 0 initially isSafe`)).toBe(2);
  expect(await verdict(`model M ${text} initially q > 0`)).toContain("zero");
});

test("a conjunct that an earlier one guards causes no error", () => {
  expect(countOf("state d: 0..2 in 0..2 state e: 0..2 = d initially e > 0 and 2 div d = 1 state z: 0..0 = 0")).toBe(1);
});

test.each([
  ["Map<Bool, 0..2>", 9],
  ["Option<Set<Bool>>", 5],
  ["Seq<Bool, 1 + 1>", 7],
  ["Bag<Bool, 2>", 6],
  ["{ a: 0..2, b: Option<Bool> }", 9],
  ["(Bool, { c: Bool })", 4],
  ["Idle | Busy(n: 0..2)", 4],
])("`in %s` allows every value of the type", (type, count) => {
  expect(countOf(`state x: ${type} in ${type}`)).toBe(count);
});

test("inline types are sets in binders and membership tests, and their names remain usable", () => {
  expect(
    countOf("state n: 0..9 in 0..9 initially n = count(m in Map<Bool, Bool> where (1, m[True]) in (0..1, Bool))"),
  ).toBe(1);
  expect(countOf("state Seq: 0..3 in 0..3 state y: 0..3 = 1 initially Seq < 2 initially y > 0")).toBe(2);
});

test("a record field may be written as a shorthand", () => {
  const fields = "state a: 0..1 in 0..1 state b: Bool = True state r: { a: 0..1, b: Bool }";
  expect(countOf(`${fields} = { a: 1, b } initially r = { a, b: True }`)).toBe(1);
  expect(countOf(`${fields} = { b, a } initially r.a = a and r.b`)).toBe(2);
});
