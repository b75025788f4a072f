/**
 * Searches every bundled model with and without symmetry reduction. The verdicts must match, counterexamples must be
 * real behaviours, and there must be one representative per orbit. The larger models need `LOCKSTEP_FULL`.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { configurationsOf, modelOf, root } from "../../../../e2e/models/model.ts";
import { isFull, isSampled } from "../../../../sample.ts";
import { compareReduced } from "./comparison.ts";

const maxStates = isFull ? 400_000 : 5_000;
const maxCounted = isFull ? 3_000 : 400;

const paths = ["models", "models/as-written", "models/from-tla"].flatMap((folder) =>
  readdirSync(join(root, folder))
    .filter((name) => name.endsWith(".spec"))
    .map((name) => `${folder}/${name}`),
);

describe("the bundled models", () => {
  let reduced = 0;
  let counted = 0;
  it.each(paths.filter((_, at) => isSampled(at, 6)))("%s", async (path) => {
    for (const { name } of configurationsOf(path)) {
      const { differences, sorts, orbits } = await compareReduced(
        modelOf(path, { config: name }),
        maxStates,
        maxCounted,
      );
      expect(differences, name).toEqual([]);
      if (sorts.length > 0) reduced += 1;
      if (orbits !== undefined) counted += 1;
    }
  });

  it.runIf(isFull)("include enough symmetric models to make the comparison meaningful", () => {
    expect(reduced).toBeGreaterThanOrEqual(20);
    expect(counted).toBeGreaterThanOrEqual(8);
  });
});

describe.runIf(isFull)("a large model", () => {
  it("has one representative per orbit of the interpreter's states", async () => {
    const model = modelOf("models/raft.spec");
    const { differences, states, orbits } = await compareReduced(model, 200_000);
    expect(differences).toEqual([]);
    expect(states).toBeGreaterThan(100_000);
    expect(orbits).toBeLessThan(states / 5);
  });
});
