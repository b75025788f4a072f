/** Tests temporal properties under symmetry reduction: tracked members, per-member fairness, and concrete lassos. */
import { describe, expect, it } from "vitest";
import { symmetryOf, TrackedMembers } from "../../../../../src/language/ir/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { standardSample } from "../../../../sample.ts";
import { allSymmetry } from "../../../../unit/checker/engine/symmetry/behaviours.ts";
import { check, summary } from "../../../../unit/checker/search/liveness/check.ts";
import { symmetricBehaviourTests } from "./behaviours.suite.ts";

const mutex = (count: number, rest: string) => `model Mutex
process Node as n[1..${count}] {
  shared inside: Bool = False
  action enter when ∀ q ∈ Node: ¬q.inside { inside := True }
  action leave when inside { inside := False }
}
define free = ∀ r ∈ Node: ¬r.inside
${rest}`;

function onOrbits(text: string) {
  const model = modelIn(text);
  return check(model, { renaming: allSymmetry(model) });
}

it.each([
  ["property P: □ ◇ free", 0],
  ["property P: ∀ p ∈ Node: p.inside ⇝ free", 1],
  ["property P: □ ◇ free → □ ∀ p ∈ Node: ◇ p.inside", 1],
  ["property P: ∀ p, q ∈ Node: p.inside ⇝ q.inside", 2],
  ["property P: (∀ p ∈ Node: ◇ p.inside) ∨ (∀ p ∈ Node: □ ¬p.inside)", 2],
  ["property P: ∃ p ∈ Node: □ ◇ p.inside", "all"],
  ["property P: ◇ ∀ p ∈ Node: p.inside until free", "all"],
  ["possible P: ∃ p ∈ Node: □ ◇ p.inside", 1],
  ["possible P: ∀ p ∈ Node: □ ◇ p.inside", "all"],
  ["invariant P: ∀ p ∈ Node: canReach(p.inside)", 1],
])("%s tracks %s of the members", (claim, count) => {
  const model = modelIn(mutex(5, claim));
  expect(new TrackedMembers(model, symmetryOf(model).sorts, false).sorts[0]?.followed ?? "all").toBe(count);
});

describe("per-process fairness with twelve processes and two orbits", () => {
  it.each([
    ["fair strong Node property P: ∀ p ∈ Node: □ ◇ p.inside", "P: holds"],
    ["fair weak Node property P: ∀ p ∈ Node: □ ◇ p.inside", "P: violated 0+2"],
    ["fair strong Node property P: ◇ □ free", "P: violated 0+24"],
  ])("%s", async (rest, found) => {
    const checked = await onOrbits(mutex(12, rest));
    expect([summary(checked), checked.verdict.statistics.states]).toEqual([found, 2]);
  });
});

it("a step within an orbit is not stuttering, and a lasso repeats until the concrete state recurs", async () => {
  const text = `model Queue
process Node as n[1..3] { action join when self ∉ {first, second} { first := second; second := self } }
state first: Node in Node
state second: Node in Node
initially first ≠ second
fair weak Node
property Moves: □ ◇ taken(Node.join)
property Meet: ◇ first = second`;
  expect(summary(await onOrbits(text))).toBe("Moves: holds, Meet: violated 0+3");
});

describe("a finite prefix", () => {
  const edge = (count: number, formula: string) => `model Edge
process Node as n[1..${count}] { shared on: Bool in Bool }
state late: Bool = False
action go bound late { late := True }
fair weak go
property P: ∀ p ∈ Node: ${formula}`;

  it("may refute only the conjunction over several members", async () => {
    const checked = await onOrbits(edge(3, "(p.on → ◇ late) ∧ (¬p.on → □ ¬late)"));
    expect(summary(checked)).toBe("P: violated 0…");
    expect(checked.verdict.symmetry?.refused).toMatchObject([{ type: "Node" }]);
  });

  it("that refutes the property for one member suffices, regardless of the number of members", async () => {
    const text = edge(5, "□ ¬(p.on ∧ late) ∧ ◇ (p.on ∧ late)");
    expect([summary(await check(text)), summary(await onOrbits(text))]).toEqual(["P: violated 0…", "P: violated 0…"]);
  });
});

it("the graph grows beyond its estimated size when all members are tracked", async () => {
  const text = `model Lamps process Node as n[1..11] { shared on: Bool = False action light { on := True } }
fair weak Node property P: ∃ p ∈ Node: ◇ □ p.on`;
  expect(summary(await onOrbits(text))).toBe("P: holds");
});

it("`canReach` works together with a refinement that has fairness", { tags: "slow" }, async () => {
  const text = mutex(
    3,
    `fair weak Node invariant Back: canReach(free) refines Door with { open = free }
model Door state open: Bool = True action swing { open := ¬open } fair weak swing`,
  );
  for (const checked of [await check(text), await onOrbits(text)])
    expect(summary(checked)).toBe("Door: holds, Back: holds");
});

it("a refinement's fairness sees a step between two states of one orbit", async () => {
  const token = `process Node as n[1..2] { } state holder: Node in Node
    action pass(next in Node) when next ≠ holder { holder := next } fair weak pass`;
  const text = `model Ring ${token} refines Token with { holder = holder } model Token ${token}`;
  for (const checked of [await check(text), await onOrbits(text)]) expect(summary(checked)).toBe("Token: holds");
});

symmetricBehaviourTests(standardSample);
