/** Tests the effect or the diagnostic of clauses that are easy to accept and then ignore. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

function run(text: string, ...args: readonly string[]) {
  const session = createSession(300);
  session.files.set("m.spec", `${text}\nterminal when True`);
  return session.run([...args, "m.spec", "--model", "M"]);
}

/** Expects the exit code and the output with both engines. */
async function check(text: string, code: number, output = "", ...args: readonly string[]): Promise<void> {
  for (const engine of ["compiled", "interpreter"]) {
    const result = await run(text, "--engine", engine, ...args);
    expect(result.text).toContain(output);
    expect(result.code, result.text).toBe(code);
  }
}

describe("a timer's initial value", () => {
  const model = (initial: string): string => `model M param K = 2
    process P as p { durable timer t: 0..K ${initial} } invariant Fresh: not expired(p.t)`;

  it.each([
    ["", 0, "1 state"],
    ["= None", 0, "1 state"],
    ["= K", 12, "2 steps"],
    ["= Some(1)", 12, "1 step"],
    ["in 1..K", 12, "1 step"],
    ["in {None, Some(2)}", 12, "2 steps"],
    ["= 0", 150, "expired, not stopped"],
    ["= 3", 75, ""],
    ["in 2..3", 75, ""],
    ["= True", 150, "wrong type"],
    ["= unknown", 150, "not declared"],
  ])("`%s` exits with %i", (initial, code, output) => check(model(initial), code, output));

  it.each([
    ["= None", 0],
    ["= K", 12],
    ["in 1..K", 12],
  ])("`%s` exits with %i in a proof", async (initial, code) => {
    expect(await run(model(initial), "prove")).toMatchObject({ code });
  });

  it.each(["= 2", "in {2}"])(
    "`%s` applies again after a restart, but not while the process is down",
    async (initial) => {
      const text = `model M process P as p { volatile timer t: 0..2 ${initial} }`;
      const restarts = "restart p expect p.t = Some(2)";
      await check(`${text} fault crash invariant I: up(p) = (p.t != None) run r { tick crash p ${restarts} }`, 0);
      await check(`${text} fault restart run r { tick ${restarts} }`, 0);
    },
  );

  it("needs a process", () => check("model M state timer t: 0..2", 150, "must be declared in a process"));
});

describe("a theory", () => {
  const counter = "model M state x: 0..3 = 1 action up when x < 3 { x += 1 } fair weak up";
  const model = (theory: string, clause = "with { v = x }"): string =>
    `theory Base state w: 0..9 define low = w < 3 axiom Low: low
     theory T state v: 0..3 ${theory} step axiom Grows: v >= old(v) ${counter} satisfies T ${clause}`;

  it.each(["= 0", "in {0}", "initially v = 0", "fault restart", "check c { } expect holds", "constraint v < 2"])(
    "warns of `%s`",
    (text) => check(model(text), 15, "no effect in a theory"),
  );

  it.each([
    ["with { w = v }", "with { v = x }", 12, "Low"],
    ["with { w = v - 1 }", "with { v = x }", 0, ""],
    ["for (i in 0..1) with { w = v + i }", "for (j in 0..1) with { v = min(x, j) }", 0, ""],
    ["for (i in 0..1) with { w = v + i }", "for (j in 0..2) with { v = min(x, j) }", 12, "Low"],
    ["with { w = v }", "only { Grows } with { v = x }", 0, ""],
    ["with { w = v }", "only { Low } with { v = x }", 12, "Low"],
    ["with { w = v }", 'with { v = x } except Low because "too strict"', 0, "too strict"],
    ['with { w = v } except Low because "too strict"', "with { v = x }", 0, "too strict"],
    ["with { w = v }", 'with { v = x } satisfies Base with { w = x } except Low because "known"', 0, "known"],
    ["with { w = v }", "for (j in 1..0) with { v = x }", 15, "this set is empty"],
    ["with { w = v }", "with { v = x } invariant Low: x < 4", 150, "already has a property"],
  ])("passes on `satisfies Base %s` to `satisfies T %s`", (inner, outer, code, output) =>
    check(model(`satisfies Base ${inner}`, outer), code, output),
  );

  it("passes on abstract types, parameters and temporal axioms", async () => {
    const text = `theory Base type E param Goal = 3 state s: Set<E> axiom Fills: eventually count(s) = Goal
      theory T type F state u: Set<F> satisfies Base with { E = F, s = u } ${counter} satisfies T with { F = 1..3, u = 1..x }`;
    await check(text, 0);
    await check(text, 13, "Fills", "--set", "Goal=0");
  });

  it("cannot satisfy itself", () => check(model("satisfies T with { v = v }"), 15, "satisfy itself"));

  it("can use a structured parameter in an axiom", () => check(model("param S = {1, 2} axiom In: v in S"), 12));

  it("cannot read its own processes in an axiom", () =>
    check(model("process P as p { durable y: 0..3 = 0 } axiom A: p.y > 0"), 150));

  it.each([
    ["axiom A: v < 3 or v = 3", 150, "which is not about steps"],
    ["axiom A: eventually v = 3", 150, "which is not about steps"],
    ["step axiom A: v > 1", 12, ""],
  ])("reads a mapped `old` in `%s`", (axiom, code, output) =>
    check(model(axiom, "only { A } with { v = old(x) }"), code, output),
  );
});

describe("a scenario", () => {
  const model = `model M param N = 2 state x: 0..9 = 0 fault crash
    process P as p[1..N] { } procedure draw() { pick b in 1..2; x := b }
    action go { pick a in 1..2; draw() } action many { for i in 1..2 { draw() } } action reset { x := 0 }`;

  it.each([
    ["expect disabled go with { a: 3 }", 0, ""],
    ["expect disabled go with { a: 2 }", 1, "is enabled"],
    ["expect disabled go with { b: 1, a: 2 }", 1, "is enabled"],
    ["expect disabled go with { c: 2 }", 150, "no pick `c`"],
    ["expect disabled go with { a.b: 2 }", 150, "no pick `a.b`"],
    ["expect disabled go with { a: True }", 150, "wrong type"],
    ["expect disabled go with { a: 1, a: 2 }", 150, "again"],
    ["expect disabled crash 1", 150, "a process"],
    ["many with { b: 2, b: 1 } expect x = 1", 0, ""],
    ["go expect x > old(x)", 0, ""],
    ["go expect x = old(x)", 1, "does not hold"],
    ["go reset expect old(x) = 1", 1, "does not hold"],
    ["go reset expect old(x) = 2", 1, "does not hold"],
  ])("`%s` exits with %i", (steps, code, output) => check(`${model} run r { ${steps} }`, code, output));

  it("gets a warning only if the default check leaves it out", async () => {
    const text = `${model} run r { crash p2 } check small { N = 1 } expect holds`;
    await check(text, 15, "`r` never runs");
    expect((await run(text, "--scenario", "r")).text).toContain("`r` never runs");
    await check(`${text} check default { } expect holds`, 0, "", "--all");
  });
});

describe("a variant", () => {
  const base = `theory Limits define Limit = 2 param Top = 2 type Level = 0..5
    model Base state x: Level = 0 process P as p { action up when x < Top { x += 1 } } invariant Small: max(x, 1) <= Limit
    model M from Base`;

  it.each([
    "define Limit = 5",
    "param Top = 1",
    "type Level = 0..9",
    "define max(a: Int, b: Int) = a",
    "process P { durable Top: 0..1 = 1 }",
  ])("refuses `%s`, which changes inherited text", (text) => check(`${base} ${text}`, 150, "changes what M inherits"));

  it.each([
    "define Limit = 2",
    "param Top = 2",
    "param Top = Limits.Top",
    "define max = 1",
    "process P { define Limit = 5 }",
    "define Limit = 3 replace invariant Small: x <= Limit",
  ])("accepts `%s`", (text) => check(`${base} ${text}`, 0));
});

describe("a structured parameter of an abstract model", () => {
  const model = (value: string, mapping = ""): string => `model A param S = {1, 2, 3} state v: 0..3 = 0
    action go(n in 0..3) when n in S { v := n }
    model M define upTo(k: 0..3) = { n for n in 1..3 where n <= k } param S = ${value} state v: 0..3 = 0
    action go { v := 2 } refines A with { v = v ${mapping} }`;

  it.each([
    ["{1}", "", 12, ""],
    ["{2}", "", 0, ""],
    ["{}", "", 12, ""],
    ["upTo(1)", "", 12, ""],
    ["upTo(2)", "", 0, ""],
    ["{1}", ", S = S union {2}", 0, ""],
    ["{2}", ", S = {1}", 12, ""],
    ["{True}", "", 150, "the abstract model A has `S`"],
    ["{2}", ", S = {True}", 150, "wrong type"],
    ["{2}", ", S = {v}", 150, "cannot depend on the state"],
    ["{2}", ", v = 0", 150, "mapped twice"],
  ])("is %s%s", (value, mapping, code, output) => check(model(value, mapping), code, output));

  it("follows a setting", () => check(model("{1, 2, 3}"), 12, "", "--set", "S={1}"));

  it.each([
    ["{1}", 12],
    ["upTo(2)", 0],
  ])("is %s in a proof", async (value, code) => {
    expect(await run(model(value), "prove")).toMatchObject({ code });
  });
});

describe("text without an effect", () => {
  const model = `theory Limits param Top = 3 model M param N = 1 param Half = 1 param Spare = 1 define whole = 2 * Half
    define idle = Spare state x: 0..Top = 0 action up when x < N { x += 1 } invariant I: x <= whole`;

  it.each([
    ["check default { N = 3, N = 1 } expect holds", "`N` is set twice"],
    ["check default { Limits.Top = 1, Top = 3 } expect holds", "`Top` is set twice"],
    ["proof default { N = 3, N = 1 }", "`N` is set twice"],
    ["process P as p { } fault crash { total: 2, total: 1 }", "`total` is set twice"],
    ["check default { Spare = 2 } expect holds", "M does not use it"],
    [
      "invariant J: x = 0 check default { } checks I expect holds check c { } checks I expect violates J",
      "leaves it out",
    ],
    [
      "invariant J: x = 0 check default { } checks I expect holds check c { } checks I, J expect violates J",
      "does not check `I`",
    ],
    [
      "message A from P to P network set process P as p { on A { } } run r { expect disabled forge A }",
      "could forge A",
    ],
    ["define r = { a: 0 } with { a: 1, a: 2 }", "a later one replaces it"],
    ["define q = [0] with { [1]: 1, [1]: 2 }", "a later one replaces it"],
    ["type V = symmetric v[1..2] ordered", "`symmetric` has no effect"],
  ])("`%s` gets a warning", (text, warning) => check(`${model} ${text}`, 15, warning));

  it.each([
    ["define kinds = count(n mod 2 for n in 0..x)", "ignores this value"],
    ["process P as p { task t { step a { goto a; x := 3 } } }", "never runs"],
  ])("`%s` is an error, since it seems to mean something else", (text, error) => check(`${model} ${text}`, 150, error));

  it("includes a family over an unused parameter", () =>
    check(`${model} check f for Spare in 1..2 { } expect holds`, 15, "m.spec:2:", "--all"));

  it("includes `--set` of an unused parameter", () => check(model, 151, "does not use it", "--set", "Spare=2"));

  it.each(["Spare = 2, N = Spare", "Half = 1", "Top = 4"])("does not include `%s`", (settings) =>
    check(`${model} check default { ${settings} } expect holds`, 0),
  );
});
