/**
 * The extended tests of every protocol: many simulated runs, other ways to find its planted bugs, and mutants.
 * Each protocol calls them from its own test file, so that they run in parallel.
 */

import { readFileSync } from "node:fs";
import path from "node:path";
import { transformSync } from "esbuild";
import { Range } from "immutable";
import { simulate } from "lockstep";
import { describe, expect, it } from "vitest";
import { isDetected } from "../../fuzz/mutation/detectors.ts";
import { load } from "../../fuzz/mutation/load.ts";
import { mutantsOf, mutated, protocolsFolder, sampleOf } from "../../fuzz/mutation/mutants.ts";
import { protocolChecks, root } from "../../integration/protocols/protocol-checks.ts";
import { extendedSample } from "../../sample.ts";
import { explained } from "../../unit/protocols/subjects.ts";

export async function extendedProtocolTests(name: string): Promise<void> {
  const { subject, protocol, ...checks } = await protocolChecks(name);

  describe(checks.title, () => {
    it("passes many simulated runs", () => checks.expectRunsToPass(subject.seeds, extendedSample.seed(1)));

    it("takes every action of its model in simulation, or its README says why not", async () => {
      const readme = readFileSync(path.join(root, protocolsFolder, name, "README.md"), "utf8");
      const reasons = readme.split("\n").filter((line) => line.includes("never taken"));
      const unexplained = async (validate: "sample" | "all") => {
        const { neverTaken } = await simulate(protocol, { seeds: 30, validate });
        return neverTaken?.filter((action) => !reasons.some((line) => line.includes(`\`${action}\``)));
      };
      // A sample can miss a rare action, but is much faster.
      const sampled = await unexplained("sample");
      expect(sampled?.length === 0 ? sampled : await unexplained("all")).toEqual([]);
    });

    for (const [what, bug] of Object.entries(subject.bugs)) {
      if (bug.by === "both")
        it(`has its planted bug detected in simulation: ${what}`, () => checks.findInSimulation(bug));
      if (bug.lacks !== undefined)
        it(`has its planted bug detected without the contract: ${what}`, () => checks.findWithoutContract(bug));
    }

    it("has mutants that parse, and differ from the original", () => {
      expect.hasAssertions();
      for (const mutant of mutantsOf(root, name)) {
        const text = readFileSync(path.join(root, protocolsFolder, mutant.file), "utf8");
        const made = mutated(mutant, text);
        expect(made, mutant.name).not.toBe(text);
        expect(() => transformSync(made, { loader: "ts" }), mutant.name).not.toThrow();
      }
    });

    it("has five sampled mutants detected", async () => {
      const hundred = sampleOf(mutantsOf(root, name), 100, 1);
      // Sampled this way, the five mutants stay the same when an unrelated mutant gets an explanation.
      const five = Range(5, 101)
        .map((count) => sampleOf(hundred, count, 1).filter((mutant) => !(mutant.name in explained)))
        .find(({ length }) => length === 5);
      for (const mutant of five!)
        expect(await isDetected(() => load(root, name, mutant), name), mutant.name).toBe(true);
    });
  });
}
