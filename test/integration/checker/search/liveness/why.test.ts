/** The `why` lines of liveness counterexamples: their text on small models, and their evaluator against the verdicts of random ones. */
import { describe, expect, it } from "vitest";
import { LassoValues } from "../../../../../src/checker/counterexample/behaviours/lasso-values.ts";
import { whyViolated } from "../../../../../src/checker/counterexample/temporal-reason.ts";
import { check } from "../../../../unit/checker/search/liveness/check.ts";
import { livenessModel } from "./random.ts";

/** `x` goes 0, 1, 2, 3, 2, 3, …, and `jump` is never enabled. */
const wheel = (formula: string) => `model Wheel
state x: 0..4 = 0
action turn { x := if x = 3 then 2 else x + 1 }
action jump when x = 4 { x := 0 }
define visits(n: 0..4) = eventually x = n
fair weak turn
${formula}
`;

async function why(model: string): Promise<readonly string[]> {
  const { machine, verdict } = await check(model);
  const [finding] = verdict.findings;
  if (finding?.kind !== "liveness") throw new Error("expected a liveness counterexample");
  return whyViolated(finding.property, finding.trace, machine).map(({ when, facts, bindings, values }) =>
    [`${when}: ${facts.join(" ∧ ")}`, ...bindings, ...values].join("; "),
  );
}

describe("why a temporal property is violated", () => {
  it.each([
    ["eventually x = 4", ["from the start on, forever: x ≠ 4"]],
    ["eventually not (x != 4)", ["from the start on, forever: x != 4"]],
    ["always eventually x = 1", ["from step 2 on, forever: x ≠ 1"]],
    ["eventually always x = 2", ["after step 3 and on every pass of the loop: x ≠ 2; x = 3"]],
    ["x = 1 leadsto x = 0", ["after step 1: x = 1", "from step 1 on, forever: x ≠ 0"]],
    ["always x < 2", ["after step 2: x ≥ 2; x = 2"]],
    ["x < 2 until x = 3", ["after step 2: x ≥ 2; x = 2", "after step 2: x ≠ 3; x = 2"]],
    ["x < 4 until x = 4", ["from the start on, forever: x ≠ 4"]],
    ["forall n in 0..4: visits(n)", ["from the start on, forever: x ≠ 4; n = 4"]],
    ["forall t in {(4, 0)}: eventually (x, 0) = t", ["from the start on, forever: (x, 0) ≠ (4, 0); t = (4, 0)"]],
    ["eventually taken(jump)", ["from the start on, never: taken(jump)"]],
    [
      "(always eventually x = 3) => eventually always x = 3",
      ["after step 3 and on every pass of the loop: x = 3", "after step 2 and on every pass of the loop: x ≠ 3; x = 2"],
    ],
  ])("%s", async (formula, expected) => {
    expect(await why(wheel(`property P: ${formula}`))).toEqual(expected);
  });

  it("quotes the formula where the part at fault differs from state to state", async () => {
    expect(await why(wheel("property P: eventually (x < 1 and x > 2)"))).toEqual([
      "from the start on, never: x < 1 and x > 2",
      "after step 2 and on every pass of the loop: x ≥ 1; x = 2",
    ]);
  });

  it("blames `canReach` in the last state", async () => {
    expect(await why(wheel("invariant P: x > 0 => canReach(x = 1)"))).toEqual([
      "after step 2: x > 0; x = 2",
      "after step 2: ¬canReach(x = 1)",
    ]);
  });

  it("says that a behaviour which stops stays in its last state", async () => {
    const model =
      "model Once\nstate x: 0..1 = 0\naction go when x = 0 { x := 1 }\nfair weak go\nproperty P: eventually always x = 0\n";
    expect(await why(model)).toEqual(["in the last state, forever: x ≠ 0; x = 1"]);
  });

  it("evaluates the written formula as the checker does the lowered one, on random models", {
    tags: "slow",
  }, async () => {
    let explained = 0;
    const wanted = 60;
    for (let run = 0; explained < wanted; run++) {
      const { machine, verdict } = await check(livenessModel(77, run), { maxStates: 3000 });
      for (const finding of verdict.findings) {
        if (finding.kind !== "liveness" || finding.property.kind !== "property") continue;
        const { property, trace } = finding;
        const root = { expression: property.written!(), scope: { bindings: new Map(), names: [] } };
        const value = new LassoValues(trace, machine).value(root, 0);
        expect(value, `model ${run}, ${property.name}`).not.toBe(true);
        if (value === false && whyViolated(property, trace, machine).length > 0) explained += 1;
      }
      expect(run).toBeLessThan(wanted * 5);
    }
  });
});
