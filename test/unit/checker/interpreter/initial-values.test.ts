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

test("a universal condition rejects a candidate before all members have a value", () => {
  const text = "process P as p[1..8] { durable x: 0..15 in 0..15 }";
  expect(countOf(`${text} initially forall a, b in P: a.x = b.x`)).toBe(16);
  expect(countOf(`${text} initially forall a in P: a.x < 2 and forall b in P: a.x = b.x`)).toBe(2);
});

test.each([
  "forall a, b in P: a.x = b.x",
  "forall a, b in P: a != b => a.x != b.x",
  "forall a in P: a.x > 0 and forall b in P: b = a or a.x + b.x != 3",
  "forall a in P: exists b in P: a.x < b.x or a.x = 2",
  "forall a in P: not forall b in P: a.x = b.x",
  "forall a in P: a.x < count(b in P where b.on)",
  "forall a, b in P: b.on => a.x > 0",
  "forall a in { b for b in P where b.on }: a.x = 1",
  "forall a in P: a.x = first.x",
  "forall a in P: isLow(a)",
  "forall a in P: 2 div a.x = 1",
  "forall a in P: a.x = 3",
])("testing `%s` member by member keeps the initial states, their order and the errors", (condition) => {
  const outcomeOf = (formula: string) => {
    const machine = machineOf(`model M
      state first: P in P
      process P as p[1..3] { durable on: Bool in Bool durable x: 0..2 in 0..2 }
      define isLow(one: P) = one.x < 2
      initially ${formula}`);
    const { states, failures } = machine.initialStates();
    return { states: states.map(machine.key), failures: failures.length };
  };
  // A disjunction is tested only when all members have a value.
  expect(outcomeOf(condition)).toEqual(outcomeOf(`False or (${condition})`));
});

test("an error in the initial value of a later member is reported, although an earlier member is rejected", async () => {
  const field = "durable x: 0..2 in { 2 div (2 - index(self)) }";
  const text = `model M process P as p[1..2] ordered { ${field} } initially forall a in P: a.x = 0`;
  expect(await verdict(text)).toContain("zero");
});

test("a machine computes its initial states once", () => {
  const machine = machineOf("model M state x: 0..2 in 0..2");
  expect(machine.initialStates().states).toBe(machine.initialStates().states);
});

test.each([
  ["exists a in P: a.y = 7", "forall a in P: a.y = 1", "`initially exists a in P: a.y = 7`"],
  ["forall a, b in P: a != b => a.y != b.y", "forall a in P: a.y = 1", "a != b => a.y != b.y`"],
  ["exists a in P: a.y = 0", "forall a in P: a.y = 1", "a.y = 1` together with the conditions before it"],
  ["forall a in P: 2 div a.y > 0", "forall a in P: a.y > 0", " is 0"],
])("testing member by member keeps the error of `%s` before `%s`", (first, second, ending) => {
  const text = `model M process P as p[1..3] { durable y: 0..1 in 0..1 } initially ${first} initially ${second}`;
  expect(machineOf(text).initialStates().failures[0]?.message.slice(-ending.length)).toBe(ending);
});
