/**
 * Tests that omitting any effect of a protocol's step, or adding one, is detected by the contract or by the comparison
 * with the model.
 */
import { lockstep, type Protocol } from "lockstep";
import { describe, expect, it } from "vitest";
import { searchesOf } from "../../fuzz/mutation/detectors.ts";
import { type EffectMutant, effectMutantsOf } from "../../fuzz/mutation/effects.ts";
import { subjects } from "../../unit/protocols/subjects.ts";

/**
 * Returns a function that runs the protocol's small searches on a mutant, and returns the first error message. Similar
 * mutants are adjacent, so the search that has detected one is tried first for the next.
 */
function detectorOf(protocol: Protocol, name: string) {
  const searches = searchesOf(protocol, name, false);
  const attempts = [300, 5000].flatMap((maxStates) => searches.map((search) => ({ search, maxStates })));
  return async ({ processes }: EffectMutant): Promise<string> => {
    for (const [at, { search, maxStates }] of attempts.entries())
      try {
        await lockstep({ ...search, goal: undefined }, processes, { maxStates, partial: true });
      } catch (problem) {
        attempts.unshift(...attempts.splice(at, 1));
        return (problem as Error).message;
      }
    return "nothing was found";
  };
}

const strict = Object.keys(subjects).filter((name) => subjects[name]!.mindsEveryEffect);

describe.each(strict)("each effect of a step of %s", (name) => {
  it("is detected when it is omitted or added", async () => {
    const { default: protocol }: { default: Protocol } = await import(`../../../src/protocols/${name}/index.ts`);
    const { mutationCount, survivors } = await effectMutantsOf(protocol, 5);
    expect(mutationCount).toBeGreaterThan(500);
    const findingOf = detectorOf(protocol, name);
    for (const slip of survivors)
      expect(await findingOf(slip), slip.name).toContain("the code takes a step that the model does not allow");
  });
});
