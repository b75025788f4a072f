/** Tests what names mean under `old` and temporal operators: conditions are read where they are used, and values are kept. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

const library = `theory Patterns
  define stable(p: Bool) = always (p => always p)
  define kept(p: Bool) = old(p) => p
  define grows(n: Int) = n >= old(n)`;

/** `x` counts to 2 and starts again, while `y` stays at 1. Each node turns on and off, and has then been `seen`. */
function run(body: string, inNode = "", ...flags: string[]) {
  const session = createSession(200);
  session.files.set("patterns.spec", library);
  session.files.set(
    "m.spec",
    `use "patterns.spec"
    model M
    state x: 0..2 = 0
    state y: 0..1 = 0
    action count { x := (x + 1) mod 3; y := 1 }
    process Node as n[1..2] {
      durable lit: Bool = False
      durable seen: Bool = False
      action toggle { lit := not lit; seen := True }
      ${inNode}
    }
    fair weak count
    ${body}`,
  );
  return session.run(["m.spec", ...flags]);
}

describe("a condition that is passed to a define", () => {
  it.each([
    ["property P: forall p in Node: stable(p.$)", ""],
    ["property P: forall p in Node: Patterns.stable(p.$ and exists q in Node: q = p)", ""],
    ["define both(a: Bool, b: Bool) = stable(a and b) property P: forall p, q in Node: both(p.$, q.$)", ""],
    ["property P: forall (p, k) in { (q, 1) for q in Node }: stable(p.$ and k = 1)", ""],
    ["define ever(f: Bool) = always f property P: forall p in Node: ever(p.$ => ever(p.$))", ""],
    ["define both(a: Bool, b: Bool) = a and b property P: forall p in Node: both(stable(p.$), always x < 3)", ""],
    ["define lost(f: Bool) = canReach(not f) invariant P: forall p in Node: p.$ => not lost(p.$)", ""],
    ["property P: forall p in Node: p.stays", "define stays = stable($)"],
    ["step invariant P: forall p in Node: kept(p.$)", ""],
    [
      "step invariant P: forall p, q in Node: p.asks(q)",
      "define keeps(c: Bool) = seen or kept(c) define asks(o: Node) = o.keeps($)",
    ],
    [
      "define f(k: Int, c: Bool) = (old(c) => c) and k = 1 step invariant P: forall p in Node: f(1, f(2, p.$) or p.$)",
      "",
    ],
    ["define all(k: Int): Bool = k = 0 or (all(k - 1) and forall p in Node: kept(p.$)) step invariant P: all(2)", ""],
    ["", 'action dim { lit := False; assert kept($), "kept" }'],
    ["satisfies T for (p in Node) with { s = p.$ } theory T state s: Bool axiom A: stable(s)", ""],
    [
      "satisfies T for (p in Node) with { s = p.$ } theory T state s: Bool define k(c: Bool) = old(c) => s step axiom A: k(s)",
      "",
    ],
  ])("is read where it is used: %s %s", async (body, inNode) => {
    for (const engine of [[], ["--engine", "interpreter"]]) {
      const about = (field: string) => run(body.replaceAll("$", field), inNode.replaceAll("$", field), ...engine);
      const [broken, correct] = [await about("lit"), await about("seen")];
      expect([12, 13, 14], broken.text).toContain(broken.code);
      expect(correct.code, correct.text).toBe(0);
      expect(correct.text).not.toContain("frozen-name");
    }
  });

  it.each([
    "define can(f: Bool) = canReach(f) property P: can(always x = 1)",
    "define same(f: Bool) = f = True property P: same(always x = 1)",
    "define one(k: 0..1) = k = 1 property P: one(if always x = 1 then 1 else 0)",
    "property P: forall b in {always x = 1}: b",
  ])("cannot put a temporal formula where a value is needed: %s", async (body) => {
    expect((await run(body)).text).toContain("error[temporal]");
  });
});

describe("a frozen name", () => {
  it.each([
    ["property P: let w = x = 1 in w leadsto y = 0", "write `x = 1` in place of `w`"],
    ["property P: let w = x = 1 in y = 0 until w", "operand of `until`"],
    ["property P: let a = x in let b = a + 1 in always eventually b < 2", "write `x` in place of `a`"],
    ["property P: let w = x = 1 in stable(w)", "only through `w`"],
    ["property P: let pair = (x, y) in forall (a, b) in {pair}: always a <= b", "only through `pair`"],
    ["define low(k: Int) = always k < 2 property P: low(x)", "as a Bool argument"],
    ["define f(c: Bool) = let d = c in always d property P: f(x = 0)", "only through `d`"],
    ["invariant P: let home = y = 0 in home or not canReach(home)", "operand of `canReach`"],
    ["step invariant P: let t = x in t >= old(t)", "operand of `old`"],
    ["step invariant P: grows(x)", "pass `old(x)` to `grows`"],
    ["define twice(k: Int) = grows(2 * k) step invariant P: twice(x)", "pass `old(x)` to `twice`"],
    ["step invariant P: match Some(x) { Some(v): v >= old(v), None: True }", "a name from a pattern"],
    [
      "define r(k: Int, c: Bool): Bool = if k = 0 then old(c and y = 1) else r(k - 1, c) step invariant P: r(1, x = 1)",
      "recursion",
    ],
    ["define r(k: Int): Bool = if k = 0 then x = 1 else kept(r(k - 1)) step invariant P: r(1)", "recursion"],
    ["process Q as q[0..2] ordered { define low = always self < q2 } property P: Q[x].low", "only through `self`"],
    ["action a { x := 0; let t = x; require t = old(t) }", "only through `t`"],
    ["action a { x := 0; var t = 0; t := x; require grows(t) }", "only through `t`"],
    ["procedure p(c: Bool) { require old(c) } action a { x := 0; p(x = 0) }", "pass `old(x = 0)` to `p`"],
    ["theory T state s: 0..2 step axiom A: let t = s in t >= old(t)", "only through `t`"],
  ])("is an error if an operand reads nothing else: %s", async (body, message) => {
    const { code, text } = await run(body);
    expect(code, text).toBe(150);
    expect(text).toContain("error[frozen-name]");
    expect(text).toContain(message);
  });

  it.each([
    "property P: let w = x = 1 in always (w => eventually y = 0)",
    "property P: let t = x in always (t = 1 => x = 2)",
    "step invariant P: let t = x in t + y >= old(t + y)",
    "step invariant P: forall (a, _) in {(x, y)}: a >= old(a)",
    "define same(b: Bool) = always ((x = 0) = b) property P: same(x = 0)",
  ])("is an error if it may be a mistake: %s", async (body) => {
    expect(await run(body)).toMatchObject({ code: 150, text: expect.stringContaining("error[frozen-name]") });
  });

  it.each([
    ["property P: let first = x in always x >= first", 0],
    ["property P: always let first = x in always x >= first", 13],
    ["property P: always forall v in {y}: eventually x = v", 0],
    ["property P: let most = 2 in always (most > 1 leadsto x = most)", 0],
    ["property P: always let t = x in t < 2", 13],
    ["step invariant P: let before = old(y) in y >= old(before)", 0],
    ["step invariant P: x >= old(let t = x in t)", 12],
  ])("keeps its meaning without an error: %s", async (body, expected) => {
    const { code, text } = await run(body);
    expect(code, text).toBe(expected);
    expect(text).not.toContain("frozen-name");
  });
});
