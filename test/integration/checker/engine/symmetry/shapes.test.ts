/**
 * Tests canonical representatives for states that contain members in every way that the types allow. Published orbit
 * counts serve as the oracle where they exist. Otherwise the orbits are counted by brute force.
 */
import { describe, expect, it } from "vitest";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { compareReduced, exploreReduced } from "../../../../unit/checker/engine/symmetry/comparison.ts";

async function orbitsOf(text: string): Promise<number> {
  const model = modelIn(text);
  const { sorts } = symmetryOf(model);
  const outcome = await exploreReduced(createMachine(model), sorts);
  const { statistics } = await exploreReduced(createMachine(model), sorts, { exact: true });
  expect(outcome.kind).toBe("holds");
  expect(statistics).toMatchObject({ states: outcome.statistics.states, transitions: outcome.statistics.transitions });
  return statistics.states;
}

describe("relations between members", () => {
  // Directed graphs up to isomorphism: Harary and Palmer, "Graphical Enumeration", 1973; A000273 of the OEIS.
  it.each([
    [2, 3],
    [3, 16],
    [4, 218],
    [5, 9608],
  ])("sets of pairs of %i members: %i directed graphs", async (size, count) => {
    const text = `model Digraphs type Node = symmetric n[1..${size}] state edges: Set<(Node, Node)> = {}
      action add(a in Node, b in Node) when a != b and (a, b) notin edges { insert (a, b) into edges } terminal when True`;
    expect(await orbitsOf(text)).toBe(count);
  });

  // All maps from a set to itself, up to renaming: A001372 of the OEIS.
  it.each([
    [2, 3],
    [3, 7],
    [4, 19],
    [5, 47],
  ])("maps of %i members to members: %i functional digraphs", async (size, count) => {
    const text = `model Functions process Node as n[1..${size}] { shared next: Node in Node } terminal when True`;
    expect(await orbitsOf(text)).toBe(count);
  });

  it("a state with many automorphisms is canonicalized quickly", async () => {
    const text = `model Pairs type Node = symmetric n[1..20] state partner: Map<Node, Option<Node>> = { n: None for n in Node }
      action pair(a in Node, b in Node) when a != b and partner[a] = None and partner[b] = None {
        partner[a] := Some(b)
        partner[b] := Some(a)
      } terminal when True`;
    expect(await orbitsOf(text)).toBe(11);
  });
});

describe("long FIFO channels", { tags: "slow" }, () => {
  it.each([
    [2, "capacity 13"],
    [2, "capacity 13 each"],
    [4, "capacity 13"],
    [4, "capacity 13 each"],
  ])("every order of two messages is a state of its own, with %i members and %s", async (size, capacity) => {
    const text = `model Words message Letter { value: 0..1 } network fifo ${capacity} overflow block state writer: Node in Node
      process Node as n[1..${size}] { action say(i in 0..1) when writer = self { send Letter { value: i } to self } on Letter { } }`;
    expect(await orbitsOf(text)).toBe(2 ** 14 - 1);
  });
});

// 120 permutations leave room for fewer than 2,000 records of envelopes. Each state is reached in two ways,
// so a stale record, such as that of the message that stays in flight, would count it twice.
it.each(["fifo capacity 3", "fifo capacity 5", "unordered capacity 5"])(
  "more different envelopes than there is room for, with `network %s`",
  { tags: "slow" },
  async (network) => {
    const text = `model Count message Number { value: 0..2999 } network ${network} state count: 0..2999 = 0 state begun: Bool = False
      state flag: Bool = False
      process Node as n[1..5] {
        action start(q in Node) when not begun and q != self { begun := True; send Number { value: 0 } to {self, q} }
        on Number from p when p = self { pick b in Bool; flag := b; count := (count + 1) mod 3000; reply Number { value: count } }
      } terminal when True`;
    expect(await orbitsOf(text)).toBe(1 + 2 * 3000);
  },
);

it("more different items of a set than there is room for", async () => {
  const text = `model Count type Node = symmetric n[1..5] state notes: Set<(Node, Node, 0..2999), 2> = {} state flag: Bool = False
    action start(p in Node, q in Node) when notes = {} and p != q { notes := {(p, p, 0), (p, q, 0)} }
    action next(m in notes, b in Bool) when m.0 = m.1 { flag := b; remove m from notes; insert (m.0, m.1, (m.2 + 1) mod 3000) into notes }`;
  expect(await orbitsOf(text)).toBe(1 + 2 * 3000);
});

const kinds = (members: string, body: string): string => `model Shapes ${members} ${body} terminal when True`;
const three = "type V = symmetric v[1..3]";
const nodes = (code: string): string => `process Node as n[1..3] { ${code} }`;

/** Models whose members differ in the way that the key describes. */
const shapes: Readonly<Record<string, string>> = {
  "sets of sets": kinds(
    three,
    "state seen: Set<Set<V>> = {} action see(a in V, b in V) when count(s for s in seen) < 2 { insert {a, b} into seen }",
  ),
  "sequences of members": kinds(
    three,
    "state queue: Seq<V, 3> = [] action join(a in V) when len(queue) < 3 { append a to queue }",
  ),
  "bags of members": kinds(
    three,
    "state bag: Bag<V, 3> = {} action put(a in V) when len(bag) < 3 { insert a into bag }",
  ),
  "records in options": kinds(
    three,
    "state last: Option<{who: V, by: Option<V>, how: 0..1}> = None action go(a in V, b in V) { last := Some({who: a, by: if a = b then None else Some(b), how: if a = b then 0 else 1}) }",
  ),
  "variants with members": kinds(
    `${three} type Cell = Empty | One(a: V) | Two(b: V, c: V)`,
    "state cell: Cell = Empty state other: Cell = Empty action one(a in V) { cell := One(a) } action two(a in V, b in V) { other := Two(a, b) }",
  ),
  "maps by pairs": kinds(
    three,
    "state score: Map<(V, V), 0..1> = { (x, y): 0 for x in V, y in V } action mark(a in V, b in V) when sum(1 for x in V, y in V where score[(x, y)] = 1) < 2 { score[(a, b)] := 1 }",
  ),
  "two symmetric types in one variable": kinds(
    `${three} type W = symmetric w[1..2]`,
    "state owner: Map<V, Option<W>> = { v: None for v in V } state first: Option<V> = None action own(a in V, b in W) { owner[a] := Some(b) } action lead(a in V) { first := Some(a) }",
  ),
  "wide sets": kinds(
    "type V = symmetric v[1..3]",
    "state found: Set<(V, 0..99), 2> = {} action find(a in V, i in {0, 99}) when count(f for f in found) < 2 { insert (a, i) into found }",
  ),
  "two sets of the same records": kinds(
    `${three} type Note = { by: V, about: Option<V> }`,
    "state a: Set<Note> = {} state b: Set<Note> = {} action say(v in V, w in V) when len(a) + len(b) < 2 { insert { by: v, about: Some(w) } into a } action move(m in a) { remove m from a  insert m into b }",
  ),
  "a large map of counts": kinds(
    three,
    "state copies: Map<(V, V), -1..2> = { (x, y): 0 for x in V, y in V } state n: 0..3 = 0 action add(a in V, b in V, i in -1..2) when n < 2 { n += 1  copies[(a, b)] := i }",
  ),
  "a large map of members": kinds(
    three,
    "state via: Map<(V, V), V> = { (x, y): x for x in V, y in V } state n: 0..3 = 0 action add(a in V, b in V, c in V) when n < 2 { n += 1  via[(a, b)] := c }",
  ),
  "long sequences and bags in a record of each process": kinds(
    "",
    `state n: 0..2 = 0 ${nodes("durable box: { queue: Seq<Node, 9>, bag: Bag<Node, 20> } = { queue: [], bag: {} } action add(q in Node, b in Bool) when n < 2 { n += 1  if b { append q to box.queue } else { insert q into box.bag } }")}`,
  ),
  "a wide set in an option": kinds(
    three,
    "state found: Option<Set<(V, V, 0..9999), 99>> = None action find(a in V, b in V, i in {0, 9999}) { found := Some({(a, b, i)}) }",
  ),
  "processes that point at each other": kinds(
    "",
    nodes(
      "shared next: Option<Node> = None shared old: Bool = False action point(q in Node) when next = None { next := Some(q) } action age when not old { old := True }",
    ),
  ),
  "messages in a bag": kinds(
    "message Ping { hop: 0..1 } message Tell { about: Node } network unordered capacity 2 overflow bound",
    nodes(
      "durable told: Bool = False action ping(q in Node) when q != self { send Ping { hop: 0 } to q } action tell(q in Node, r in Node) when q != self { send Tell { about: r } to q } on Ping { told := False } on Tell when msg.about = self { told := True }",
    ),
  ),
  "messages in queues": kinds(
    "message Number { value: 0..1 } network fifo capacity 3 overflow bound",
    nodes(
      "durable last: 0..1 = 0 action say(q in Node, i in 0..1) when q != self { send Number { value: i } to q } on Number { last := msg.value }",
    ),
  ),
  "equal codes in two networks": kinds(
    "message Ask message Tell network unordered capacity 2 overflow block carries Ask network unordered capacity 2 overflow block carries Tell",
    nodes("action ask(q in Node) { send Ask to q } action tell(q in Node) { send Tell to q } on Ask { } on Tell { }"),
  ),
  "messages in a set": kinds(
    "message Vote { candidate: Node } network set",
    nodes(
      "durable voted: Bool = False durable votes: Set<Node> = {} action vote(q in Node, c in Node) when not voted and q != self { voted := True send Vote { candidate: c } to q } on Vote from p when msg.candidate = self { insert p into votes }",
    ),
  ),
  "one message at a time": kinds(
    "message Tell { about: Node } network unordered capacity 1 overflow block",
    nodes(
      "durable told: Bool = False action tell(q in Node, r in Node) when q != self { send Tell { about: r } to q } on Tell { told := msg.about = self }",
    ),
  ),
  "messages in a bitset of more than 32 cells": kinds(
    "message Say { value: 0..199 } network set",
    nodes(
      "durable said: Bool = False action say(q in Node, i in {0, 31, 199}) when not said and q != self { said := True send Say { value: i } to q }",
    ),
  ),
  "rows that are too wide to sort": kinds(
    `${three} message Say { what: V, value: 0..299 } network set`,
    "process Sender as s[1..1] { durable said: 0..3 = 0 action say(a in V, i in {0, 32, 299}) when said < 3 { said += 1 send Say { what: a, value: i } to self } }",
  ),
  "more than eight sorted messages": kinds(
    "message Say { value: 0..9999 } network set",
    nodes(
      "durable said: 0..3 = 0 action say when said < 3 { said += 1 for q in Node { send Say { value: said } to q } }",
    ),
  ),
  "maps with unused rows": kinds(
    `${three} type Few = Set<Bool, 1> type Lone = Set<V, 1>`,
    "state a: Map<Few, V> in { { k: v for k in Few } for v in V } state b: Map<Lone, V> in { { k: v for k in Lone } for v in V } action first(v in V) { a[{}] := v } action second(v in V) { b[{v}] := v }",
  ),
  "one type as values and another as a set, in one record": kinds(
    `${three} type W = symmetric w[1..4]`,
    "state lock: { owner: V, heir: V, items: Set<W> } in { { owner: a, heir: b, items: {} } for a in V, b in V } action add(w in W) { insert w into lock.items }",
  ),
  "one type as values and another as a set, in one message": kinds(
    `${three} type W = symmetric w[1..4] message Lock { owner: V, heir: V, items: Set<W> } network unordered capacity 1 each overflow block`,
    "process P as p { action say(a in V, b in V, s in subsets(W)) { send Lock { owner: a, heir: b, items: s } to self } on Lock { } }",
  ),
  "one type in tables and another in relations": kinds(
    `${three} type W = symmetric w[1..3]`,
    "state seen: Set<W> = {} state rank: Map<W, 0..1> = { w: 0 for w in W } state likes: Map<V, Option<V>> = { v: None for v in V } action see(w in W) { insert w into seen } action rise(w in W) when rank[w] < 1 { rank[w] += 1 } action like(a in V, b in V) { likes[a] := Some(b) }",
  ),
};

describe("members in values and messages", () => {
  it.each(Object.entries(shapes))("%s", async (_name, text) => {
    const { differences, orbits, states } = await compareReduced(modelIn(text), 6000);
    expect(differences).toEqual([]);
    expect(orbits).toBeLessThan(states);
  });
});
