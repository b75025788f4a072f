/**
 * Hashes of sets and maps that tell them apart. Immutable adds up the hashes of the elements, and the hash of a small number
 * is the number: so all sets of numbers with the same sum are alike to it, and a set of sets, or of maps, is looked up one by
 * one. Here each element is mixed first; the sum still does not depend on the order.
 */
import { hash, Map as ImmutableMap, Set as ImmutableSet } from "immutable";

/** The last step of MurmurHash3: every bit counts for every other. */
function mixed(value: number): number {
  let bits = value ^ (value >>> 16);
  bits = Math.imul(bits, 0x85ebca6b);
  bits ^= bits >>> 13;
  bits = Math.imul(bits, 0xc2b2ae35);
  return bits ^ (bits >>> 16);
}

/** Immutable's own field, which it looks at before it compares. */
interface Hashed {
  __hash?: number;
}

function hashOfSet(this: ImmutableSet<unknown> & Hashed): number {
  if (this.__hash === undefined) {
    let sum = this.size;
    for (const item of this) sum = (sum + mixed(hash(item) + 1)) | 0;
    this.__hash = sum;
  }
  return this.__hash;
}

function hashOfMap(this: ImmutableMap<unknown, unknown> & Hashed): number {
  if (this.__hash === undefined) {
    let sum = this.size;
    for (const [key, value] of this) sum = (sum + mixed(mixed(hash(key) + 1) ^ hash(value))) | 0;
    this.__hash = sum;
  }
  return this.__hash;
}

/** From now on, for all collections of this process: to be called before any are compared. */
export function hashWell(): void {
  if (ImmutableSet.prototype.hashCode === hashOfSet) return;
  Object.assign(ImmutableSet.prototype, { hashCode: hashOfSet });
  Object.assign(ImmutableMap.prototype, { hashCode: hashOfMap });
}
