/** Tests that a map has exactly the keys of its type, in the interpreter and in the compiled engine. */

import { describe, expect, test } from "vitest";
import { runLine } from "../../apps/cli/option-effects.ts";
import { agreedVerdict } from "./verdicts.ts";

const wrongKeys = /has no value for|outside its key type|'s key/;

const maps = (first: string, second: string): string => `type K = ${first}
  type L = ${second}
  type A = Map<K, 1..2>
  type B = Map<L, 1..2>
  state a: A = { k: 1 for k in K }
  state b: B = { k: 1 for k in L }
  state late: Bool = False
  action wait { late := True }`;

const invariants = (formulas: readonly string[]): string =>
  formulas.map((formula, at) => `invariant I${at}: ${formula}`).join("\n");

const storing = [
  "action go { a := b }",
  "action go { a := { k: 1 for k in L } }",
  "state c: A in B",
  "state c: Option<A> = None\naction go { c := Some(b) }",
  "state c: { m: (Bool, A) } = { m: (True, a) }\naction go { c := { m: (True, b) } }",
  "state c: Set<A, 1> = {}\naction go { insert b into c }",
  "state c: Seq<A, 1> = []\naction go when c = [] { append b to c }",
  "state c: Bag<A, 1> = {}\naction go { c := {b} }",
  "state c: Map<Bool, A> = { k: a for k in Bool }\naction go { c[True] := b }",
  "type C = Empty | Full(m: A)\ninvariant I: late => Full(b) != Empty",
  "define size(m: A) = len(m)\ninvariant I: late => size(b) > 0",
  "define other: A = b\ninvariant I: late => len(other) > 0",
  "action go { let c: A = b; late := len(c) > 0 }",
  "action go { var c = a; c := b; late := len(c) > 0 }",
  "action go { var c = None; c := Some(a); c := Some(b); late := c != None }",
  "action go { var c = {}; insert a into c; insert b into c; late := len(c) > 0 }",
  "action go { a := if late then b else a }",
  "invariant I: late => len({a, b}) > 0",
  "invariant I: late => len([Some(a), Some(b)]) > 0",
  "invariant I: late => len({a} union {b}) > 0",
  "invariant I: late => len([a] + [b]) > 0",
  "invariant I: late => len({ [False]: a, [True]: b }) > 0",
  "invariant I: late => len([None, None] with { [1]: Some(a), [2]: Some(b) }) > 0",
  "invariant I: let c = (if late then a else b) in len({c}) > 0",
  "define c: A = if late then b else a\ninvariant I: c[1] = 1",
  "action go { let c = if late then b else a; a := c }",
  `message Note { m: A } from P to P
   process P as p { durable done: Bool = False\naction go when not done { done := True; send Note { m: b } to self }\non Note { } }`,
];

test.each(storing)("only the same keys fit: %s", async (use) => {
  for (const keys of ["1..1", "1..3", "0..1"])
    expect(await agreedVerdict(`${maps("1..2", keys)}\n${use}`)).toMatch(wrongKeys);
  expect(await agreedVerdict(`${maps("1..2", "1..2")}\n${use}`)).toBe("holds");
});

test.each([
  "state c: A = { k: 1 for k in L }\ninvariant I: c = a",
  "state c: A = if late then a else { k: 1 for k in L }\ninvariant I: c = a",
  "state c: A = b\ninvariant I: c = a",
  "param P: A = { k: 1 for k in L }\ninvariant I: late => P = a",
  "state c: { m: Map<K, A> } = { m: { j: { k: 1 for k in L } for j in L } }\ninvariant I: c.m[2] = a and len(c.m) = 2",
])("an initial value may have extra keys, but lack none: %s", async (use) => {
  expect(await agreedVerdict(`${maps("1..2", "0..3")}\n${use}`)).toBe("holds");
  for (const keys of ["1..1", "0..1"]) expect(await agreedVerdict(`${maps("1..2", keys)}\n${use}`)).toMatch(wrongKeys);
});

test.each([
  "invariant I: let c = (if late then a else b) in c[KEY] = 1 and len(c) = (if late then 2 else 3)",
  'action go { let c = if late then a else b; let d = c; let key = KEY; late := not late; assert d[key] = 1, "one" }',
  'action go { let c = if late then a else if a[1] = 2 then a else b; assert c[KEY] = 1, "one"; if not late { b := c } }',
  "invariant I: let c = (match (if late then Some(a) else None) { Some(m): m, None: b }) in c[KEY] = 1",
  "define c = if late then a else b\ninvariant I: c[KEY] = 1",
  "define c(small: Bool) = if small then a else b\ninvariant I: let d = c(late) in d[KEY] = 1",
])("a named choice has the keys of the chosen map: %s", async (use) => {
  const reading = (key: string) => agreedVerdict(`${maps("1..2", "1..3")}\n${use.replace("KEY", key)}`);
  expect(await reading("(if late then 2 else 3)")).toBe("holds");
  expect(await reading("(if late then 3 else 2)")).toMatch(/key|index/);
});

const unequal = `state noA: Option<A> = None
  state noB: Option<B> = None
  state bagA: Bag<Option<A>, 2> = {None, Some(a)}
  state bagB: Bag<Option<B>, 2> = {None, Some(b)}
  ${invariants([
    "a != b and Some(a) != Some(b) and [a] != [b] and {a} != {b} and noA = noB",
    "a in A and not (a in B) and not (a in [b]) and a in {b, a}",
    "not ((a, 1) in { (m, i) for m in B, i in 1..40 })",
    "{noA, Some(a)} intersect {noB, Some(b)} = {noA} and {a} minus {b} = {a}",
    "not ({a} ⊆ {b}) and {noA} ⊆ {noB}",
    "len(bagA intersect bagB) = 1 and len(bagA minus bagB) = 1 and not (bagA ⊆ bagB) and bagA[Some(b)] = 0",
    "((if late then a else b) = a) = late",
    "len(if late then a else b) = (if late then len(K) else len(L))",
  ])}
  action copy { noA := noB; remove Some(b) from bagA }`;

describe.each([
  ["1..2", "1..3"],
  ["1..2", "0..1"],
  ["1..1", "2..2"],
  ["(Bool, 1..1)", "(Bool, 1..2)"],
  ["Option<1..1>", "Option<1..2>"],
  ["Set<Bool, 1>", "Set<Bool>"],
  ["Seq<1..1, 1>", "Seq<1..1, 2>"],
])("maps over %j and %j", (first, second) => {
  test.each([false, true])("are unequal, and do not replace each other (swapped: %s)", async (isSwapped) => {
    const both = isSwapped ? maps(second, first) : maps(first, second);
    expect(await agreedVerdict(`${both}\n${unequal}`)).toBe("holds");
    expect(await agreedVerdict(`${both}\ninvariant Same: late => a = b`)).toBe("violated");
    expect(await agreedVerdict(`${both}\naction go { a := b }`)).toMatch(wrongKeys);
  });
});

test.each([
  "invariant I: (if late then a else b)[1] = 1 and (if late then a else b)[if late then 2 else 3] = 1",
  "invariant I: (if late then (if a[1] = 2 then a else b) else a)[1] = 1",
  "param Small = False\ndefine table = if Small then a else b\ninvariant I: table[3] = 1",
  "action go when late { b := if not late then a else b }",
  `type C = Two(m: A) | Three(m: B) | Other
   state c: C = Two(a)
   action go { c := Three(b); b := c.m }
   invariant I: if c is Two then c.m = a else c.m[3] = 1`,
  "state s: Set<K> = K\ninvariant I: { k: k for k in s }[2] = 2",
  "action go { a := { k: 2 for k in 0..9 where k in K } }",
])("maps with different keys may be alternatives: %s", async (use) => {
  expect(await agreedVerdict(`${maps("1..2", "1..3")}\n${use}`)).toBe("holds");
});

test.each([
  ["Set<Bool>", "Set<Bool, 2>", 4],
  ["Set<1..3, 1>", "Set<1..3, 1>", 4],
  ["Bag<Bool, 2>", "Bag<Bool, 2>", 6],
])("a map over %s is one over %s, with %i keys", async (first, second, count) => {
  const model = `${maps(first, second)}
    state wide: Map<K, 0..5> = { k: 1 for k in K }
    action copy { a := b }
    action narrow { a := wide }
    action build { b := { k: 2 for k in L } }
    ${invariants([
      `len(a) = ${count} and count(m in A where True) = ${2 ** count}`,
      "wide = { k: 1 for k in K } and wide in A",
      "(a = wide) = (forall k in K: a[k] = 1)",
    ])}`;
  expect(await agreedVerdict(model)).toBe("holds");
});

test.each([
  ["define first(m: Map<Int, 1..2>) = m[1]\ninvariant I: late => first(a) = 1", wrongKeys],
  ["define zeros(n: Int) = { i: 0 for i in 1..n }\ninvariant I: late => zeros(2)[1] = 0", wrongKeys],
])("no map has every integer as a key: %s", async (use, error) => {
  expect(await agreedVerdict(`${maps("1..2", "1..2")}\n${use}`)).toMatch(error);
});

test("a large map lacks a key", async () => {
  expect(await agreedVerdict(`${maps("1..100", "1..99")}\naction go { a := b }`)).toContain("no value for the key 100");
});

test("the keys of a comprehension must have the expected kind of type", async () => {
  await expect(agreedVerdict("state m: Map<0..1, Bool> = { k: k for k in Bool }")).rejects.toThrow("type-mismatch");
});

test.each([
  ["differs := inbox(Ping) != inbox(Pong)", /^violated$/],
  ["differs := len({inbox(Ping), inbox(Pong)}) = 1", wrongKeys],
  ["var all = inbox(Pong); all := inbox(Ping); differs := all[self] != None", wrongKeys],
])("maps over different unions of processes: %s", async (body, verdict) => {
  const model = `message Ping { on_: Bool } from P to P
    message Pong { on_: Bool } from P | Q to P
    network synchronous rounds 1
    process P as p { durable differs: Bool = False\non round 0 { ${body} } }
    process Q as q { }
    invariant Same: not p.differs`;
  expect(await agreedVerdict(model)).toMatch(verdict);
});

test.each([
  ["c != b", 150],
  ["c = a", 0],
])("after an initial value has lost a key, a check of `%s` exits with %i", async (formula, exit) => {
  const text = `model M\n${maps("1..2", "0..2")}\nstate c: A = b\ninvariant I: ${formula}`;
  expect(await runLine("m.spec", { "m.spec": text })).toMatchObject({ exit });
});
