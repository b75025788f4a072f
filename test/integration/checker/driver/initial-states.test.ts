/** Models with more initial states than the interpreter checks. */
import { expect, it } from "vitest";
import { checkResult as check } from "../../../check-result.ts";
import { standardSample } from "../../../sample.ts";
import { initialStateTests, searched } from "./initial-states.suite.ts";

initialStateTests(standardSample);

const many = "model Many\nstate x: 1..1500 in 1..1500\nterminal when True\n";
const few = "model Few\nstate y: 1..1500 in 1..1499\nterminal when True\n";

it.each([
  ["the last that the interpreter checks", `${many}invariant Not: x ≠ 1000`],
  ["the first that only the engine checks", `${many}invariant Not: x ≠ 1001`],
  ["outside the constraints", `${many}invariant Not: x ≠ 1400\nconstraint x ≠ 1400`],
  ["not initial in the abstract model", `${few}${many}refines Few with { y = x }`],
])("finds a violation in an initial state that is %s", { tags: "slow" }, async (_name, text) => {
  for (const maxStates of [undefined, 1]) {
    const result = await check({ file: "test.spec", text }, { model: "Many", workers: 1, maxStates });
    expect(result).toMatchObject({ verdict: "violated", depth: 1 });
  }
});

it.each([
  ["initial", `${many}reachable Late: 2 div (x - 1200) = 1`],
  ["later", "model M\nstate x: 0..3 = 0\naction go(v in 1..3) { x := v }\nreachable Late: 2 div (x - 1) = 1"],
])("reports the error of a claim that another %s state meets afterwards", async (_name, text) => {
  for (const continues of [false, true]) {
    const found = await searched(text, "compiled", continues);
    expect(found.problems.map(([kind]) => kind)).toEqual(["error"]);
    expect(found).toEqual(await searched(text, "interpreter", continues));
  }
});
