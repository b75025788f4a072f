/** Tests operands that come from a collection whose type says that it is empty. */
import { expect, it } from "vitest";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { agreedVerdict } from "./verdicts.ts";

it.each([
  "Some(head([])) ≠ None",
  "match (choose c in ([] with { [1]: job }) where True) { Run(n): n = 0, Idle: True }",
])("%s is a model error", async (claim) => {
  const verdict = await agreedVerdict(`type Job = Idle | Run(n: 0..1) state job: Job = Idle
      action start { job := Run(0) }
      invariant Claim: job = Idle ∨ (${claim})`);
  expect(verdict).toMatch(/^missing/);
});

it.each(["sum(same(x) for x in tail(one))", "count(i in 0..same(1), x in tail(one) where x = i)"])(
  "%s is 0, although one factor of its bound is infinite",
  async (total) => {
    const text = `state one: Seq<0..2, 1> = [2] define same(n: Int) = n invariant Zero: ${total} = 0`;
    const { formula } = modelIn(`model M ${text}`).properties[0]!;
    expect(formula).toMatchObject({ left: { type: { low: 0, high: 0 } } });
    expect(await agreedVerdict(text)).toBe("holds");
  },
);
