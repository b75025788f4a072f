/** Tests that a quantifier around a temporal formula evaluates only the values in its domain. */
import { expect, it } from "vitest";
import { check, holds, modelError, notLive, run } from "../../language/faults/check.ts";

const chain = (formula: string, fairness = "fair weak light"): string => `model Chain
  param N = 3
  state lit: Map<1..N, Bool> = { i: i = 1 for i in 1..N }
  state log: Seq<1..N, N> = []
  action light(i in 2..N) when lit[i - 1] ∧ ¬lit[i] { lit[i] := True; append i to log }
  define inner = (1..N) ∖ {N}
  define burning = { i for i in 1..N where lit[i] }
  define lights(k: Option<1..N>) = ◇ lit[k.value]
  define passes(k: 1..N) = ◇ lit[k + 1]
  define passesInner(k: 1..N - 1) = ◇ lit[k + 1]
  ${fairness}
  property P: ${formula}
  terminal when True`;

it.each([
  "∀ i ∈ inner: lit[i] ⇝ lit[i + 1]",
  "∀ i ∈ inner: ¬□ ¬lit[i + 1]",
  "∃ i ∈ inner: ◇ lit[i + 1]",
  "∀ i ∈ 1..N, j ∈ 1..N - i: ◇ lit[i + j]",
  "∀ (i, j) ∈ {(1, 2), (2, 1)}: ◇ lit[i + j]",
  "∀ i ∈ inner: lights(Some(i + 1))",
  "∀ i ∈ inner: passes(i)",
  "∀ i ∈ inner: passesInner(i)",
  "□ ∀ i ∈ burning ∖ {N}: ◇ lit[i + 1]",
  "□ ∀ i ∈ burning ∩ inner: ◇ lit[i + 1]",
  "□ ∀ i ∈ { k for k in 1..N where lit[k] ∧ k < N }: ◇ lit[i + 1]",
  "□ ∀ i ∈ 1..len(log): (log[i] = 2 → ◇ lit[N])",
])("`%s` holds only with fairness", async (formula) => {
  const [fair, unfair] = [await check(chain(formula)), await check(chain(formula, ""))];
  expect([fair.code, unfair.code], fair.text).toEqual([holds, notLive]);
});

it.each([
  ["∀ i ∈ N..N - 1: ◇ lit[i + 1]", holds],
  ["∃ i ∈ N..N - 1: ◇ lit[i + 1]", notLive],
  ["∀ i ∈ inner: □ canReach(lit[i + 1])", holds],
  ["∀ i ∈ (1..N) ∖ {1}: ◇ lit[i + 1]", modelError],
  ["(∀ i ∈ inner: ◇ lit[i + 1]) ∧ ∀ i ∈ 1..N: ◇ lit[i + 1]", modelError],
  // The value 2 has left the domain when it violates the formula.
  ["initially(∀ i ∈ inner ∖ burning: □ ¬lit[i + 1])", notLive],
])("`%s` exits with %i", async (formula, exit) => {
  const { code, text } = await check(chain(formula));
  expect(code, text).toBe(exit);
});

it.each([
  ["fair weak finish", holds],
  ["", notLive],
])("guarded predicates of members are symmetric, with %j", async (fairness, exit) => {
  const model = `model M
    process Node as n[1..3] {
      shared done: Bool = False
      action finish { done := True }
      define peer(q: Node) = if q = self then None else Some(q)
      define waits = ∀ q ∈ Node ∖ {self}: ◇ peer(q).value.done
    }
    ${fairness}
    property P: ∀ p ∈ Node: p.waits`;
  const { code, text } = await run(model, "--symmetry", "auto", "--json");
  expect(code, text).toBe(exit);
  expect(JSON.parse(text).results[0].symmetry).toMatchObject({ types: ["Node"] });
});
