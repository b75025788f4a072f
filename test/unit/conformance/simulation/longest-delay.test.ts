/** Tests that the runs of a protocol that assumes synchrony have faults, but respect its delay bound. */
import { expect, it } from "vitest";
import { planForSeed } from "../../../../src/conformance/simulation/config.ts";
import { register } from "./register.ts";
import { simulationConfigOf } from "./simulators.ts";

it("ends all faults and delays within `longestDelay`", () => {
  const scene = simulationConfigOf({ ...register, longestDelay: 550 });
  const plans = Array.from({ length: 50 }, (_, seed) => planForSeed(scene, seed));
  const ends = plans.flatMap(({ faults }) => faults.map(({ at, lasts }) => at + lasts));
  expect(ends.length).toBeGreaterThan(50);
  expect(Math.max(...ends, ...plans.map(({ calm, lateness }) => calm + lateness))).toBe(550);
});
