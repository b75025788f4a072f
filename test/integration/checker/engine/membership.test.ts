/**
 * Tests membership checks that do not build the set. The interpreter must give the same results and model errors as
 * with the built set, and the engine must agree with the interpreter. Sets that are far too large to build are checked
 * against known answers.
 */
import { describe, expect, test } from "vitest";
import { standardSample } from "../../../sample.ts";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";
import { verdict } from "../../../unit/checker/interpreter/spec.ts";
import { membershipTests } from "./membership.suite.ts";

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

test("a sender of several process types has the index of the type that it is tested against", () => {
  const condition = "(who, 1) in { (p, n) for p in B, n in 0..99 where index(p) = 1 }";
  const text = `
    model Senders
    message Hi from A | B to Server
    network set
    process A as a[1..2] ordered { action greet { send Hi to server } }
    process B as b[1..2] ordered { action greet { send Hi to server } }
    process Server as server { durable found: Bool = False on Hi from who { found := ${condition} } }`;
  expect(compare(modelOfText(text)).difference).toBeUndefined();
});

membershipTests(standardSample);
