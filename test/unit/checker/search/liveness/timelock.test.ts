/** Tests timelock detection with both engines. A state from which time can never advance is a model error. */
import { describe, expect, it } from "vitest";
import { vacuityOf } from "../../../../../src/checker/counterexample/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { allSymmetry } from "../../engine/symmetry/behaviours.ts";
import { check } from "./check.ts";

interface Parts {
  /** The guard of the urgent action, in addition to the timer running. */
  readonly when?: string;
  readonly poll?: string;
  readonly bound?: string;
  readonly more?: string;
  readonly inside?: string;
}

const alarm = ({ when = "True", poll = "polls := 1 - polls", bound = "", more = "", inside = "" }: Parts = {}) => `
model Alarm
process Clock as clock {
  durable timer patience: 0..2
  durable polls: 0..3 = 0
  action begin when ¬running(patience) ∧ ¬expired(patience) { start patience at 2 }
  urgent action poll when running(patience) ∧ (${when}) ${bound} { ${poll} }
  action ring when expired(patience) { stop patience }
  ${inside}
}
${more}
terminal when True
`;

/** Returns the rule of the first error and the steps that lead to it. */
async function errorIn(text: string): Promise<string> {
  const results: string[] = [];
  for (const engine of ["interpreter", "compiled"] as const) {
    const { verdict } = await check(text, { engine });
    const [first] = verdict.findings;
    results.push(
      first?.kind === "error"
        ? `${first.failure.rule} after ${first.trace?.steps.map(({ label }) => label.action.name).join(", ")}`
        : `${first?.kind ?? "nothing"}`,
    );
  }
  expect(results[1]).toBe(results[0]);
  return results[0] ?? "";
}

describe("a timelock", () => {
  it.each([
    ["occurs if an urgent action never disables itself", alarm(), "timelock after begin"],
    [
      "does not occur if the urgent action disables itself",
      alarm({ when: "polls = 0", poll: "polls := 1" }),
      "nothing",
    ],
    [
      "does not occur if the urgent action can disable itself, regardless of fairness",
      alarm({ poll: "pick stop_ in Bool if stop_ { stop patience }" }),
      "nothing",
    ],
    [
      "does not occur if another action can disable the urgent one",
      alarm({ inside: "action snooze when running(patience) { stop patience }" }),
      "nothing",
    ],
    ["occurs if the urgent action changes nothing", alarm({ poll: "polls := polls" }), "timelock after begin"],
    [
      "is reported at the first state that cannot escape it",
      alarm({ when: "polls > 0", poll: "polls := 3", inside: "action err when running(patience) { polls := 1 }" }),
      "timelock after begin, err",
    ],
    ["is not hidden by a fault", alarm({ more: "fault crash { total: 1 }" }), "timelock after begin"],
    [
      "is not reported if a bound cuts a step",
      alarm({ when: "polls < 3", poll: "polls := polls + 1", bound: "bound polls < 2" }),
      "nothing",
    ],
    [
      "is not reported if a constraint cuts a step",
      alarm({ when: "polls < 3", poll: "polls := polls + 1", more: "constraint clock.polls < 2" }),
      "nothing",
    ],
    ["does not occur if the urgent action is never enabled", alarm({ when: "False" }), "nothing"],
  ])("%s", async (_name, text, expected) => {
    expect(await errorIn(text)).toBe(expected);
  });

  const requests = (limit: string) => `state requests: 0..3 = 0\naction request ${limit} { requests += 1 }`;
  const bounded = requests("bound requests < 2");
  const constrained = `${requests("")}\nconstraint requests < 2`;
  const counting = { when: "polls < 3", poll: "polls := polls + 1" };

  it.each([
    ["gets a warning if another action's bound hides it", { more: bounded }, true],
    ["gets a warning if a constraint on another action hides it", { more: constrained }, true],
    ["gets no warning if the urgent action disables itself", { ...counting, more: bounded }, false],
    [
      "gets no warning if a bound cuts the urgent action",
      { ...counting, bound: "bound polls < 2", more: bounded },
      false,
    ],
    [
      "gets no warning if a constraint cuts the urgent action",
      { ...counting, more: `${constrained} ∧ clock.polls < 2` },
      false,
    ],
  ])("%s", async (_name, parts: Parts, isWarned) => {
    for (const engine of ["interpreter", "compiled"] as const) {
      const { machine, verdict } = await check(alarm(parts), { engine });
      expect(verdict.findings).toEqual([]);
      expect(vacuityOf(machine, verdict).warnings.filter(({ rule }) => rule === "held-up")).toMatchObject(
        isWarned ? [{ message: expect.stringContaining("within the bounds, time can never advance") }] : [],
      );
    }
  });

  it("is found with symmetry reduction", async () => {
    const two = modelIn(alarm().replaceAll(" as clock ", " as clock[1..2] "));
    const { verdict } = await check(two, { renaming: allSymmetry(two) });
    expect(verdict).toMatchObject({ symmetry: { refused: [] }, findings: [{ failure: { rule: "timelock" } }] });
  });

  it("is reported with the urgent action", async () => {
    const { verdict } = await check(alarm());
    const [first] = verdict.findings;
    expect(first?.kind === "error" && first.failure.message).toContain("clock.poll takes priority");
  });
});
