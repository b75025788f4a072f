/**
 * Divides a long list of cases, or an endless supply of random inputs, between two tiers. A `*.suite.ts` file declares
 * its tests for a given `Sample`. A unit or integration test calls it with `standardSample`, and a file in
 * `test/extended/samples` with `extendedSample`. The two samples share no case and no seed.
 */
import { createHash } from "node:crypto";

export interface Sample {
  readonly isExtended: boolean;
  /** Returns the seed to use in place of `number`, which must be below 100,000. */
  seed(number: number): number;
  /** Returns `count` different seeds. */
  seeds(count: number): readonly number[];
  /**
   * Returns about one in `oneOf` of the cases, or in the extended sample all the others. The choice depends only on a
   * case's name, so adding a case does not move any other. Throws if none is chosen.
   */
  cases<Case>(all: readonly Case[], oneOf: number, nameOf?: (one: Case) => string): readonly Case[];
}

/** The seed of this run, from which all others derive. It is 1 unless `LOCKSTEP_SEED` is set. */
export const runSeed = Number(process.env.LOCKSTEP_SEED ?? 1);
if (!Number.isSafeInteger(runSeed) || runSeed < 0)
  throw new Error(`LOCKSTEP_SEED must be a non-negative integer, not \`${process.env.LOCKSTEP_SEED}\``);

/** Maps a name to one of `count` buckets, numbered from 0. */
export const bucketOf = (name: string, count: number): number =>
  createHash("sha256").update(name).digest().readUInt32BE() % count;

function createSample(isExtended: boolean): Sample {
  const seed = (number: number) => (100_000 * (2 * (runSeed - 1) + Number(isExtended)) + number) & 0x7fff_ffff;
  return {
    isExtended,
    seed,
    seeds: (count) => Array.from({ length: count }, (_, at) => seed(at + 1)),
    cases(all, oneOf, nameOf = String) {
      const chosen = all.filter((one) => (bucketOf(nameOf(one), oneOf) === 0) !== isExtended);
      if (chosen.length === 0) throw new Error(`a sample of one in ${oneOf} leaves a tier none of ${all.length} cases`);
      return chosen;
    },
  };
}

export const standardSample = createSample(false);
export const extendedSample = createSample(true);
