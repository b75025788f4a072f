/** Tests the hints for TypeScript syntax. A fix must give the intended model, and the mistake must cause no other error. */
import { expect, it } from "vitest";
import { applyEdits } from "../../../../src/base/source/index.ts";
import { jobsOf } from "../../../../src/runs/jobs.ts";

function errorsOf(text: string) {
  const found = jobsOf("a.spec", {}, { kind: () => "file", read: () => Buffer.from(text), packageFolder: "." });
  return "diagnostics" in found ? found.diagnostics : [];
}

const model = (code: string) => `model Habits
type V = 0..3
message Ask { v: V } from Node to Node
process Node as n[1..2] {
  volatile x: 0..5000 = 0
  volatile c: Bool = False
  volatile q: Seq<V, 2> = []
  volatile s: Set<V> = {}
  volatile r: Option<{ f: V, items: Set<V> }> = None
  on Ask { }
  ${code}
}
`;
const inAction = (statements: string) => `action a(p in Node) { ${statements} }`;

it.each([
  ["action a(k: V) { x := k }", "action a(k in V) { x := k }"],
  ["action a(k:V, p: Node) when c { x := k }", "action a(k in V, p in Node) when c { x := k }"],
  ["action a(p in Node,\n k: 0..2) { x := k }", "action a(p in Node,\n k in 0..2) { x := k }"],
  ["urgent action a(k: Bool) { c := k }", "urgent action a(k in Bool) { c := k }"],
  [inAction("for k: V { x += k }"), inAction("for k in V { x += k }")],
  ["define f(k in V) = k", "define f(k: V) = k"],
  ["procedure f(k in V) { x := k }", "procedure f(k: V) { x := k }"],
  ["volatile o: V? = None", "volatile o: Option<V> = None"],
  ["volatile o: V?= None", "volatile o: Option<V> = None"],
  ["volatile o: 0..2? = None", "volatile o: Option<0..2> = None"],
  ["volatile o: Seq<V?, 2>? = None", "volatile o: Option<Seq<Option<V>, 2>> = None"],
  ["volatile o: { a: V?, b?: Set<V> }? = None", "volatile o: Option<{ a: Option<V>, b: Option<Set<V>> }> = None"],
  ["define f(k: V?): V? = k", "define f(k: Option<V>): Option<V> = k"],
  [inAction("x := c ? 1 : 2"), inAction("x := if c then 1 else 2")],
  [inAction("x := c?1:2"), inAction("x := if c then 1 else 2")],
  [inAction("x := 1 + (x = 1 and c ? 1 : 2)"), inAction("x := 1 + (if x = 1 and c then 1 else 2)")],
  [inAction("x := c ? 1 : x in s ? 2 : 3"), inAction("x := if c then 1 else if x in s then 2 else 3")],
  [inAction("x := c ? x > 1 ? 1 : 2 : 3"), inAction("x := if c then if x > 1 then 1 else 2 else 3")],
  [inAction("let y = len(q) = 1\n ? 1\n : 2"), inAction("let y = if len(q) = 1\n then 1\n else 2")],
  [inAction("s := c ? {1} : {}"), inAction("s := if c then {1} else {}")],
  [inAction("send Ask { v: c ? 1 : 2 } to p"), inAction("send Ask { v: if c then 1 else 2 } to p")],
  ["on Ask when c { x := max(1, msg.v > 1 ? 1 : 2) }", "on Ask when c { x := max(1, if msg.v > 1 then 1 else 2) }"],
  ["define f(k: V): V = k = 1 ? 2 : 3", "define f(k: V): V = if k = 1 then 2 else 3"],
  ["action a when c ? x = 1 : x = 2 { }", "action a when if c then x = 1 else x = 2 { }"],
  ["action a when q.length < 2 { }", "action a when len(q) < 2 { }"],
  ["define f = s.size + r.value.items.size", "define f = len(s) + len(r.value.items)"],
  [inAction("x := (s union {1}).size"), inAction("x := len(s union {1})")],
  [inAction("x := q[q.length] + Node.length"), inAction("x := q[len(q)] + len(Node)")],
  [inAction("x := 2_000"), inAction("x := 2000")],
  ["volatile y: 0..1_000_000 = 0", "volatile y: 0..1000000 = 0"],
])("fixes %s", (wrong, right) => {
  const errors = errorsOf(model(wrong));
  expect(errors.filter(({ hint, fix }) => !hint || !fix).map(({ message }) => message)).toEqual([]);
  const edits = errors.flatMap(({ fix }) => fix!.edits);
  expect(applyEdits(model(wrong), edits)).toBe(model(right));
  expect(errorsOf(model(right))).toEqual([]);
});

it.each([
  [inAction("pick k: V"), "k in T"],
  [inAction("x := r?.f"), "x != None and x.value.f"],
  ["action a when r?.f = 1 { }", "x != None and x.value.f"],
  ["define f = r ?? 0", "if x = None then d else x.value"],
  [inAction("pick k in c ? {1} : {2}"), "if c then a else b"],
  ["action a(k in c ? {1} : {2}) { }", "if c then a else b"],
  [inAction("x := s.size()"), "len("],
  [inAction("await x > 0"), "use a guard"],
  [inAction("await(c)"), "use a guard"],
  [inAction("await send Ask { v: 1 } to p"), "handler of its reply"],
  [inAction("let y = await send Ask { v: 1 } to p"), "handler of its reply"],
  [inAction("x := await fetch(p)"), "handler of its reply"],
  [inAction("x := 1 + (await r)"), "handler of its reply"],
  [inAction("if await c { }"), "handler of its reply"],
  ["on Ask when c { x := await q }", "handler of its reply"],
  ["task t { step s1 { await Ask } }", "handler of its reply"],
  ["async action a { }", "remove `async`"],
])("explains %s", (wrong, hint) => {
  const [first] = errorsOf(model(wrong));
  expect(first?.hint).toContain(hint);
  expect(first?.fix).toBeUndefined();
});

it("leaves the same words usable as names", () => {
  const code = "volatile await: { length: V } = { length: 0 }\n action async { await.length := await.length }";
  expect(errorsOf(model(code))).toEqual([]);
});
