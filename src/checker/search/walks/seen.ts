/**
 * The set of states that random walks have visited, stored as pairs of 32-bit hashes in an open-addressing table. It is
 * used only for counting, so a collision can lower a statistic by one but never affects a verdict.
 *
 * A table that may not grow keeps a sample instead: only the states whose hash starts with a zero bit, then with two, and
 * so on. The count is then an estimate, which does not depend on the order of the states.
 */

const initialSlots = 1 << 12;

export class SeenStates {
  /** Pairs of hashes. (0, 0) marks an empty slot. */
  #slots = new Uint32Array(2 * initialSlots);
  #size = 0;
  /** The number of leading zero bits that the hash of a kept state has. */
  #zeros = 0;
  readonly #maxBytes: number;

  constructor(maxBytes = Infinity) {
    this.#maxBytes = maxBytes;
  }

  get size(): number {
    return this.#size * 2 ** this.#zeros;
  }

  /** Adds a state's hashes and returns whether they are new and kept. */
  add(high: number, low: number): boolean {
    if (Math.clz32(high) < this.#zeros) return false;
    const safe = (high | low) === 0 ? 1 : low >>> 0;
    const slot = this.#find(high >>> 0, safe);
    if (this.#slots[slot] !== 0 || this.#slots[slot + 1] !== 0) return false;
    this.#slots[slot] = high;
    this.#slots[slot + 1] = safe;
    this.#size += 1;
    if (this.#size * 4 > this.#slots.length) this.#rebuild();
    return true;
  }

  #find(high: number, low: number): number {
    const mask = this.#slots.length / 2 - 1;
    for (let slot = (low ^ (high >>> 7)) & mask; ; slot = (slot + 1) & mask) {
      const [first, second] = [this.#slots[2 * slot], this.#slots[2 * slot + 1]];
      if ((first === 0 && second === 0) || (first === high && second === low)) return 2 * slot;
    }
  }

  #rebuild(): void {
    const before = this.#slots;
    // Two tables of the new size exist while it is rebuilt.
    const mayGrow = 4 * before.byteLength <= this.#maxBytes;
    if (!mayGrow) this.#zeros += 1;
    this.#slots = new Uint32Array(before.length * (mayGrow ? 2 : 1));
    this.#size = 0;
    for (let at = 0; at < before.length; at += 2) {
      const [high = 0, low = 0] = [before[at], before[at + 1]];
      if (high !== 0 || low !== 0) this.add(high, low);
    }
  }
}

/** Returns two 32-bit hashes of a state's words. */
export function hashes(words: Uint32Array): readonly [number, number] {
  let [first, second] = [0x2545f491, 0x9e3779b9];
  for (const word of words) {
    first = Math.imul(first ^ word, 0x85ebca6b);
    first ^= first >>> 15;
    second = Math.imul(second + word, 0xc2b2ae35);
    second = (second << 13) | (second >>> 19);
  }
  first = Math.imul(first ^ (first >>> 13), 0x27d4eb2f);
  second = Math.imul(second ^ (second >>> 16), 0x165667b1);
  return [(first ^ (first >>> 16)) >>> 0, (second ^ (second >>> 15)) >>> 0];
}
