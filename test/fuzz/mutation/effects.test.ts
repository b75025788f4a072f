/**
 * Tests that omitting any effect of a protocol's step, or adding one, is detected by the contract or by the comparison
 * with the model.
 */
import { lockstep, type Protocol } from "lockstep";
import { describe, expect, it } from "vitest";
import { isFull, isSampled } from "../../sample.ts";
import { subjects } from "../../unit/protocols/subjects.ts";
import { searchesOf } from "./detectors.ts";
import { type EffectMutant, effectMutantsOf } from "./effects.ts";

/** Runs the protocol's small searches, first with a low limit, and returns the first error message. */
async function findingOf(protocol: Protocol, name: string, { processes }: EffectMutant): Promise<string> {
  for (const pairs of [300, 5000])
    for (const search of searchesOf(protocol, name, false))
      try {
        await lockstep({ ...search, goal: undefined }, processes, { pairs, partial: true });
      } catch (problem) {
        return (problem as Error).message;
      }
  return "nothing was found";
}

const strict = Object.keys(subjects).filter((name) => subjects[name]!.mindsEveryEffect);

describe.each(strict)("each effect of a step of %s", (name) => {
  it("is detected when it is omitted or added", async () => {
    const { default: protocol }: { default: Protocol } = await import(`../../../src/protocols/${name}/index.ts`);
    const { mutationCount, survivors } = await effectMutantsOf(protocol, isFull ? 5 : 1);
    expect(mutationCount).toBeGreaterThan(500);
    for (const [at, slip] of survivors.entries())
      if (isSampled(at + 1, 8))
        expect(await findingOf(protocol, name, slip), slip.name).toContain(
          "the code takes a step that the model does not allow",
        );
  });
});
