/**
 * False statements that hold at the default size, and that a proof could accept by taking something for granted: that
 * iterations are independent, that a loop invariant holds, or that a ghost never fails.
 */
import { expect, it } from "vitest";
import { closeSolverAfterAll, induceAlone, proofJob, proveModel } from "./support.ts";

closeSolverAfterAll();

const prove = (model: string, options = {}) => proveModel(`model M\n${model}`, { effort: 0.1, ...options });

it("sees that a definition reads the messages of earlier iterations", async () => {
  const found = await prove(`param N = 2
message Note { i: 1..N } from P to P
network set
process P as p {
  durable done: Bool = False
  define hasSent = sent(Note)
  action go when ¬done { done := True; for i in 1..N { if i < 5 ∨ ¬hasSent { send Note { i } to self } } }
  on Note { }
}
lemma Silent: ¬p.done → ¬sent(Note)
invariant All: p.done → ∀ i ∈ 1..N: sent(Note { i })`);
  expect([found.statuses.All, found.exit]).toEqual(["violated", 12]);
});

it("does not take two bound names for the same value", async () => {
  const found = await prove(`param N = 2
state x: 0..99 = 0
action go when N ≥ 5 { x := count(a in 1..3, b in 1..3, c in (if a = b then 1..1 else 1..3)) }
invariant Small: x ≤ 9`);
  expect([found.statuses.Small, found.exit]).toEqual(["violated", 12]);
});

it("proves a loop invariant that makes an obligation trivial", async () => {
  const model = `param N = 2
state x: 0..1 = 0
action go { for i in 1..N { if i > 4 { x := 1 } } }
loop invariant Same in go for i: x = old(x)
invariant Zero: x = 0`;
  const found = await prove(model, { only: ["Zero"] });
  expect([found.statuses, found.exit]).toEqual([{ Zero: "depends", Same: "violated" }, 12]);
});

it("does not let a false loop invariant disable an action", async () => {
  const model = `param N = 2
state x: 0..1 = 0
state y: 0..1 = 0
action a { for i in 1..2 { y := 0 } }
loop invariant Few in a for i: N < 5
action b when enabled(a) ∧ N ≥ 5 { x := 1 }
invariant Zero: x = 0`;
  const found = await prove(model, { only: ["Zero"] });
  expect(found.statuses.Zero).not.toBe("proved");
});

it.each([
  ["an ambiguous choice", "leader := Some(choose p in Node where True)", 75],
  ["a loop whose order matters", "for p in Node { leader := Some(p) }", 3],
])("does not overlook %s because the default has one member", async (_, body, exit) => {
  const found = await prove(`param N = 1
process Node as n[1..N] { durable x: Bool = False }
state leader: Option<Node> = None
action elect { ${body} }
invariant Typed: leader = None ∨ leader.value ∈ Node`);
  expect([found.statuses.noModelError === "proved", found.exit]).toEqual([false, exit]);
});

it("does not overlook the order of a loop because the default set has one item", async () => {
  const found = await prove(`param K = 1
type T = symmetric { a, b }
state s: Set<T, K> = {}
state last: Option<T> = None
action add(t in T) when len(s) < K { insert t into s }
action scan { for p in s { last := Some(p) } }
invariant Sized: len(s) ≥ 0`);
  expect([found.statuses.noModelError, found.exit]).toEqual(["unsupported", 3]);
});

it.each([
  [
    "a blocked and a cut iteration",
    `message Note from S to P
network unordered capacity 1 overflow bound
process S as s { action a { for p in P { require p.ready; send Note to p } } }
process P as p[1..N] { shared ready: Bool in {True, False} on Note { } }`,
  ],
  [
    "summands that are negative at another size",
    `define Low = if N > 8 then -1 else 0
process P as p[1..2] { shared ready: Bool = False }
state d: Map<1..2, Low..1> = { [1]: 1, [2]: Low }
state x: 0..4 = 0
action a { x := 0; for p in P, i in 1..2 { x += d[i] } }`,
  ],
])("does not overlook the order of %s", async (_, model) => {
  const found = await prove(`param N = 1\n${model}\ninvariant Trivial: True`);
  expect([found.statuses.noModelError, found.exit]).toEqual(["unsupported", 3]);
});

it("still claims no model error if a property has the name of that claim", async () => {
  const found = await prove(`param N = 2
state x: 0..4 = 0
action go when x < N { x += 1 }
invariant noModelError: x ≥ 0`);
  expect([found.statuses["no model error"], found.exit]).toEqual(["violated", 75]);
});

it.each([
  ["a ghost that overflows", "ghost steps: 0..4 = 0\nafter up { steps += 1 }\nlemma Same: steps = x"],
  ["a ghost without an initial value", "ghost limit: 0..4 = N\nlemma Same: limit = N"],
  ["a lemma without a value", "lemma Defined: N ≥ 5 → [1][N] = [1][N]"],
])("does not let %s hide the runs of the base", async (_, addition) => {
  const found = await prove(`param N = 2
state x: 0..N = 0
action up when x < N { x += 1 }
invariant Small: x ≤ 4
model Proof from M
assume N ≥ 1
${addition}
proof default { } proves Small`);
  const lemmas = found.result.induction!.claims.filter(({ kind }) => kind === "lemma");
  expect([found.statuses.Small, ...lemmas.map(({ status }) => status)]).not.toContain("proved");
  expect([12, 75]).toContain(found.exit);
});

it("names the conditions that are not written as assumptions", async () => {
  const found = await proveModel(`theory Terms
param Max = 2
type Term = 0..Max
model M
param Max = 2
param Ids = 1..Max
state t: Term in Term
initially t < 4
invariant Small: t ≤ Max`);
  expect([found.scope.assumptions, found.scope.computed]).toEqual([
    ["Max ≥ 0", "an initial state exists"],
    ["Ids = 1..Max", "Terms.Max = Max"],
  ]);
});

it("knows that two collections with the same items are the same message field", { tags: "slow" }, async () => {
  const found = await prove(
    `param N = 2
message Token { visited: Set<Node> } from Node to Node
network unordered capacity 1
process Node as n[1..N] {
  action start(next in Node) when ¬started { started := True; send Token { visited: {self} } to next }
  on Token { pick next in Node; send Token { visited: msg.visited ∪ {self} } to next }
}
state started: Bool = False
lemma Idle: ¬started → ¬inFlight(Token)
invariant OneToken: copies(Token) ≤ 1`,
    { effort: 1 },
  );
  expect([found.statuses.OneToken, found.exit], found.text).toEqual(["proved", 0]);
});

it.each([
  ["the keys of the map that it is compared with", "x := { i: 0 for i in 1..N } = { i: 0 for i in 1..3 }"],
  ["a range that may be empty", "x := len({ i: 0 for i in 2..N }) > 0"],
  ["a range with a computed end", "x := len({ i: 0 for i in 1..(if N > 8 then 2 else 3) }) > 0"],
])("does not assume that a map covers %s", async (_, body) => {
  const found = await prove(`param N = 3\nstate x: Bool = False\naction a { ${body} }\ninvariant Trivial: True`);
  expect([3, 75]).toContain(found.exit);
});

it.each([
  [
    "an action that fails is enabled",
    `state q: Seq<0..1, 2> = [0]
action a { let z = q[if N > 8 then 2 else 1]; x := True }
invariant Claim: enabled(a)`,
  ],
  [
    "an invariant without a value holds",
    `state q: Seq<Set<1..2>, 2> = [{1}]
state bad: Bool = False
action a when N > 8 ∧ ¬bad { bad := True; q := [{7}][1..0] }
action b when bad { x := True }
invariant Undefined: bad → 7 ∈ q[1]
invariant Claim: ¬x`,
  ],
])("does not assume that %s", async (_, model) => {
  const job = proofJob(`model M\nparam N = 2\nstate x: Bool = False\n${model}`, { only: ["Claim"] });
  expect(["unknown", "depends"]).toContain((await induceAlone(job)).Claim);
});

it.each([
  "a := { i: True for i in 1..N }",
  "x := a = { i: True for i in 1..N }",
  "a := if x then a else b",
  "x := [a, b][1][1]",
  "let c = if x then a else b; a := c",
  "var all = {a}; insert b into all; x := a ∈ all",
])("proves that the keys of maps agree only if they do at every size: %s", async (body) => {
  const errorsWith = async (last: string) => {
    const job = proofJob(`model M
param N = 2
assume N ≥ 2
state x: Bool = False
state a: Map<1..${last}, Bool> = { i: False for i in 1..${last} }
state b: Map<1..N, Bool> = { i: False for i in 1..N }
action go { ${body} }
invariant Trivial: True`);
    return (await induceAlone(job)).noModelError;
  };
  expect(await errorsWith("N")).toBe("proved");
  expect(await errorsWith("2")).not.toBe("proved");
});

it("does not let a forgeable message hide an index that outgrows its map", async () => {
  const found = await prove(`param N = 2
message Vote from Voter to Server
network set
state x: 0..N = N
state table: Map<0..39, Bool> = { i: False for i in 0..39 }
process Voter as voter { }
process Server as server { action peek when sent(Vote from voter) ∨ table[x] { } }
fault byzantine { who: {voter} }
lemma Lies: byzantine(voter) ∧ ¬byzantine(server)`);
  expect([found.statuses.noModelError, found.exit]).toEqual(["violated", 75]);
});

it.each(["{ i: False for i in 1..N }", "b"])(
  "covers the sizes at which the initial map %s has extra keys",
  async (value) => {
    const job = proofJob(`model M
param N = 2
assume N ≥ 2
state b: Map<1..N, Bool> = { i: False for i in 1..N }
state a: Map<1..2, Bool> = ${value}
state x: Bool = N > 8
action go { let c = if x then a else b; a[2] := c[1] }
invariant Claim: ¬x`);
    const { Claim, noModelError } = await induceAlone(job);
    expect(Claim).not.toBe("proved");
    expect(noModelError).toBe("proved");
  },
);
