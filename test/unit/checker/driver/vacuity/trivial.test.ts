/** Tests the detection of trivially true properties, which evaluates them in both reachable and unreachable states. */
import { describe, expect, it } from "vitest";
import { couldFail, invariantsThatCannotFail } from "../../../../../src/checker/counterexample/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";

const model = (property: string) =>
  modelIn(`model M
type Link = l1 | l2 | l3
message Hello from Node to Node
network set
process Node as n[1..2] ordered {
  durable seen: Set<Link> = {}
  durable log: Seq<1..9, 6> = []
  action see(l in Link) { insert l into seen }
  action write when len(log) < 6 { append 1 to log }
  action greet { broadcast Hello }
  on Hello { }
}
/// No step changes it.
state all: Set<Link> = {l1, l2, l3}
fault crash { total: 1 }
fair weak restart
terminal when True
${property}`);

const could = (property: string) => couldFail(model(property), "P");

describe("a property that is true in every state cannot fail", () => {
  it.each([
    "invariant P: ∀ n ∈ Node: n.seen ⊆ Link",
    "invariant P: ∀ n ∈ Node: n.seen ⊆ all",
    "invariant P: {} = { l for l in Link where l ∉ all }",
    "invariant P: { n for n in Node where up(n) } = Node ∖ { n for n in Node where ¬up(n) }",
    "invariant P: { n for n in Node where sent(Hello from n) } ⊆ Node",
    "step invariant P: old(all) = all",
    "property P: □ (∃ n ∈ Node: n.seen ≠ {}) → ◇ all = Link",
    "property P: (∃ n ∈ Node: n.seen ≠ {}) ⇝ all = Link",
  ])("%s", (property) => expect(could(property)).toBe(false));
});

describe("a property that is false in some state could fail", () => {
  it.each([
    "invariant P: ∀ n ∈ Node: len(n.log) ≤ 5 ∨ n.log[1] = 1",
    "invariant P: sent(Hello from n1) → up(n1)",
    "step invariant P: ∀ n ∈ Node: old(n.seen) ⊆ n.seen",
    "property P: □ n1.seen ⊆ n2.seen",
  ])("%s", (property) => expect(could(property)).toBe(true));
});

it("the answer is unknown if there are too many states to enumerate", () => {
  expect(could("invariant P: ∀ n ∈ Node: len(n.log) ≤ 6")).toBeUndefined();
});

describe("the invariants that cannot fail", () => {
  const named = (text: string, work?: number) => invariantsThatCannotFail(model(text), work).map(({ name }) => name);
  const union = "invariant P: n1.seen ⊆ n1.seen ∪ n2.seen";

  it.each([
    union,
    "invariant P: ∀ a, b, c ∈ Node: a ≠ b ∧ b ≠ c ∧ a ≠ c → a.log = c.log",
    "define fits(n: Node) = len(n.seen) ≤ 3 ∧ n.seen ⊆ all  invariant P: ∀ n ∈ Node: fits(n)",
    "step invariant P: ∀ n ∈ Node: len(n.seen) ≤ old(len(n.seen)) + 3",
  ])("include %s", (text) => expect(named(text)).toEqual(["P"]));

  it.each([
    ["one that a single state violates", "invariant P: ∀ n ∈ Node: True ∧ (n = n2 ∧ n.seen = all → n1.seen ≠ {l2})"],
    ["one with too many states", "invariant P: n1.log ≠ [9, 8, 7, 6, 5, 4]"],
    ["one that can have an error", "invariant P: 6 div (3 - len(n1.seen)) > 0"],
    ["one that runs actions", "invariant P: enabled(Node.write)"],
    ["one about the initial states", "state k: 0..3 in {1, 2}  invariant P: k * k < 5"],
    ["a lemma", "lemma P: n1.seen ⊆ Link"],
    ["a claim", "reachable P: n1.seen ⊆ Link"],
  ])("exclude %s", (_kind, text) => expect(named(text)).toEqual([]));

  it("are named only if the work is enough to decide", () => expect(named(union, 300)).toEqual([]));

  it("are found behind one that takes too much work", () => {
    const hard = "invariant Hard: ¬∃ i, j ∈ 1..1000: i + j + len(n1.seen) = 0";
    expect(named(`${hard}\n${union}`)).toEqual(["P"]);
  });
});
