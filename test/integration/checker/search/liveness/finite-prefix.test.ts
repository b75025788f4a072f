/** Tests formulas that a finite prefix refutes at the boundary of the explored states, regardless of fairness. */
import { describe, expect, it } from "vitest";
import { vacuityOf } from "../../../../../src/checker/counterexample/index.ts";
import { standardSample } from "../../../../sample.ts";
import { check, summary } from "../../../../unit/checker/search/liveness/check.ts";
import { finitePrefixTests } from "./finite-prefix.suite.ts";

/**
 * `x` counts up to 9 and `y` flips, but exploration stops at x = 3. Both actions are fair, so no behaviour can stop
 * there.
 */
const edge = (cut: string, claims: string) => `
model Edge
state x: 0..9 = 0
state y: 0..1 = 0
${cut === "constraint" ? "constraint x < 3" : ""}
action up when x < 9 ${cut === "bound" ? "bound x < 3 " : ""}{ x += 1 }
action flip { y := 1 - y }
fair weak up
fair strong flip
${claims}
terminal when True
`;

const decided: readonly (readonly [formula: string, verdict: string])[] = [
  ["□ x < 3", "violated 3…"],
  ["¬◇ x = 3", "violated 3…"],
  ["x = 0 until y = 1", "violated 1…"],
  ["x < 3 until x = 5", "violated 3…"],
  ["□ (x = 2 → (x = 2 until y = 1))", "violated 3…"],
  ["□ (taken(up) → x < 2)", "violated 3…"],
  ["□ ¬taken(flip)", "violated 1…"],
  ["x = 0 until taken(flip)", "violated 1…"],
  ["◇ x = 9 ∧ □ (x = 1 → y = 0)", "violated 2…"],
  ["□ x < 3 ∨ □ y = 0", "violated 4…"],
  ["∀ v ∈ 0..2: □ x ≠ v + 1", "violated 1…"],
  // Neither conjunct is refuted on its own.
  ["◇ y = 1 ∧ □ (x = 2 → □ ¬(y = 1))", "violated 2…"],
];

describe.each(["constraint", "bound"])("at the boundary of a %s", (cut) => {
  it.each(decided)("%s", async (formula, expected) => {
    const text = edge(cut, `property Wanted: ${formula}`);
    for (const request of [{ engine: "interpreter" }, {}, { exact: true }] as const)
      expect(summary(await check(text, request))).toBe(`Wanted: ${expected}`);
  });
});

it("a refinement that holds only because of a bound is reported like any other property", async () => {
  const text = `model Edge state x: 0..9 = 0 constraint x < 3 action up when x < 9 { x += 1 } fair weak up
    refines Above with { n = x } terminal when True
    model Above state n: 0..9 = 0 action inc when n < 9 { n += 1 } fair weak inc terminal when True`;
  const { machine, verdict } = await check(text);
  expect(verdict.properties).toMatchObject([{ name: "Above", verdict: "holds", heldUp: ["up"] }]);
  expect(vacuityOf(machine, verdict).warnings.map(({ rule }) => rule)).toEqual(["held-up"]);
});

finitePrefixTests(standardSample);
