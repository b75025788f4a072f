/**
 * Loops that send, majorities of a set that changes, and spellings of a lemma about messages. In each model,
 * `«false|true»` marks where a false claim differs from a true one. No search runs, so only the encoding can tell them
 * apart.
 */
import { describe, expect, it } from "vitest";
import { System } from "../../../src/prover/encoding/index.ts";
import { smtlibOf, withTerms } from "../../../src/prover/logic/index.ts";
import { subjectOf } from "../../unit/prover/subject.ts";
import { closeSolverAfterAll, induceAlone, proofJob, sideOf } from "./support.ts";

closeSolverAfterAll();

/** A low limit ends the failing attempts sooner. It is enough for the true claims. */
const effort = 0.05;

function tellsApart(text: string): void {
  const statusOf = async (side: boolean) =>
    (await induceAlone(proofJob(sideOf(text, side), { only: ["Claim"] }), {}, effort)).Claim;
  it("the false claim is not proved", async () => expect(await statusOf(false)).toBe("unknown"));
  it("the true claim is proved", { tags: "slow" }, async () => expect(await statusOf(true)).toBe("proved"));
}

const sending = (network: string, body: string, claim: string) => `model Sends
param N = 2
param Clients = 2
assume N ≥ 2
type Item = 0..N
message Note { n: Item } from Server to Client
network ${network}
process Server as server {
  durable x: Item ∈ Item
  durable y: Item = 0
  durable queue: Seq<Item, N> ∈ { [0], [1, 1], [2, 0] }
  durable done: Bool = False
  action go(c in Client) when ¬done { ${body}; done := True }
}
process Client as client[1..Clients] { on Note when False { } }
define has(n: Item) = inFlight(Note { n })
step invariant Claim: server.done ∧ ¬old(server.done) ∧ ¬old(inFlight(Note)) → (${claim})`;

const note = (n: string) => `send Note { n: ${n} } to c`;
const kinds = ["set", "unordered capacity 4", "fifo capacity 4", "unordered capacity 4 overflow block"];
const dropping = ["unordered capacity 4 overflow drop", "fifo capacity 4 overflow drop"];

describe.each([...kinds, ...dropping])("a loop sends only its items, on `network %s`", (network) =>
  tellsApart(
    sending(
      network,
      `for i in queue { ${note("«if i = 20 then 0 else i|i»")} }`,
      "∀ n ∈ Item: has(n) → n ∈ server.queue",
    ),
  ),
);

describe.each(dropping)("a loop sends all its items, unless on `network %s`", (network) =>
  tellsApart(
    sending(
      `«${network}|${network.replace(" overflow drop", "")}»`,
      `for i in queue { ${note("i")} }`,
      "∀ n ∈ server.queue: has(n)",
    ),
  ),
);

const loops: readonly (readonly [name: string, body: string, claim: string, network?: string])[] = [
  ["a condition", `for i in queue { if i < x «∨ i = 20|» { ${note("i")} } }`, "∀ n ∈ Item: has(n) → n < server.x"],
  ["a condition that skips", `for i in queue { if i ≠ «20|-1» { ${note("i")} } }`, "∀ n ∈ server.queue: has(n)", "set"],
  [
    "a field that the loop changes",
    `y := 0; for i in queue { ${note("«y|0»")}; y := i }`,
    "∀ n ∈ Item: has(n) → n = 0",
  ],
  [
    "a local that the loop changes",
    `var k = 0; for i in queue { ${note("«k|0»")}; k := i }`,
    "∀ n ∈ Item: has(n) → n = 0",
  ],
  [
    "a condition that the loop makes true",
    `y := 0; for i in queue { if y > 0 «|∧ i > 0» { ${note("i")} }; y := i }`,
    "¬has(0)",
  ],
  [
    "a condition that the loop makes false",
    `y := 0; for i in queue { if y = 0 «|∨ i ≥ 0» { ${note("i")} }; y := i }`,
    "∀ n ∈ server.queue: has(n)",
  ],
  ["a pick", `for i in queue { pick k in «0|i»..i { ${note("«k|i»")} } }`, "∀ n ∈ server.queue: has(n)"],
  [
    "an inner loop",
    `for i in queue { for j in 0..«i + 1|i» where j ≤ N { ${note("j")} } }`,
    "∀ n ∈ Item: has(n) → ∃ i ∈ server.queue: n ≤ i",
  ],
  [
    "an inner loop that changes what it sends",
    `for i in queue { var k = i; for j in queue { ${note("«k|j»")}; k := 0 } }`,
    "∀ n ∈ Item: has(n) → n ∈ server.queue",
  ],
  ["a repeated item", `for i in «queue|1..len(queue)» { ${note("N - i")} }`, "∀ n ∈ Item: copies(Note { n }) ≤ 1"],
  [
    "two sends in one iteration",
    `for i in Item { if i ≤ x { ${note("N - i")} }; if i «≥|>» x { ${note("N - i")} } }`,
    "∀ n ∈ Item, c ∈ Client: copies(Note { n } to c) ≤ 1",
  ],
  [
    "a repetition by an inner loop",
    `for i in Item { «for j in queue|if True» { ${note("N - i")} } }`,
    "∀ n ∈ Item, c ∈ Client: copies(Note { n } to c) ≤ 1",
  ],
  [
    "the order of a channel",
    `for i in 0..x { ${note("«x - i|i»")} }`,
    "∀ a, b ∈ Item: inFlight(Note { n: a } before Note { n: b }) → a < b",
    "fifo capacity 4",
  ],
  [
    "a send after the loop",
    `for i in 1..x { ${note("i")} }; ${note("«0|x»")}`,
    "∀ a, b ∈ Item: inFlight(Note { n: a } before Note { n: b }) → a ≤ b",
    "fifo capacity 4",
  ],
];

describe.each(loops)("a loop that sends, with %s", (_, body, claim, network = "unordered capacity 4") =>
  tellsApart(sending(network, body, claim)),
);

describe("a bound on a sum of copies", () =>
  tellsApart(
    sending(
      "unordered capacity 4",
      `${note("0")}; if x = «20|-1» { ${note("1")} }`,
      "copies(Note { n: 0 }) + copies(Note { n: 1 }) ≤ (if server.done then 1 else 0)",
    ),
  ));

const quorums: readonly (readonly [name: string, claim: string])[] = [
  ["two added members", "meet(m, m ∪ {p«, q|»})"],
  ["two removed members", "meet(m, m ∖ {p«, q|»})"],
  ["a replaced member", "meet(m, (m ∖ {p}) ∪ {«q|p»})"],
  ["a subset", "n ⊆ m «|∧ m ⊆ n ∪ {p}» → meet(m, n)"],
  ["two changes in a row", "meet(m, m ∪ {p}) ∧ meet(m ∪ {p}, m ∪ {p, q}) «∧ meet(m, m ∪ {p, q})|»"],
  ["voters who are no members", "isQuorum(a, m) → ∃ r ∈ a: r «∉|∈» m"],
  ["all members", "isQuorum(a, m) ∧ a ⊆ b → «m ⊆ b|isQuorum(b, m)»"],
  ["no members", "«|m ≠ {} →» isQuorum(m, m)"],
];

describe.each(quorums)("majorities of %s", (_, claim) =>
  tellsApart(`model Quorums
param Nodes = 2
type Node = symmetric node[1..Nodes]
state m: Set<Node> ∈ subsets(Node)
state n: Set<Node> ∈ subsets(Node)
state a: Set<Node> ∈ subsets(Node)
state b: Set<Node> ∈ subsets(Node)
action wait { }
define meet(x: Set<Node>, y: Set<Node>) = isQuorum(a, x) ∧ isQuorum(b, y) → ∃ r ∈ a: r ∈ b
invariant Claim: ∀ p, q ∈ Node: ${claim}`),
);

const spellings = [
  "∀ p ∈ Node, e, k ∈ Item: inFlight(Data { e, k } from p) ∧ e ≥ p.e → k ≤ p.k",
  "∀ p ∈ Node, e, k ∈ Item: inFlight(Data { e, k } from p) ∧ e = p.e → k ≤ p.k",
  "∀ p ∈ Node, k ∈ Item: inFlight(Data { e: p.e, k } from p) → k ≤ p.k",
  "∀ p ∈ Node, k ∈ Item: copies(Data { e: p.e, k } from p) = 0 ∨ k ≤ p.k",
  "∀ p ∈ Node, e, k ∈ Item: inFlight(Data { e, k } from p) → if e = p.e then k ≤ p.k else True",
  "∀ p ∈ Node, k ∈ Item: inFlight(Data { next: p.e + 1, k } from p) → k ≤ p.k",
  "∀ p ∈ Node, k ∈ Item, v ∈ View: inFlight(Data { k, view: v } from p) ∧ v.e = p.e → k ≤ p.k",
  "∀ v ∈ View, p ∈ Node, k ∈ Item: inFlight(Data { k, view: v } from p) ∧ v.e ≥ p.e → k ≤ p.k",
  "∀ p ∈ Node, k ∈ Item: inFlight(Data { k, view: p.view } from p) → k ≤ p.k",
  "∀ p ∈ Node, k ∈ Item, v ∈ View: inFlight(Data { k, last: Some(v) } from p) ∧ v.e = p.e → k ≤ p.k",
];

it.each(spellings)("a message is the trigger of `%s`", { tags: "slow" }, async (lemma) => {
  const text = `model Spellings
param N = 1
param Nodes = 2
type Item = 0..N
type View = { members: Set<Node>, e: Item }
message Data { e: Item, next: 1..N + 1, k: Item, view: View, last: Option<View> } from Node to Node
network unordered capacity 1 overflow drop
process Node as node[1..Nodes] {
  durable e: Item = 0
  durable k: Item = 0
  durable members: Set<Node> = {}
  define view: View = { members, e }
  action renew(m in subsets(Node)) when e < N { e += 1; k := 0; members := m }
  action count when k < N { k += 1 }
  action tell(p in Node) { send Data { e, next: e + 1, k, view, last: Some(view) } to p }
  on Data { }
}
lemma Past: ∀ p ∈ Node, e ∈ Item, next ∈ 1..N + 1, v ∈ View, w ∈ Option<View>:
  inFlight(Data { e, next, view: v, last: w } from p) → e ≤ p.e ∧ next = e + 1 ∧ v.e = e ∧ w ≠ None ∧ w.value.e = e
invariant Claim: ${lemma}`;
  const statuses = await induceAlone(proofJob(text, { only: ["Claim"] }), {}, effort);
  expect(statuses).toEqual({ Past: "proved", Claim: "proved" });
  const assumed = await withTerms(async () => {
    const { general } = subjectOf(text);
    const system = new System(general);
    return smtlibOf(general.properties.map((one) => system.holds(one, system.anyState())));
  });
  // With several marks as its trigger, the solver would try a lemma for all tuples of known values.
  expect(assumed).not.toMatch(/\(\$seen\S* \w+\) \(\$seen/);
});

describe("a proof of progress knows that all of a set is a majority of it", () => {
  const text = `model Votes
param N = 3
process Node as n[1..N] { durable x: Bool = False }
state config: Set<Node> in subsets(Node)
initially config ≠ {}
state votes: Set<Node> = {}
state won: Bool = False
action vote(p in config) when p ∉ votes «∧ (∃ q ∈ config: q ≠ p)|» { insert p into votes }
action win when ¬won ∧ isQuorum(votes, config) { won := True }
fair weak vote, win
terminal when won
lemma HasMembers: config ≠ {}
property Wins: ◇ won
proof default { } proves deadlock, Wins`;

  it.each([
    [true, "proved"],
    [false, "unknown"],
  ])("if it is %s", async (side, status) => {
    const { deadlock, Wins } = await induceAlone(proofJob(sideOf(text, side)), {}, side ? 1 : effort);
    expect([deadlock, Wins]).toEqual([status, status]);
  });
});
