/**
 * Tests membership checks that do not build the set. The interpreter must give the same results and model errors as
 * with the built set, and the engine must agree with the interpreter. Sets that are far too large to build are checked
 * against known answers.
 */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { isTestedByStructure } from "../../../../src/language/ir/index.ts";
import { isFull } from "../../../sample.ts";
import { verdict } from "../interpreter/spec.ts";
import { compare, modelOfText } from "./differential.ts";

const declarations = `
type Shape = Dot | Box(width: 0..99, open: Bool)
type Flags = Map<1..7, Bool>
define upTo(top: Int) = subsets(1..top)
define thirdsAnd(of: Int) = { i for i in 0..99 where exists k in 0..99: k * 3 = i or i = of }
define divisors(top: Int) = { i for i in 0..top where 12 div i > 0 }
define wide = 2..90
terminal when True`;

const numbers = "state x: 0..100 in {0, 1, 2, 3, 6, 50, 100}";
const sets = "state x: Set<0..3> in subsets(0..3)";
const families = "state x: Set<Set<0..2>> in { {}, {{}}, {{1}, {1, 2}}, {{0}, {1}}, {{2}} }";
const pairs = "state x: (0..9, 0..9) in { (a, b) for a in {0, 1, 9}, b in {0, 1, 2, 9} }";
const shapes = "state x: Shape in {Dot, Box(0, True), Box(3, False), Box(3, True), Box(99, True)}";

/** The candidate `x`, the operator, and the set, which may read `n` in 0..2. */
const cases: readonly (readonly [candidate: string, operator: string, set: string])[] = [
  [sets, "in", "subsets(1..n)"],
  [sets, "notin", "subsets({n, 3})"],
  [sets, "in", "subsets({})"],
  [sets, "in", "subsets({2 div n})"],
  [sets, "in", "subsets({0}) union subsets({2 div n, 3})"],
  [sets, "in", "subsets(0..2) minus {{}, {n}}"],
  [sets, "in", "subsets(0..2) intersect subsets(n..3)"],
  [sets, "in", "upTo(n) union upTo(3 - n)"],
  [sets, "in", "upTo(3) minus upTo(n)"],
  [sets, "in", "if n = 0 then {{3}} else subsets({2 div n})"],
  [sets, "in", "match (if n = 0 then None else Some(n)) { Some(k): subsets(0..k), None: {{3}} }"],
  [sets, "in", "{ s for s in upTo(n) where len(s) > 0 } union subsets({3})"],
  [sets, "in", "{ s for s in subsets(1..(if n < 3 then n else 40)) where min(s) > 1 }"],
  [sets, "subset", "wide union {n}"],
  [sets, "subset", "thirdsAnd(1) union thirdsAnd(n)"],
  [sets, "subset", "divisors(n)"],
  [families, "subset", "subsets(1..n)"],
  [families, "in", "subsets(subsets(1..n))"],
  [families, "in", "subsets(upTo(2) minus {{n}})"],
  [numbers, "in", "wide minus thirdsAnd(n)"],
  [numbers, "in", "divisors(n + 1) union wide"],
  [numbers, "in", "{ i for i in 0..99 where i > n }"],
  [numbers, "in", "{ i for j in 1..n, i in 0..70 where i mod 2 = j - 1 }"],
  [pairs, "in", "{ (a, b) for a in 0..8, b in n..9 }"],
  [pairs, "in", "{ (b, a) for a in 0..9, b in 0..a where a != n }"],
  [pairs, "in", "{ (a, a) for a in 0..9, b in 0..9 where a + n = b }"],
  [pairs, "in", "{ (a, b + n) for a in 0..9, b in 0..9 where a <= b }"],
  [shapes, "in", "{ Box(w, o) for w in 1..99, o in Bool where o or w > n + 1 }"],
  [shapes, "notin", "{ Box(w, True) for w in 0..98 } union {Dot}"],
  ["state x: Option<0..99> in {None, Some(0), Some(2)}", "in", "{ Some(v) for v in n..80 }"],
  ["state x: Seq<0..9, 3> in {[], [1], [1, 2], [2, 1], [1, 2, 3]}", "in", "{ [a, b] for a in 0..9, b in n..9 }"],
  [
    "state x: { k: 0..9, v: Option<0..9> } in { { k: a, v: b } for a in 0..1, b in {None, Some(0), Some(1)} }",
    "in",
    "{ { v: Some(b), k: a } for a in 1..9, b in n..9 }",
  ],
  ["state x: Flags in { { k: k = j for k in 1..7 } for j in 0..2 }", "in", "{ f for f in Flags where f[1] or n = 1 }"],
];

/**
 * Random nestings of the set operations whose membership is tested structurally. Each contains at least one `subsets`.
 */
const { family } = fc.letrec<{ items: string; family: string }>((tie) => {
  const combined = (operand: fc.Arbitrary<string>) =>
    fc.tuple(operand, fc.constantFrom("union", "intersect", "minus"), operand).map((parts) => `(${parts.join(" ")})`);
  return {
    items: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom("(0..n)", "(n..3)", "{1, n}", "{2 div n}", "x", "(wide intersect {0, 2, 3})"),
      combined(tie("items")),
    ),
    family: fc.oneof(
      { maxDepth: 3 },
      tie("items").map((items) => `subsets(${items})`),
      fc.constantFrom("upTo(n)", "upTo(2)", "upTo(len(x))"),
      combined(tie("family")),
      fc.tuple(tie("family"), tie("items")).map(([sets_, items]) => `(${sets_} minus {${items}})`),
      fc.tuple(tie("family"), tie("family")).map(([one, other]) => `(if n = 1 then ${one} else ${other})`),
    ),
  };
});
const randomCases = fc
  .sample(family, { numRuns: isFull ? 400 : 20, seed: 25 })
  .map((set) => [sets, "in", set] as const);

describe("membership agrees with the built set", () => {
  test.for([...cases, ...randomCases])("%s: x %s %s", ([candidate, operator, set]) => {
    const text = `model M ${declarations} state n: 0..2 in 0..2 ${candidate} invariant Tested: x ${operator} (${set})`;
    // Membership is never tested structurally through a tuple, so this forces the set to be built.
    const model = modelOfText(`${text} invariant Built: x ${operator} ((${set}), 0).0`);
    const machine = createMachine(model);
    const [tested, built] = model.properties.map((property) =>
      machine.initialStates().states.map((state) => {
        const answer = machine.property(property, state);
        return "value" in answer ? answer.value : answer.failure.message;
      }),
    );
    const [first, second] = model.properties.map(
      ({ formula }) => formula.kind === "setOperation" && isTestedByStructure(formula.right),
    );
    expect([first, second]).toEqual([true, false]);
    expect(tested).toEqual(built);
    expect(compare(modelOfText(text)).difference).toBeUndefined();
  });
});

const large = `
model Large
type Item = 1..40
type Table = Map<Item, Set<Item>>
process Node as node[1..2] { shared own: Set<Item> = {7} }
state s: Set<Item> = {1, 40}
state all: Set<Item> = 1..40
state family: Set<Set<Item>, 2> = {{1}, {2, 40}}
state table: Table = { i: {i} for i in Item }
state limit: 0..3 = 2
param fixed = subsets(2..40)
define groups = subsets(all)
define atMost(k: Int) = { g for g in groups where len(g) <= k }
terminal when True`;

describe("sets that are too large to build", () => {
  test.for([
    "s in subsets(1..40) and s notin subsets(2..40) and s in subsets(Item) and s in subsets(0..1000000000000)",
    "s in groups and s notin fixed and {} in fixed",
    "family subset subsets(all) and not (family subset fixed) and family in subsets(subsets(Item))",
    "subsets(2..40) subset subsets(all) and not (subsets(all) subset subsets(2..40))",
    "s in atMost(2) minus atMost(1) and {} in atMost(0)",
    "s in { g for g in subsets(Item) where min(g) = 1 } and s notin { g for g in groups where max(g) < 40 }",
    "(s, limit) in { (g, k) for g in subsets(Item), k in 0..1000000000 }",
    "{ items: s, best: Some(s) } in { { items: a, best: Some(b) } for a in groups, b in subsets(a) }",
    "None notin { Some(g) for g in groups where len(g) > 0 }",
    "table in Table and {table} subset Table and table in { t for t in Table where forall i in Item: t[i] in groups }",
    "limit in (0..1000000000000) minus {1} and s subset 1..1000000000000",
    "forall p in Node: p.own in subsets(all minus s)",
  ])("%s", async (formula) => {
    const text = `${large} invariant Holds: ${formula}`;
    expect(await verdict(text)).toBe("1 states, 1 transitions, depth 1");
    expect(compare(modelOfText(text)).difference).toBeUndefined();
  });

  test.for([
    "let g = subsets(all); all := {}; assert s in g and {0} notin g",
    "let g = { h for h in groups where len(h) <= limit }; limit := 0; all := {}; assert s in g and {1, 2, 3} notin g",
    "let g = groups; let h = g minus subsets({1}); all := {}; assert s in h and {1} notin h",
    "pick p in Node; let g = subsets(p.own); p.own := {}; assert {7} in g or old(p.own) = {}; assert len(g) <= 2",
    "all := {}; assert s in old(groups) and s notin groups",
  ])("in an action: %s", async (body) => {
    const withReasons = body.replace(/assert [^;]*/g, '$&, "as before the assignment"');
    const text = `${large} action go when all != {} { ${withReasons} }`;
    expect(await verdict(text)).toMatch(/^\d+ states/);
    expect(compare(modelOfText(text)).difference).toBeUndefined();
  });

  test("an operand that fails is reported at the `let`, also where the name is not used", async () => {
    const text = `${large} action go { let g = subsets(table[limit - 2]) }`;
    expect(await verdict(text)).toMatch(/^(missing|range) at depth/);
    expect(compare(modelOfText(text)).difference).toBeUndefined();
  });
});
