/** Tests where code may read a ghost: only in statements that cannot affect behaviour. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

const withCode = (code: string, more = ""): string => `model M
  message Note { v: 0..2 } from P to P
  network set
  object Register { state v: 0..1 = 0  op put() { v := 1 } }
  history ops: Register by P
  ghost g: 0..2 = 0
  ghost last: Option<0..2> = None
  ghost seen: Set<0..2> = {}
  define isNew(v: 0..2) = v notin seen
  procedure record(v: 0..2) { if v = 0 { return }; if v notin seen { insert v into seen } }
  process P as p[1..2] {
    durable x: 0..2 = 0
    volatile timer t: 0..2
    ghost timer age: 0..2
    ghost own: 0..2 = 0
    procedure set(v: 0..2) { x := v }
    procedure both() { record(x); set(0) }
    on Note { }
    action a(q in P) { ${code} }
    ${more}
  }`;
const rulesOf = (text: string) => diagnose(text).map(({ rule }) => rule);

it.each([
  'assert x >= g, "why"',
  'assert isNew(x) or q.own = q.x or linearizable(ops), "why"',
  "if x > g { g := x }",
  'if g = 0 { own := 1 } else if isNew(x) { insert x into seen } else { assert x > 0, "why" }',
  "if x = 0 { x := 1; if g = 0 { g := 1 } }",
  "if g = 0 { let next = own; var sum = 0; for v in seen { sum += v }; g := min(sum, next) }",
  "match last { None { last := Some(x) } Some(v) { g := v } }",
  'for v in seen where v > g { assert v <= x, "why" }',
  "if g > 0 { record(g) }",
  "record(g)",
  "if q.x > x { own := q.x }",
])("accepts `%s`", (code) => {
  expect(diagnose(withCode(code))).toEqual([]);
});

const effects = [
  "x := 1",
  "y := 1",
  "set(1)",
  "both()",
  "send Note { v: 0 } to q",
  "broadcast Note { v: 0 }",
  "start t",
  "stop t",
  "start age",
  "require x = 0",
  "pick v in 0..1 { g := v }",
  "pick v in 0..1",
  "return",
  "invoke ops.put()",
];
const places = [
  "if g = 0 { @ }",
  "if isNew(x) { g := 1 } else { @ }",
  "if x = 0 { g := 1 } else if g = 0 { @ }",
  "if g = 0 { if x = 0 { for u in 0..1 { @ } } }",
  "match last { None { } Some(u) { @ } }",
  "for w in seen { @ }",
  "for w in 0..2 where w < g { @ }",
  "if x = 0 { let z = g; own := z; @ }",
];

it.each(effects)("refuses `%s` under a ghost", (effect) => {
  const declared = (code: string) => withCode(`var y = 0; ${code}`);
  expect(rulesOf(declared(`if x = 0 { ${effect} }`))).toEqual([]);
  for (const place of places) expect(rulesOf(declared(place.replace("@", effect))), place).toEqual(["ghost-read"]);
});

it.each([
  ["x := g"],
  ["let y = g"],
  ["var y = 0; if x = 0 { y := g }; x := y"],
  ["set(g)"],
  ["require g = 0"],
  ["pick v in seen { g := v }"],
  ["send Note { v: g } to q"],
  ["start t at g"],
  ["if x = 0 { x := g }"],
  ["", "action b when isNew(x) { g := 0 }"],
  ["", "action b(v in seen) { g := v }"],
  ["", "action b bound g < 2 { g += 1 }"],
  ["", "task work { step one bound g < 2 { g += 1 } }"],
  ["", "task work { step one { if g = 0 { goto one } } }"],
  ["", "procedure late() { if g = 0 { return }; x := 1 } action b { if g = 0 { } late() }"],
])("refuses the read %#", (code, more = "") => {
  expect(rulesOf(withCode(code, more))).toEqual(["ghost-read"]);
});

it("refuses a field of another process unless the statement only observes", () => {
  expect(rulesOf(withCode("if q.x > x { own := 1; x := 1 }"))).toEqual(["private-field"]);
});

it("refuses a field of another process in the middle of a round", () => {
  const text = `model M message H from P to P network synchronous rounds 1
    process P as p[1..2] { durable x: 0..1 = 0  on round 0 { x := 1; assert forall q in P: q = self or q.x = 0, "peer" } }`;
  expect(diagnose(text)).toMatchObject([{ rule: "private-field" }]);
});

it("shows the statement that would depend on the ghost, and how to separate them", () => {
  expect(diagnose(withCode("if x > g { g := x; x := 0 }"))).toMatchObject([
    { hint: expect.stringContaining("an `if` of their own"), related: [{ message: "this would depend on the ghost" }] },
  ]);
  expect(diagnose(withCode("if x > g { g := x }; x := 0"))).toEqual([]);
});

it("a ghost can select the owner of an assigned field only if that is a ghost too", () => {
  const errorsOf = (field: string) =>
    diagnose(`model M ghost g: P in P process P as p[1..2] { ${field} x: Bool = False action a { g.x := True } }`);
  expect(errorsOf("shared")).toMatchObject([{ rule: "ghost-read" }]);
  expect(errorsOf("ghost")).toEqual([]);
});
