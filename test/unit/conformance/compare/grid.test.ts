/**
 * A larger instance of the model decides whether a step merely exceeds the bounds. That instance may be too large for
 * the compiled engine.
 */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";

it("cuts off a step at a bound that determines the size of a set", async () => {
  const Walker: Process = {
    recover: () => ({ steps: 0 }),
    step: ({ steps }, { type }) => (type === "walk" ? { state: { steps: steps + 1 } } : undefined),
  };
  expect(await lockstep("grid.spec", { Walker }, { grow: ["Size"] })).toMatchObject({ pairs: 9, cut: 1 });
});
