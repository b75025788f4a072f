/** Tests `effectsOf`, which normalizes the effects of a call regardless of how the code expresses them. */
import { expect, it } from "vitest";
import { effectsOf } from "../../../../src/conformance/protocol/definition/effects.ts";

it("lists one message per recipient, one write per writing step, and all timers", () => {
  const steps = [
    { store: { vote: "yes" }, append: { log: [1] }, send: { type: "Vote", to: ["a", "b"], for: "x" } },
    { state: {}, send: [{ type: "Done", to: "c" }], later: { type: "ask", after: 10 } },
    { later: [{ type: "ask", after: null }] },
  ];
  expect(effectsOf({ steps })).toEqual({
    sent: [
      { type: "Vote", to: "a", for: "x" },
      { type: "Vote", to: "b", for: "x" },
      { type: "Done", to: "c" },
    ],
    written: [{ vote: "yes", log: [1] }],
    timers: [
      { type: "ask", after: 10 },
      { type: "ask", after: null },
    ],
  });
  expect(effectsOf({ steps: [] })).toEqual({ sent: [], written: [], timers: [] });
});
