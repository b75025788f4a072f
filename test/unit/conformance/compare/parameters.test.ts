/** Checks that the code receives the model's parameters. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";

const knob: Process = {
  recover: (_disk, { parameters: { Steps, Loud, Pace } }) => ({ steps: Steps, loud: Loud, pace: Pace }),
  step: (state, { type }) => (type === "reset" ? { state: { ...state, steps: 0 } } : undefined),
};

it.each([
  { Steps: 1, Loud: false, Pace: "Slow" },
  { Steps: 3, Loud: true, Pace: "Fast" },
])("passes the parameters %o to the code", async (set) => {
  expect(await lockstep(new URL("dial.spec", import.meta.url), { Knob: knob }, { set })).toMatchObject({ pairs: 2 });
});
