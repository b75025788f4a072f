/** Whether a step only leads beyond the bounds is asked of a larger model, which need not fit into the compiled engine. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";

it("cuts at a bound on which the size of a set depends", async () => {
  const Walker: Process = {
    recover: () => ({ steps: 0 }),
    step: ({ steps }, { type }) => (type === "walk" ? { state: { steps: steps + 1 } } : undefined),
  };
  expect(await lockstep("grid.spec", { Walker })).toMatchObject({ pairs: 9, cut: 1 });
});
