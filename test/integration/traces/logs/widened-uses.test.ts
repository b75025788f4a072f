/**
 * Compares `conform` on a model with a widened type with the same model whose type a parameter sizes. A log
 * that the second rejects must not pass in the first.
 */
import { expect, it } from "vitest";
import { logOf, runWithGuess } from "../../../unit/traces/logs/command-run.ts";

interface Case {
  readonly variables?: string;
  readonly put?: string;
  readonly test: string;
}

const modelOf = (keys: string, { variables = "", put = "a[n] := 1", test }: Case) => `model M
param Most = 2
param IsOpen = True
type K = 1..${keys}
type T = Map<K, 0..3>
define zeros: T = { k: 0 for k in K }
define filled(v: 0..3) = { k: v for k in K }
define get(m: T, k: Int) = m[k]
process P as p {
  durable a: T = { k: 0 for k in K }
  durable b: T = zeros
  ${variables.replace("LIMIT", keys)}
  durable n: K = 1
  action next bound n < ${keys} { n += 1 }
  action put { ${put} }
  action test { ${test} }
}
type Position = 1..${keys}
type Gap = 1..${keys} - 1
type Slot = 0..Most`;

const log = logOf(
  "M",
  ["p"],
  [
    { node: "p", action: "next", set: { n: 2 } },
    { node: "p", action: "next", set: { n: 3 } },
    { node: "p", action: "put", set: {} },
    { node: "p", action: "test", set: {} },
  ],
  { variables: ["n"] },
);

const holds = (condition: string) => `assert ${condition}, "wrong"`;
const checkWith = (keys: string, one: Case) => runWithGuess(modelOf(keys, one), log);

it.each<[string, Case]>([
  ["a comparison with a comprehension", { put: "a[n] := 0", test: holds("a != { k: 0 for k in K }") }],
  ["a derived map", { test: `b := { k: a[k] for k in K }; ${holds("b[n] = 0")}` }],
  ["a map in a sequence", { put: "a[n] := 0", test: holds("a notin [b]") }],
  ["a copy", { variables: "durable c: T = { k: 1 for k in K }", put: "c := a", test: holds("c[n] = 1") }],
  ["an initial value from a define with arguments", { variables: "durable c: T = filled(1)", test: holds("c[n] = 0") }],
  [
    "two maps of one type in a record",
    {
      variables: "durable r: { lo: T, hi: T } = { lo: { k: 0 for k in K }, hi: { k: 1 for k in K } }",
      test: holds("r.lo[n] = 1"),
    },
  ],
  [
    "options that start as `Some`",
    { variables: "durable o: Map<K, Option<Bool>> = { k: Some(True) for k in K }", test: holds("o[n] = None") },
  ],
  [
    "options that an action rebuilds",
    {
      variables: "durable o: Map<K, Option<Bool>> = { k: None for k in K }",
      put: "o := { k: Some(True) for k in K }",
      test: holds("o[n] = None"),
    },
  ],
  [
    "options that start as `Some` through a condition",
    {
      variables:
        "durable o: Map<K, Option<Bool>> = if IsOpen then { k: Some(True) for k in K } else { k: None for k in K }",
      test: holds("o[n] = None"),
    },
  ],
  [
    "rows that start differently",
    {
      variables: "durable rows: Map<Bool, T> = { [False]: { k: 1 for k in K }, [True]: { k: 3 for k in K } }",
      test: holds("rows[False][n] = 3"),
    },
  ],
  ["a count over the type", { test: holds("count(k in K where a[k] = 1) = 0") }],
  ["a loop over the type", { put: "for k in K { a[k] := 1 }", test: holds("a[n] = 0") }],
  [
    "a range that ends at the capacity of a sequence",
    {
      variables: "durable log: Seq<Bool, LIMIT> = [True, True]",
      put: "append False to log",
      test: holds("forall i in Position: log[i]"),
    },
  ],
  [
    "a choice on which `enabled` depends",
    { variables: "action undo(k in K) when a[k] = 1 { a[k] := 0 }", test: holds("not enabled(undo)") },
  ],
  [
    "a set whose own type gets the values without a range check",
    {
      variables: "durable seen: Set<0..LIMIT> = {}",
      put: "insert n into seen",
      test: holds("forall i in Position: i notin seen"),
    },
  ],
  [
    "such a set, whose type a parameter sizes",
    {
      variables: "durable last: 0..Most = 0\n durable seen: Set<0..Most> = {}",
      put: "let id = n + 0; last := id; insert last into seen",
      test: holds("forall i in Slot: i notin seen"),
    },
  ],
  ["a range that is compared with a counter", { test: holds("count(i in Position where i <= n) <= 2") }],
  [
    "a range over the neighbours in a sequence",
    {
      variables: "durable log: Seq<Bool, LIMIT> = [True, True]",
      put: "append False to log",
      test: holds("forall i in Gap: i < len(log) => log[i] = log[i + 1]"),
    },
  ],
  [
    "a range that is compared with an option",
    {
      variables: "durable last: Option<0..LIMIT> = None",
      put: "last := Some(n)",
      test: holds("forall i in Position: last != Some(i)"),
    },
  ],
  ["an initial set of all values", { variables: "durable free: Set<K> = K", test: holds("n notin free") }],
  [
    "a reset to a value that ranges over the type",
    {
      variables: "durable used: 0..9 = count(k in K where a[k] = 1)",
      put: "a[n] := 1; used := count(k in K where a[k] = 1)",
      test: holds("used = 0"),
    },
  ],
])("does not let %s hide a violation", async (_, one) => {
  expect((await checkWith("Most", one)).code).toBe(14);
  const { code, doubts } = await checkWith("2", one);
  // These types are not stored, so only the wide reading enlarges them.
  const isGuess = /Position|Gap/.test(one.test);
  if (isGuess) expect(doubts).toMatchObject([{ rule: "widened-type", file: "m.spec" }]);
  expect(code).toBe(isGuess ? 3 : 14);
});

it.each<[string, Case]>([
  ["a map that is passed to a define", { test: holds("get(a, n) = 1") }],
  ["single keys", { test: holds("a[n] = 1 and b[n] = 0") }],
  [
    "a set that gets a remainder, a capped value or an entry of a map",
    {
      variables: "durable seen: Set<0..3> = {}",
      put: "insert n mod 2 into seen; insert min(n, 1) into seen; insert a[n] into seen",
      test: holds("exists i in 0..3: i in seen"),
    },
  ],
  ["a sum over another range that is compared with the counter", { test: holds("sum(1 for w in 0..3) >= n") }],
  [
    "a range over another field of a record",
    {
      variables: "durable lease: { owner: 0..3, token: 0..LIMIT } = { owner: 0, token: 0 }",
      put: "lease := { owner: 1, token: n }; lease := lease with { token: n }",
      test: holds("exists w in 0..3: lease.owner = w"),
    },
  ],
  ["a choice from the type", { put: "pick k in K { a[k] := 1 }", test: holds("b[n] = 0") }],
  ["an update of one key by `with`", { put: "a := a with { [n]: 2 }", test: holds("a[n] = 2") }],
  ["a reset to the initial value", { put: "b[n] := 2; b := zeros", test: holds("b[n] = 0") }],
  [
    "nested maps and records",
    {
      variables: "durable r: { rows: Map<K, T> } = { rows: { i: { j: 2 for j in K } for i in K } }",
      put: "r.rows[n][n] += 1",
      test: holds("r.rows[n][n] = 3 and r.rows[1][n] = 2"),
    },
  ],
  [
    "a whole map of options",
    {
      variables: "durable o: Map<K, Option<Bool>> = { k: None for k in K }",
      put: 'o[n] := Some(True); let copy = o; o[n] := None; assert copy != o, "same"',
      test: holds("o = { k: None for k in K }"),
    },
  ],
])("does not warn about %s", async (_, one) => {
  for (const keys of ["2", "Most"]) expect(await checkWith(keys, one)).toMatchObject({ code: 0 });
});

it("names the type and the line", async () => {
  const { text } = await checkWith("2", { test: holds("n notin Position") });
  expect(text).toMatch(/the run exceeds `1..2` \(line 4\).*wrong \(m.spec:16\) at line 5 of the log/);
});

it("warns about an invariant that ranges over the declared values of a message's field", async () => {
  const model = `model M
message Note { id: 1..2 } from P to P
network set
process P as p {
  durable n: 1..3 = 1
  action next bound n < 2 { n += 1 }
  action put { send Note { id: n } to self }
  action test { }
  on Note { }
}
invariant NoneSent: forall i in 1..2: not sent(Note { id: i })`;
  const { code, text } = await runWithGuess(model, log);
  expect(text).toContain("grow too, NoneSent is violated");
  expect(code).toBe(3);
});
