/**
 * Computes the random numbers with which a walk samples large ranges in a state. They depend only on the seed, the state
 * and a salt that is recorded with the walk, so the interpreter can repeat them. The walk's own generator is not used,
 * so a walk that samples nothing is unaffected.
 */
import { sfc32 } from "../../../base/random/index.ts";
import { hashes } from "./seen.ts";

const warmUp = 15;

/**
 * Returns `count` integers below 2⁵³. Of every four, two are uniform. The others have a random number of digits, so that
 * small amounts, and those near the end of a range, are likely too.
 */
export function randomsOf(seed: number, salt: number, words: Uint32Array, count: number): readonly number[] {
  const [high, low] = hashes(words);
  const next = sfc32([high ^ seed, low ^ Math.floor(seed / 2 ** 32), salt], warmUp);
  const randoms: number[] = [];
  while (randoms.length < count)
    randoms.push(randoms.length % 4 < 2 ? (next() >>> 11) * 2 ** 32 + next() : next() >>> (8 + (next() % 24)));
  return randoms;
}
