/** Tests the generator behind all seeded choices. */
import { describe, expect, it } from "vitest";
import { sfc32 } from "../../../../src/base/random/index.ts";

const firstFive = <Value>(draw: () => Value): Value[] => Array.from({ length: 5 }, () => draw());

describe("sfc32", () => {
  it("discards the warm-up outputs", () => {
    const cold = sfc32([1, 2, 3], 0);
    firstFive(cold);
    expect(firstFive(sfc32([1, 2, 3], 5))).toEqual(firstFive(cold));
  });

  it("keeps its sequence, from which a saved failure of `explore` gets the values of `Math.random`", () => {
    const expected = [573063952, 3268221502, 703077755, 2308299391, 1950625580];
    expect(firstFive(sfc32([1, 0, 0x9e3779b9], 12))).toEqual(expected);
  });
});
