/**
 * Seeds the random numbers of a walk. They depend only on the seed and the walk's number, so a walk is the same
 * whichever worker runs it.
 */
import { sfc32 } from "../../../base/random/index.ts";

/** Returns an integer in `[0, bound)`, uniform up to a bias of bound / 2³². */
export type Generator = (bound: number) => number;

const warmUp = 15;

/** Creates the generator for walk number `walk`. */
export function createGenerator(seed: number, walk: number): Generator {
  const next = sfc32([seed, Math.floor(seed / 2 ** 32) ^ 0x9e3779b9, walk], warmUp);
  return (bound) => Math.floor((next() / 2 ** 32) * bound);
}
