/** The terms that the search takes from a model's code, and the ranges that it compares. */
import { expect, it } from "vitest";
import { Sorts } from "../../../src/lemmas/clauses/index.ts";
import { relationsOf } from "../../../src/lemmas/vocabulary/index.ts";
import { relationsOfTerms } from "../../../src/lemmas/vocabulary/terms.ts";
import { proofJob } from "../../integration/prover/support.ts";

/** Each term, followed by its guards. */
function termsOf(source: string): readonly string[] {
  const { model } = proofJob(source);
  return relationsOfTerms(model, new Sorts(model, [])).map(({ term, guards }) =>
    [term!, ...guards].map((pattern) => pattern.text(["p"])).join(" if "),
  );
}

const withCode = (statements: string) => `model Code
param Nodes = 2
param Max = 2
message Note { number: 1..Max } from Node to Node
network set
state turn: 1..Max = 1
state maybe: Option<1..Max> = None
process Node as n[1..Nodes] ordered {
  durable peer: 1..Nodes = 1
  durable copy: 0..Max = 0
  durable seen: Set<1..Max> = {}
  durable entry: { number: 1..Max } = { number: 1 }
  action act(i in 1..Max, other in Node) { ${statements} }
  on Note { }
}
fault partition { total: 1 }
invariant Small: ∀ p ∈ Node: p.copy ≤ turn`;

it.each<[string, readonly string[]]>([
  ["require self ≠ n1 ∧ other ≠ n1", ["n1"]],
  ["require other = Node[peer]", ["Node[p.peer]"]],
  ["require other = Node[Nodes]", ["Node[Nodes]"]],
  ["require other = Node[2]", ["Node[2] if 2 ∈ 1..Nodes"]],
  ["require other = Node[turn]", ["Node[turn] if turn ∈ 1..Nodes"]],
  ["require other = Node[peer + 1]", ["Node[p.peer + 1] if p.peer + 1 ∈ 1..Nodes"]],
  ["send Note { number: turn + 1 } to other", ["turn + 1 if turn + 1 ∈ 1..Max"]],
  ["let next = turn + 1; send Note { number: next } to other", ["turn + 1 if turn + 1 ∈ 1..Max"]],
  ["insert 1 + turn into seen", ["1 + turn if 1 + turn ∈ 1..Max"]],
  ["maybe := Some(turn - 1)", ["turn - 1 if turn - 1 ∈ 1..Max"]],
  ["entry := { number: turn + 1 }", ["turn + 1 if turn + 1 ∈ 1..Max"]],
  ["copy := (turn - 1) * 2", ["(turn - 1) * 2 if (turn - 1) * 2 ∈ 0..Max"]],
  ["turn += 1; turn := turn - 1", []],
  ["copy := peer - 1", []],
  ["copy := turn + i", []],
  ["copy := maybe.value + 1", []],
  ["copy := Max div (turn - 1)", []],
])("`%s` has the terms %j", (statements, terms) => {
  expect(termsOf(withCode(statements))).toEqual(terms);
});

it.each(["paxos", "raft"])("adds no term to %s, whose search is already long", { tags: "slow" }, (name) => {
  expect(termsOf(`models/${name}.spec`)).toEqual([]);
});

it("compares timers with different limits, but no other such ranges", () => {
  const { model } = proofJob("test/unit/lemmas/models/terms.spec");
  const sorts = [...new Set(relationsOf(model, new Sorts(model, [])).flatMap((relation) => relation.sorts))];
  const comparedWith = (range: string) => {
    const { family } = sorts.find(({ name }) => name === range)!;
    return sorts.filter((sort) => sort.family === family).map(({ name }) => name);
  };
  expect(comparedWith("0..Slow")).toEqual(["0..Slow", "0..Fast"]);
  expect(comparedWith("1..Depots")).toEqual(["1..Depots", "0..Depots"]);
});
