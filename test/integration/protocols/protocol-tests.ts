/**
 * The integration tests of every protocol: complete lock-step searches, simulated runs and their traces,
 * and planted bugs. Each protocol calls them from its own test file, so that they run in parallel.
 */
import { simulate } from "lockstep";
import { describe, expect, it } from "vitest";
import type { ConformanceOutcome } from "../../../src/traces/logs/index.ts";
import { validateTraces } from "../../fuzz/mutation/detectors.ts";
import { standardSample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { verdictOf } from "../../unit/traces/logs/logs.ts";
import { protocolChecks } from "./protocol-checks.ts";

/**
 * Lists the model's invariants that were not evaluated in every state of a validated trace. An invariant that only
 * restates the model's fault limits is exempt once the trace exceeds them.
 */
function undecidedInvariants(outcome: ConformanceOutcome): readonly string[] {
  if (!("conformance" in outcome) || !outcome.conformance.path.isComplete) return ["all: the replay is incomplete"];
  const { states: total, invariants } = outcome.conformance.path;
  return invariants
    .filter(({ states, ending }) => states < total && ending?.kind !== "assumption ended")
    .map(({ property, states }) => `${property.name}: evaluated in ${states} of ${total} states`);
}

export async function protocolTests(name: string): Promise<void> {
  const { subject, protocol, searches, reportOf, ...checks } = await protocolChecks(name);
  const { named, seeds, traced = [1, 2, 3], bounds, bugs } = subject;
  const [smallest] = searches.toSorted((one, other) => one.pairs - other.pairs);

  describe(name, () => {
    // This test runs first. Lock-step passes the code objects with a different field order, after which V8 runs it more
    // slowly.
    it("passes simulated runs", { tags: "slow" }, async () => {
      expect(seeds).toBeGreaterThanOrEqual(100);
      await checks.expectRunsToPass(seeds / 5, standardSample.seed(1));
    });

    it("passes a run at each of its other sizes", { tags: "slow" }, async () => {
      const { sizes } = await simulate(protocol, { seeds: 1, validate: "none" });
      expect(sizes.slice(1).map(({ set, runs }) => [set, runs])).toEqual(protocol.sizes.map((set) => [set, 1]));
    });

    it("has a count for each named search, of which `small` is the first", () => {
      expect(Object.keys(named)).toEqual(Object.keys(protocol.searches ?? {}));
      expect(Object.keys(named)[0]).toBe("small");
    });

    for (const search of searches)
      it(`conforms to its model in lock-step: ${search.title}`, slowIf(search !== smallest), async () => {
        expect((await reportOf(search)).pairs).toBe(search.pairs);
      });

    it("takes every action in lock-step", { tags: "slow" }, async () => {
      let untaken: readonly string[] | undefined;
      for (const search of searches)
        if (untaken?.length !== 0)
          untaken = (await reportOf(search)).never.filter((one) => untaken?.includes(one) ?? true);
      expect(untaken).toEqual([]);
    });

    it("leaves traces that the model accepts, with its invariants decided in every state", { tags: "slow" }, () => {
      const results = Array.from(validateTraces(protocol, traced, {}, bounds), (outcome) => ({
        verdict: verdictOf(outcome),
        undecided: undecidedInvariants(outcome),
      }));
      expect(results).toEqual(traced.map(() => ({ verdict: "accepted", undecided: [] })));
    });

    for (const [at, [what, bug]] of Object.entries(bugs).entries())
      it(`has its planted bug detected: ${what}`, slowIf(at > 0), async () => {
        await (bug.by === "simulation" ? checks.findInSimulation(bug) : checks.findInLockstep(bug));
      });
  });
}
