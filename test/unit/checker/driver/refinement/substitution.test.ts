/** Runs `substitution.ts` on a few generated components, and on many more as a slow test. */
import { describe } from "vitest";
import { reductionTest, substitutionTest } from "./substitution.ts";

const seedsFrom = (first: number, length: number) => Array.from({ length }, (_, at) => first + at);

describe("a few generated components", () => substitutionTest(seedsFrom(1, 8)));
describe("many generated components", { tags: "slow", timeout: 300_000 }, () => {
  substitutionTest(seedsFrom(100, 120));
  reductionTest(seedsFrom(100, 20));
});
