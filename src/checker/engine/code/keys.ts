/**
 * Random 64-bit keys of sums over the words of a state, *word × key*: multilinear hashes (Lemire and Kaser, "Strongly universal
 * string hashing is fast", 2014). The high halves of two such sums with keys of their own are equal for two different states with
 * probability 2⁻⁶⁴ over the choice of the keys, whatever the states are.
 */
import { type Code, i64 } from "../wasm/instructions.ts";

/** For a state of `wordCount` words: two keys for each, then two that are added. */
export const keyCount = (wordCount: number): number => 2 * wordCount + 2;

/** Of the key of a word in one of the two sums, from the first one on; of the number that is added, behind the last word. */
export const keyOffset = (word: number, sum: number): number => (word * 2 + sum) * 8;

/** What counts of two sums: the high half of each. */
export const halvesOf = (first: Code, second: Code): Code =>
  i64.or(i64.and(first, i64.const(0xffffffff00000000n)), i64.shrU(second, i64.const(32)));

/** So many random keys, always the same for a seed (SplitMix64; Steele, Lea and Flood, 2014). */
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
