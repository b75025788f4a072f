/** Tests the detection of trivially true properties, which evaluates them in both reachable and unreachable states. */
import { describe, expect, it } from "vitest";
import { couldFail } from "../../../../../src/checker/counterexample/index.ts";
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
