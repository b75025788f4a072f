/**
 * Seeds the random numbers of a walk. They depend only on the seed and the walk's number, so a walk is the same
 * whichever worker runs it.
 */
import { sfc32 } from "../../../base/random/index.ts";

/** Returns an integer in `[0, bound)`, uniform up to a bias of bound / 2³². */
export type Generator = (bound: number) => number;

const warmUp = 15;

/** The initial words of the generator for walk number `walk`. */
export const seedWordsOf = (seed: number, walk: number): readonly [number, number, number] => [
  seed,
  Math.floor(seed / 2 ** 32) ^ 0x9e3779b9,
  walk,
];

/** Creates the generator for walk number `walk`. */
export function createGenerator(seed: number, walk: number): Generator {
  const next = sfc32(seedWordsOf(seed, walk), warmUp);
  return (bound) => Math.floor((next() / 2 ** 32) * bound);
}
