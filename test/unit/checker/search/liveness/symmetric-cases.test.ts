/**
 * Tests that only one of several symmetric cases of a property is checked, and that no case is skipped if the members
 * are distinguishable.
 */
import { describe, expect, it } from "vitest";
import { casesOf } from "../../../../../src/checker/search/liveness/formulas/cases.ts";
import { normalForm } from "../../../../../src/checker/search/liveness/formulas/formula.ts";
import { representatives } from "../../../../../src/checker/search/liveness/formulas/symmetric-cases.ts";
import { interchangeableMembers, symmetricSwaps } from "../../../../../src/language/ir/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { check, summary } from "./check.ts";

const text = (property: string, { ordered = "", more = "", where = "" } = {}) => `
model Members
process P as p[1..4] ${ordered} { durable x: 0..2 = 0
  action up when x < 2 ${where} { x := x + 1 } }
${more}
fair weak P
property Wanted: ${property}
terminal when True
`;

/** Returns "m of n": the number of cases that are checked, out of all cases of the negated property. */
function casesIn(model: string): string {
  const lowered = modelIn(model);
  const [property] = lowered.behaviours.properties;
  const { formula } = property!;
  if (formula.kind === "canReach") throw new Error("`canReach` has no cases");
  const all = casesOf(normalForm(formula as Parameters<typeof normalForm>[0], true));
  return `${representatives(all, symmetricSwaps(lowered)).length} of ${all.length}`;
}

describe("symmetric cases", () => {
  it.each([
    ["one member represents all", text("∀ q ∈ P: q.x = 0 ⇝ q.x > 0"), "1 of 4"],
    [
      "pairs need one case for equal members and one for distinct members",
      text("∀ q, r ∈ P: q.x > 0 ⇝ r.x > 0"),
      "2 of 16",
    ],
    ["steps are permuted with the members", text("∀ q ∈ P: q.x = 0 ⇝ taken(q.up)"), "1 of 4"],
    ["ordered members are not symmetric", text("∀ q ∈ P: ◇ q.x > 0", { ordered: "ordered" }), "4 of 4"],
    [
      "members in a sequence are not symmetric",
      text("∀ q ∈ P: ◇ q.x > 0", { more: "state row: Seq<P, 4> = [q for q in P]" }),
      "4 of 4",
    ],
    [
      "members are not symmetric under a partition, which names one of them",
      text("∀ q ∈ P: ◇ q.x > 0", { more: "fault partition { total: 1 }" }),
      "4 of 4",
    ],
    [
      "choosing a member initially preserves symmetry",
      text("∀ q ∈ P: ◇ q.x > 0", { more: "state leader: P in P", where: "∧ self = leader" }),
      "1 of 4",
    ],
    ["cases with different integer values are not symmetric", text("∀ i ∈ 0..1: ∀ q ∈ P: ◇ q.x > i"), "2 of 8"],
  ])("%s", (_name, model, expected) => {
    expect(casesIn(model)).toBe(expected);
  });

  it("members are interchangeable unless their type is ordered", () => {
    expect(interchangeableMembers(modelIn(text("◇ ∃ q ∈ P: q.x > 0")))).toEqual([["p1", "p2", "p3", "p4"]]);
    expect(interchangeableMembers(modelIn(text("◇ ∃ q ∈ P: q.x > 0", { ordered: "ordered" })))).toEqual([]);
  });
});

describe("a property of every member", () => {
  // Only the leader moves, so the property is false for every other member.
  const leader = text("∀ q ∈ P: ◇ q.x = 2", { more: "state leader: P in P", where: "∧ self = leader" });
  // p1 is the leader, so the property is true for p1 but not for p2.
  const first = text("∀ q ∈ P: ◇ q.x = 2", { more: "state row: Seq<P, 4> = [q for q in P]", where: "∧ self = row[1]" });

  it.each([
    ["holds for all members if it holds for one", text("∀ q ∈ P: ◇ q.x = 2"), "Wanted: holds"],
    ["is violated by a member that is not the leader", leader, "Wanted: violated 2+0"],
    ["is violated by members that are not symmetric to the first", first, "Wanted: violated 2+0"],
  ])("%s", async (_name, model, expected) => {
    for (const engine of ["interpreter", "compiled"] as const)
      expect(summary(await check(model, { engine }))).toBe(expected);
  });
});
