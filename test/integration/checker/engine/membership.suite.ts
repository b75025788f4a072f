/** Compares membership tests in random set expressions with membership in the built sets. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { isTestedByStructure } from "../../../../src/language/ir/index.ts";
import type { Sample } from "../../../sample.ts";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";
import { verdict } from "../../../unit/checker/interpreter/spec.ts";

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

function expectAgreement([candidate, operator, set]: readonly string[]): void {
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
  expect(tested, text).toEqual(built);
  expect(compare(modelOfText(text)).difference, text).toBeUndefined();
}

/**
 * Random models whose handler tests a sender of several process types against a comprehension over one of them. The
 * types differ in size and in their first index. The handler stores the answer with and without building the set.
 */
const senders = fc
  .record({
    ranges: fc.array(fc.tuple(fc.constantFrom(0, 1, 3), fc.constantFrom(1, 2)), { minLength: 2, maxLength: 3 }),
    tested: fc.nat(5),
    shape: fc.constantFrom("(#, @)", "[(@, #)]", "Some((#, @))", "{ who: #, n: @ }"),
    operator: fc.constantFrom("in", "notin"),
    condition: fc.constantFrom("index(p) = n", "index(p) > n", "index(p) mod 2 = n mod 2", "p.number = n"),
    offset: fc.nat(1),
  })
  .map(({ ranges, tested, shape, operator, condition, offset }) => {
    const names = ["A", "B", "C"].slice(0, ranges.length);
    const at = tested % ranges.length;
    const item = (member: string, number: string) => shape.replace("#", member).replace("@", number);
    const candidate = `${item("who", String(ranges[at]![0] + offset))} ${operator}`;
    const set = `{ ${item("p", "n")} for p in ${names[at]}, n in 0..99 where ${condition} }`;
    const processes = ranges.map(
      ([first, size], kind) =>
        `process ${names[kind]} as ${names[kind]!.toLowerCase()}[${first}..${first + size - 1}] ordered {
          shared number: 0..4 = index(self)
          action greet when not greeted { greeted := True; send Hi to server }
        }`,
    );
    return `model M
      message Hi from ${names.join(" | ")} to Server
      state greeted: Bool = False
      ${processes.join("\n")}
      process Server as server {
        durable tested: Bool = False
        durable built: Bool = False
        on Hi from who { tested := ${candidate} ${set}; built := ${candidate} (${set}, 0).0 }
      }
      invariant Same: server.tested = server.built
      terminal when True`;
  });

export function membershipTests(sample: Sample): void {
  describe("membership agrees with the built set", () => {
    if (!sample.isExtended) test.for(cases)("%s: x %s %s", (one) => expectAgreement(one));

    test("in random set expressions", () => {
      for (const set of fc.sample(family, { numRuns: sample.isExtended ? 400 : 20, seed: sample.seed(25) }))
        expectAgreement([sets, "in", set]);
    });

    test("for a sender of several process types", { tags: "slow" }, async () => {
      for (const text of fc.sample(senders, { numRuns: sample.isExtended ? 200 : 20, seed: sample.seed(26) })) {
        expect(await verdict(text), text).toMatch(/^\d+ states/);
        expect(compare(modelOfText(text)).difference, text).toBeUndefined();
      }
    });
  });
}
