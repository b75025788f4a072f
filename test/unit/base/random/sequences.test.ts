/** Pins the random sequences that recorded seeds depend on. If one changes, users can no longer replay their failures. */
import { describe, expect, it } from "vitest";
import { sfc32 } from "../../../../src/base/random/index.ts";
import { createGenerator } from "../../../../src/checker/search/walks/generator.ts";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";

const firstFive = <Value>(draw: () => Value): Value[] => Array.from({ length: 5 }, () => draw());

describe("sfc32", () => {
  it("discards the warm-up outputs", () => {
    const cold = sfc32([1, 2, 3], 0);
    firstFive(cold);
    expect(firstFive(sfc32([1, 2, 3], 5))).toEqual(firstFive(cold));
  });
});

describe("the generator for simulations", () => {
  it.each([
    [0, [1427488602, 1980682239, 456575201, 3300212312, 1743954244]],
    [1, [573063952, 3268221502, 703077755, 2308299391, 1950625580]],
    [2147483653, [4136111040, 1273530293, 1217061432, 1388041557, 3566423886]],
    [9007199254740991, [4251970214, 283121339, 3233253927, 4087913446, 125566104]],
    [-7, [1149692457, 356514057, 3130038802, 1328027616, 3270597760]],
  ])("keeps the sequence of seed %d", (seed, expected) => {
    const random = createRandom(seed);
    expect(firstFive(() => random.fraction() * 2 ** 32)).toEqual(expected);
  });

  it("keeps the results of fork, between, pick and chance", () => {
    const random = createRandom(42);
    const fork = random.fork();
    expect(firstFive(() => fork.between(1, 1000))).toEqual([678, 130, 416, 126, 746]);
    expect(firstFive(() => random.pick(["a", "b", "c", "d"]))).toEqual(["a", "d", "a", "d", "d"]);
    expect(firstFive(() => random.chance(0.5))).toEqual([false, true, true, true, false]);
  });
});

describe("the generator for random walks", () => {
  it.each([
    [0, 0, [2153324206, 1433307164, 417296437, 3231996740, 130682619]],
    [1, 0, [810238026, 2623874690, 1006235336, 2208561194, 3126854879]],
    [1, 1, [1995206577, 537087617, 3652124494, 3045961053, 1669904425]],
    [2147483653, 2147483648, [2347321861, 1015091946, 2475010597, 4011836153, 3453465012]],
    [9007199254740991, 12345, [2037468065, 1581082506, 1619786770, 3208958006, 1466389468]],
  ])("keeps the sequence of seed %d, walk %d", (seed, walk, expected) => {
    const generator = createGenerator(seed, walk);
    expect(firstFive(() => generator(2 ** 32))).toEqual(expected);
  });
});
