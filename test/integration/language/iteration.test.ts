/** Tests recursion, `fold`, `closure`, `let … in`, `var` and tuple patterns, from the source text to the report. */

import { describe, expect, it } from "vitest";
import { parse, print } from "../../../src/language/syntax/index.ts";
import { summaryOf } from "../../../src/traces/matching/action-summary.ts";
import { eachRead } from "../../../src/traces/matching/index.ts";
import { createSession } from "../../e2e/docs/session.ts";
import { diagnose, modelOf } from "../../unit/language/ir/program.ts";

const frame = `model M
process P as p[1..3] { shared load: 0..2 = 1 }
state x: 0..999 = 0
state q: Seq<0..3, 3> = [2, 1, 3]
state s: Set<0..3> = {1}
terminal when True
`;

async function run(text: string, ...args: string[]) {
  const session = createSession(200);
  session.files.set("m.spec", text);
  return session.run(["m.spec", ...args]);
}

/** Checks the exit code and the report of both evaluators. */
async function expectResult(text: string, code: number, report = "") {
  for (const args of [[], ["--engine", "interpreter"]]) {
    const result = await run(text, ...args);
    expect(result.code, result.text).toBe(code);
    expect(result.text).toContain(report);
  }
}

const depth = "define depth(n: Int): Int = if n = 1 then 1 else 1 + depth(n - 1)";

it.each([
  ["(let y = x + 2 in y * y) = 4", ""],
  ["let yes = 1 ∈ s in let no = (2 in s) in yes and not no", ""],
  ["let y = if 1 in s then 1 else 2 in y in s", ""],
  ["let none: Seq<{ a: Bool }, 1> = [] in none = [] or head(none).a", ""],
  ["fold(n = 0 for i in q: 10 * n + i) = 213", ""],
  ["fold(n = 1 for i in 1..40: 2 * n) = 1099511627776", ""],
  ["fold(n = 0 for i in q where n < 3: n + i) = 3", ""],
  ["fold(n = 0 for i in q: fold(m = n for j in 1..i: m + j)) = 10", ""],
  ["fold(t = (0, 1) for i in 1..10: (t.1, t.0 + t.1)).0 = 55", ""],
  ["fold(o = None for i in q: if o = None or o.value.a < i then Some({ a: i }) else o) = Some({ a: 3 })", ""],
  ["len(fold(l = [] for i in 1..150: l + [i])) = 150", ""],
  ["len(fold(all = {0} for i in 1..100: all union {max(all) + 2})) = 101", ""],
  ["fold(m = { k: 0 for k in 0..3 } for i in q + q: m with { [i]: m[i] + 1 })[2] = 2", ""],
  ["len(fold(o = Some([1]) for i in 1..20: if i > 30 then None else Some(o.value + [i])).value) = 21", ""],
  ["len(prefixes) = 13", "define prefixes = fold(all = {[]} for i in 1..12: all union { l + [0] for l in all })"],
  ["upTo(3) = [1, 2, 3]", "define upTo(n: Int): Seq<Int, 9> = if n = 0 then [] else upTo(n - 1) + [i for i in n..n]"],
  [
    "from_({1}) = {1, 2}",
    "define from_(seen: Set<0..3>): Set<0..3> = let more = seen union { q[i] for i in seen } in if more = seen then seen else from_(more)",
  ],
  ["closure({(1, 2), (2, 3)}) = {(1, 2), (2, 3), (1, 3)} and closure({}) = {}", ""],
  ["len(closure({ (i, (i + 1) mod 60) for i in 0..59 })) = 3600", ""],
  ["len(closure({ ([i * 9999], [(i + 1) * 9999]) for i in 1..20 })) = 210", ""],
  ["max(q[i] - i for i in 1..3) = 1 and min(p.load for p in P) = 1", ""],
  ["q[2..] = [1, 3] and q[..x+1] = [2] and q[4..] = [] and x not in s", ""],
  ["{ a + c for (a, (_, c)) in {(1, (True, 2))} } = {3} and count((a, b) in (Bool, Bool) where a) = 2", ""],
  ["(choose (a, b) in {(1, 2), (4, 3)} where a > b) = (4, 3)", ""],
  ["depth(200) = 200 and depth(depth(150)) = 150", depth],
  ["fib(10) = 55", "define fib(n: Int): Int = if n < 2 then n else fib(n - 1) + fib(n - 2)"],
  [
    "odd(7) and not even(7)",
    "define even(n: Int): Bool = n = 0 or odd(n - 1) define odd(n: Int): Bool = n != x and even(n - 1)",
  ],
  [
    "deep(200)",
    "define deep(n: Int): Bool = n = 1 or exists i in s: let m = n - i in if m > 0 then deep(m) and m < n else False",
  ],
  ["orders(P) = 6", "define orders(left: Set<P>): Int = max(1, sum(orders(left minus {p}) for p in left))"],
  [
    "sum(q) = 6 and sum(i for i in q) = 6",
    "define sum(l: Seq<0..3, 3>): Int = if l = [] then 0 else head(l) + sum(l[2..])",
  ],
  [
    "count(x, x) = 7 and max(1, 2) = 0 and K = 0",
    "define count(a: Int, b: Int) = 7 define max(a: Int, b: Int) = 0 param K = max(1, 2)",
  ],
  ["min = 1", "define min = min(1, 2)"],
  ["(1, {1, 1}) in g and (1, {1}) not in g", "state g: Set<(0..1, Bag<0..1, 2>), 1> = {(1, {1, 1})}"],
  ["Some([{1, 1}]) = g and Some([{1}]) != g", "state g: Option<Seq<Bag<0..1, 2>, 1>> = Some([{1, 1}])"],
  ["{ a: {{1, 1}} } in g", "state g: Seq<{ a: Set<Bag<0..1, 2>> }, 1> = [{ a: {{1, 1}} }]"],
  [
    "fold(x = 0, x in s) and closure(1) = var",
    "define fold(a: Bool, b: Bool) = a define closure(a: Int) = a state var: 0..1 = 1 action a { var := 1 }",
  ],
])("%s", (formula, more) => expectResult(`${frame}${more}\ninvariant I: ${formula}`, 0));

it.each([
  ["var n = 1; for i in 1..3 { n := q[n] }; x := n", 2],
  ["var n = 0; for p in P { n += p.load }; x := n", 3],
  ["var n = 1; for p in P { var m = n; m += n; n := m }; x := n", 8],
  ["var l = []; append 1 to l; l := l + [5]; l[1] := 7; x := l[1] + l[2]", 12],
  ["var l = q; let before = l; for i in l { l[3] := 0; x += i }; x += before[3]", 9],
  ["var n: Int = 1; for i in n..3 { n += 1; x += i }", 6],
  ["var o = None; for i in q { match o { Some(r) { x += r.a } None { } }; o := Some({ a: i }) }", 3],
  ["var n = 30; let all = subsets(1..n); n := 1; if {20} in all { x := 1 }", 1],
  ["var n = 0; for p in P { n += 1; if old(n) = 3 { x := n } }", 3],
  ["var who = None; x := 1; for p in P { who := Some(p); return }", 1],
  ["pick (a, b) in {(1, 2)}; for (c, d) in [(a, b), (b, a)] { x := 10 * x + c }", 12],
])("%s", (body, value) =>
  expectResult(
    `${frame}action a when x = 0 { ${body} }\ninvariant I: x in {0, ${value}}\nreachable R: x = ${value}`,
    0,
  ),
);

it.each([
  [`${depth} invariant I: depth(201) > 0`, "the recursion of depth is more than 200 calls deep"],
  ["invariant I: max(i for i in q where i > 5) > 0", "the set is empty"],
  ["invariant I: max(i for i in {}) > 0", "the set is empty"],
  ["invariant I: fold(n: 0..3 = 0 for i in q: n + i) > 0", "n becomes 6"],
  ["invariant I: forall r in {(1, 2)}: (let y = 1 div x in r).0 = 1", "div"],
  ["action a { var n: 0..1 = 0; n += 2 }", "n becomes 2"],
  ["action a { var who = None; for p in P { who := Some(p) } }", "has a different effect in another order"],
  ["action a { var n = 0; for p in P { p.load := old(n); n += 1 } }", "has a different effect in another order"],
])("is a model error: %s", (declaration, message) => expectResult(frame + declaration, 75, message));

it.each([
  ["let y = x + 1 in y > 1", "y = 1"],
  ["forall (a, b) in {(2, 3)}: q[a] = b", "q[2] ≠ 3"],
  ["depth(3) = x", "depth(3) = 3"],
  ["fold(n = 0 for i in q: n + i) = x", "fold(n = 0 for i in q: n + i) = 6"],
  ["(1, 3) in closure({ (i, q[i]) for i in 1..2 })", "= {(1, 1), (1, 2), (2, 1), (2, 2)}"],
])("explains why %s is false", (formula, reason) =>
  expectResult(`${frame}${depth}\ninvariant I: ${formula}`, 12, reason),
);

describe("a recursion through other processes", () => {
  const forest = (storage: string) => `model M
    process P as p[1..4] {
      ${storage} parent: Option<P> = None
      define root: P = match parent { Some(p): p.root, None: self }
      action link(p in P) when parent = None and root = self and p.root != self { parent := Some(p) }
    }
    invariant Acyclic: forall (a, b) in closure({ (p, p.parent.value) for p in P where p.parent != None }): a != b
    step invariant Joined: forall a, b in P: old(a.root = b.root) => a.root = b.root
    terminal when True`;

  it("finds the 125 labelled and 9 unlabelled rooted forests of four nodes", { tags: "slow" }, async () => {
    await expectResult(forest("shared"), 0, "125 states");
    expect((await run(forest("shared"), "--symmetry", "auto")).text).toMatch(/ 9 states/);
  });

  it("has their fields in its read set", () => {
    const { guard } = modelOf(forest("shared").replace(" and p.root != self", "")).actions[0]!;
    const reads = new Set<string>();
    eachRead(guard, { read: ({ name }, own) => reads.add(`${name} of ${own ? "self" : "any"}`), peek: () => {} });
    expect(reads).toContain("parent of any");
  });

  it("cannot read their private fields", () => {
    expect(diagnose(forest("durable")).map(({ rule }) => rule)).toEqual(["private-field", "private-field"]);
  });
});

it("recurses in a theory that is satisfied for several values", () =>
  expectResult(
    `theory T state v: 0..9
    define times(n: Int): Int = if n = 0 then 0 else v + times(n - 1)
    axiom A: times(2) < 6
    model M state x: 0..1 = 0 action a { x := 1 } satisfies T for (i in 1..2) with { v = x + i }`,
    12,
    "1 step",
  ));

it("proves that a `var` only accumulates, which keeps many members symmetric", async () => {
  const { text } = await run(
    `model M process P as p[1..7] { shared lit: Bool = False }
    action a(one in P) { var n = 0; for p in P { if p.lit { n += 1 } }; one.lit := n < 7 }`,
    "--symmetry",
    "auto",
  );
  expect(text).toContain("  8 states · ");
});

it("does not take a condition on a `var` for a fact about its later value", () => {
  const [action] = modelOf(`${frame}action a { var n = 5; if x <= n { n := 0; x := n } }`).actions;
  expect([...summaryOf(action!).writes.values()]).toEqual(["any"]);
});

it("has `var`, `fold` and recursion in the operations of an object", async () => {
  const model = (response: number) => `model M ${depth}
    object O { state v: 0..1 = 1
      op read(): 0..9 { var l = []; for i in 1..2 { append v to l }; l[1] := depth(3); return fold(n = 0 for i in l: n + i) } }
    history h: O by C
    process C as c { action a { invoke h.read(); respond h with ${response} } }
    invariant L: linearizable(h) terminal when True`;
  await expectResult(model(4), 0);
  await expectResult(model(5), 12);
});

it("keeps the value of a `let` in later states", async () => {
  const model = "model M state x: 0..2 = 0 action a { x := (x + 1) mod 3 } fair weak a property F:";
  await expectResult(`${model} always let y = x in eventually x != y`, 0);
  await expectResult(`${model} let y = x in always x = y`, 13);
});

it("keeps the meaning of a `let` when `∈` is respelled", () => {
  const file = parse({ path: "m.spec", text: "model M\ndefine d = let a = x ∈ s in a ∈ t\n" }).value!;
  expect(print(file, { spelling: "ascii" })).toContain("let a = (x in s) in a in t");
});

it.each([
  ["procedure f(): Int { return 1 }", "define f(x: T): U"],
  ["invariant I: fold(q, 0, (a, i) => a + i) = 6", "fold(total = 0 for x in q"],
  ["invariant I: q.fold(0, (a, i) => a + i) = 6", "fold(total = 0 for x in q"],
  ["invariant I: fold(a + i for i in q) = 6", "fold(total = 0 for x in q"],
  ["invariant I: fold(a = 0, i in q: a + i) = 6", "fold(total = 0 for x in q"],
  ["invariant I: fold(n = 0 for p in P: 2 * n + p.load) = 7", "fold over a sequence"],
  ["invariant I: fold(l = [] for i in q: [l]) = []", "declare its type"],
  ["invariant I: forall i in s - {1}: i > 0", "s minus {1}"],
  ["action a { s := s + 1 }", "s union {1}"],
  ["invariant I: match Some(x) { Some(p) if p > 0: True, _: False }", "Some(p): if"],
  ["action a { match Some(x) { Some(p) if p > 0 { } _ { } } }", "Some(p) { if"],
  ["action a { q += [1] }", "q := q + "],
  ["action a { s -= {1} }", "remove x from s"],
  ["action a { for i in q { if i = 1 { break } } }", "has no `break`"],
  ["action a { for i in q {\n break\n x := 1 } }", "has no `break`"],
  ["action a { for i in q { continue; } }", "where P"],
  ["action a { let n = 0; n += 1 }", "`var`"],
  ["define f(n: Int) = n = 0 or f(n - 1)", "define f(…): Bool"],
  ["define f(n: Int): Bool = eventually f(n)", "temporal operator"],
  ["invariant I: let ok = x in s in ok", "(x in S)"],
  ["define f = let a = 1, b = 2 in a", "one `let … in` for each name"],
  ["invariant I: forall (a, b) in {(1, 2, 3)}: a < b", "for each component"],
  ["invariant I: any(i > 0 for i in q)", "exists"],
])("gives one error with a hint for %s", (declaration, hint) => {
  expect(diagnose(frame + declaration).map((one) => one.hint ?? one.message)).toEqual([expect.stringContaining(hint)]);
});
