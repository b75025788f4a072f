/**
 * Tests the lexicographic order of tuples against a plain reference, in both evaluators, and its errors and reports.
 */
import { describe, expect, it } from "vitest";
import { explain } from "../../../../src/checker/counterexample/explain.ts";
import { allCodeIn } from "../../../../src/language/ir/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";
import { machineOf, verdict } from "../../../unit/checker/interpreter/spec.ts";
import { diagnose } from "../../../unit/language/ir/program.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

const declarations = `model M
  type Level = level[0..1] ordered
  state a: -1..1 in -1..1  state b: Level in Level  state c: 0..1 in 0..1
  state x: 0..2 in 0..2    state y: Level in Level  state z: -1..1 in -1..1
  state pair: (-9..9, (Level, 0..300)) = (0, (level0, 0))
  state table: Map<0..1, (0..2, (Level, -1..1))> = { k: (0, (level0, 0)) for k in 0..1 }
  state record: { key: (-1..1, (Level, 0..1)) } = { key: (0, (level0, 0)) }
  state isStored: Bool = False
  define own = (x, (y, z))
  define joined(n: Int, rest: (Level, -1..1)) = (n, rest)
  action store when not isStored {
    isStored := True  pair := (a, (b, c))  table[c] := own  record := { key: (a, (b, c)) }
  }
  terminal when True`;

describe.each(["<", "<=", ">", ">="])("%s", (operator) => {
  // The reference reads each tuple as the digits of a number.
  const reference = `100 * a + 10 * index(b) + c ${operator} 100 * x + 10 * index(y) + z`;
  const operands = [
    ["(a, b, c)", "(x, y, z)"],
    ["((a, b), c)", "((x, y), z)"],
    ["pair", "table[c]"],
    ["record.key", "own"],
    ["(if c = 0 then pair else (a, (b, 1)))", "joined(x, (y, z))"],
    ["pair", "old(own)"],
  ];
  const claims = operands.map(
    ([left, right], at) => `step invariant I${at}: (${left} ${operator} ${right}) = (${reference})`,
  );
  const text = [declarations, ...claims].join("\n");

  it("agrees with the reference for all values, in both evaluators", async () => {
    expect(await verdict(text)).toBe("432 states, 432 transitions, depth 2");
    expect(compare(modelOfText(text))).toEqual({ states: 432, steps: 216, difference: undefined });
  });
});

it("evaluates every component, even if the first one decides", async () => {
  const text = "model M state o: Option<0..1> = None invariant I: (0, o.value) < (1, 0) terminal when True";
  expect(await verdict(text)).toMatch(/at depth \d: .*None/);
  expect(compare(modelOfText(text)).difference).toBeUndefined();
});

it("compares the elements of a set that is always empty", async () => {
  const text = "model M state n: 0..1 = 0 invariant I: forall t in {}: t < (n, 1) terminal when True";
  expect(await verdict(text)).toMatch(/^1 states?/);
  expect(compare(modelOfText(text)).difference).toBeUndefined();
});

it("does not copy its operands", () => {
  const nested = (depth: number): string =>
    depth === 0 ? "n" : `(if (${nested(depth - 1)}, 0) < (1, 1) then 0 else 1)`;
  const { actions } = modelOfText(`model M state n: 0..1 = 0 action a { n := ${nested(12)} }`);
  expect(allCodeIn(actions).length).toBeLessThan(12 * 40);
});

it("keeps the symmetry of the processes whose fields it compares", async () => {
  const text = `model M
    process P as p[1..3] { shared t: (0..1, 0..1) = (0, 0) action grow(u in (0..1, 0..1)) when u > t { t := u } }
    terminal when True`;
  // The multisets of three out of four values.
  expect(await check({ file: "m.spec", text }, { symmetry: "auto" })).toMatchObject({ verdict: "holds", states: 20 });
});

it.each([
  ["(1, self) < (2, self)", "`<` cannot be applied to this tuple: its component `.1`, of type P, is not ordered"],
  ["t ≥ t", "`≥` cannot be applied to this tuple: its component `.1.0`, of type Bool, is not ordered"],
  ["(1, 2) < (1, 2, 3)", "the two sides of `<` have different types"],
  ["(1, 2) < 1", "the two sides of `<` have different types"],
])("rejects %s", (guard, message) => {
  const text = `model M process P as p[1..2] { durable t: (0..1, (Bool, 0..1)) = (0, (True, 0)) action a when ${guard} { } }`;
  expect(diagnose(text).map((one) => one.message)).toEqual([message]);
});

it("explains a false comparison as it is written", () => {
  const machine = machineOf("model M state t: (0..1, 0..2) = (1, 2) state n: 0..1 = 1 invariant I: t < (n, 0)");
  const [state] = machine.initialStates().states;
  expect(explain(machine, machine.model.properties[0]!.formula, state!)).toMatchObject({
    facts: ["t ≥ (n, 0)"],
    values: ["t = (1, 2)", "n = 1"],
  });
});

it.each([
  [7, 900_001, "accepted"],
  [8, 3, "accepted"],
  [7, 900_000, "rejected"],
  [6, 999_999, "rejected"],
])("a log that moves from (7, 900000) to (%i, %i) is %s", (term, version, expected) => {
  const model = `model M process Node as node {
    durable term: 0..1000000 = 7  durable version: 0..1000000 = 900000
    action move { pick t in 0..1000000, v in 0..1000000 where (t, v) > (term, version); term := t; version := v }
  }`;
  const logged = { variables: ["term", "version"], args: false, msg: true, pre: false, faults: true };
  const lines = [
    { trace: "lockstep/1", model: "M", constants: {}, nodes: ["node"], logged, order: ["lines"] },
    { node: "node", i: 1, action: "move", set: { term, version } },
    { end: { node: 1 } },
  ];
  expect(verdictOf(checkLog(model, lines.map((line) => `${JSON.stringify(line)}\n`).join("")))).toBe(expected);
});

it("lets walks find the value at which a comparison with a large range changes", async () => {
  const text = `model M state t: (0..1, 0..1000000) = (0, 0)
    action a(v in 0..1000000) when (0, v) > (0, 765431) and (0, v) < (0, 765433) { t := (1, v) }
    invariant I: t.0 = 0 terminal when True`;
  expect(await check({ file: "m.spec", text }, { simulate: true, walks: 100 })).toMatchObject({ verdict: "violated" });
});
