/**
 * Better hash functions for Immutable's sets and maps. Immutable sums the hashes of the elements, and a small number
 * hashes to itself, so all sets of numbers with the same sum collide, and lookups in a set of sets or maps take linear
 * time. These functions mix each element's hash first. The sum is still independent of order.
 */
import { hash, Map as ImmutableMap, Set as ImmutableSet } from "immutable";

/** The MurmurHash3 finalizer, in which every input bit affects every output bit. */
function mixed(value: number): number {
  let bits = value ^ (value >>> 16);
  bits = Math.imul(bits, 0x85ebca6b);
  bits ^= bits >>> 13;
  bits = Math.imul(bits, 0xc2b2ae35);
  return bits ^ (bits >>> 16);
}

/** The field in which Immutable caches a hash. It compares this field before comparing contents. */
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

/**
 * Installs the hash functions for all Immutable collections in this process. Call it before any collections are
 * compared.
 */
export function installHashFunctions(): void {
  if (ImmutableSet.prototype.hashCode === hashOfSet) return;
  Object.assign(ImmutableSet.prototype, { hashCode: hashOfSet });
  Object.assign(ImmutableMap.prototype, { hashCode: hashOfMap });
}
