/**
 * Random 64-bit keys for multilinear hashing, the sum of word × key over a state's words (Lemire and Kaser, "Strongly
 * universal string hashing is fast", 2014). A fingerprint is the high halves of two such sums with independent keys.
 * For any two different states, the probability of a collision over the choice of keys is 2⁻⁶⁴. The keys are
 * interleaved:
 *
 *     | word 0, sum 0 | word 0, sum 1 | word 1, sum 0 | ... | constant, sum 0 | constant, sum 1 |
 */
import { type Code, i64 } from "../wasm/instructions.ts";

/** The number of keys for a state: two per word, plus two additive constants. */
export const keyCount = (wordCount: number): number => 2 * wordCount + 2;

/** The byte offset of a word's key in sum 0 or 1. `word = wordCount` gives the additive constant. */
export const keyOffset = (word: number, sum: number): number => (word * 2 + sum) * 8;

/** Combines the high halves of two sums into a 64-bit fingerprint. */
export const halvesOf = (first: Code, second: Code): Code =>
  i64.or(i64.and(first, i64.const(0xffffffff00000000n)), i64.shrU(second, i64.const(32)));

/** Generates keys deterministically from a seed, with SplitMix64 (Steele, Lea and Flood, 2014). */
export function randomKeys(count: number, seed: number): BigUint64Array<ArrayBuffer> {
  const keys = new BigUint64Array(count);
  let state = BigInt.asUintN(64, BigInt(seed) * 0xd1342543de82ef95n + 0x2545f4914f6cdd1dn);
  for (let at = 0; at < keys.length; at++) {
    state = BigInt.asUintN(64, state + 0x9e3779b97f4a7c15n);
    let key = state;
    key = BigInt.asUintN(64, (key ^ (key >> 30n)) * 0xbf58476d1ce4e5b9n);
    key = BigInt.asUintN(64, (key ^ (key >> 27n)) * 0x94d049bb133111ebn);
    keys[at] = key ^ (key >> 31n);
  }
  return keys;
}
