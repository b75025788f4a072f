/** Tests model-driven runs in which `grow` names a fault's budget of 0. Raising it gives the model more variables. */
import { type Process, type Protocol, simulate } from "lockstep";
import { expect, it } from "vitest";
import { inlineModels } from "../compare/inline-model.ts";

const modelOf = inlineModels();

/** `next` is the lamp's level after the input `turn`. */
const lamp = (next: (level: number) => number, more: Partial<Process> = {}): Protocol => ({
  model: modelOf(`model Lamp
param Crashes = 0
process Lamp as lamp {
  volatile level: 0..2 = 0
  action turn when level < 2 { level += 1 }
}
fault pause { total: 1 }
fault crash { total: Crashes }`),
  grow: ["Crashes"],
  sizes: [],
  processes: {
    Lamp: {
      recover: () => ({ level: 0 }),
      step: ({ level }, { type }) => (type === "turn" ? { state: { level: next(level) } } : undefined),
      ...more,
    },
  },
});

it("reports a wrong step", async () => {
  const run = simulate(
    lamp((level) => (level + 1) % 3),
    { seeds: 3 },
  );
  await expect(run).rejects.toThrow("the code takes a step that the model does not allow");
});

it("reports a request that is ignored under exact matching", async () => {
  const run = (next: (level: number) => number) => simulate(lamp(next, { matching: "exact" }), { seeds: 3 });
  expect((await run((level) => Math.min(level + 1, 2))).runs).toBe(3);
  await expect(run(() => 1)).rejects.toThrow(/fails with seed/);
});
