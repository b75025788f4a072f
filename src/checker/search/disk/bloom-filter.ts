/**
 * A blocked Bloom filter over the fingerprints on disk. It only saves disk reads: a state that it rules out is
 * certainly new. A fingerprint sets two bits in each of the four words of one block, so a query costs one cache miss.
 * Blocks are in fingerprint order, so a sorted run is added sequentially. With less than about one byte of memory per
 * state, it is saturated, and every full table costs a scan of all runs.
 */

const twoBits = (bits: number): number => (1 << bits) | (1 << (bits >> 5));

export class BloomFilter {
  readonly #words: Int32Array;
  readonly #scale: number;

  constructor(bytes: number) {
    const blocks = Math.floor(bytes / 16);
    this.#words = new Int32Array(4 * blocks);
    this.#scale = blocks / 2 ** 32;
  }

  get bytes(): number {
    return this.#words.byteLength;
  }

  /** Adds fingerprints of three words each. */
  add(fingerprints: Int32Array, count: number): void {
    const words = this.#words;
    for (let from = 0; from < 3 * count; from += 3) {
      const at = this.#blockOf(fingerprints[from]!);
      const middle = fingerprints[from + 1]!;
      const low = fingerprints[from + 2]!;
      words[at]! |= twoBits(low);
      words[at + 1]! |= twoBits(low >> 10);
      words[at + 2]! |= twoBits(low >> 20);
      words[at + 3]! |= twoBits(middle >> 20);
    }
  }

  /** Loads a fingerprint's block. Calling this for several fingerprints lets their cache misses overlap. */
  prefetch(high: number): number {
    return this.#words[this.#blockOf(high)]!;
  }

  mayContain(high: number, middle: number, low: number): boolean {
    const words = this.#words;
    const at = this.#blockOf(high);
    const missing =
      (twoBits(low) & ~words[at]!) |
      (twoBits(low >> 10) & ~words[at + 1]!) |
      (twoBits(low >> 20) & ~words[at + 2]!) |
      (twoBits(middle >> 20) & ~words[at + 3]!);
    return missing === 0;
  }

  #blockOf(high: number): number {
    return ((high + 2 ** 31) * this.#scale) << 2;
  }
}
