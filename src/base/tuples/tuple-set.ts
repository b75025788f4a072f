/** Interns tuples of 32-bit words, such as states. They are stored in pages, so growing never copies them. */

type Words = Int32Array | Uint32Array;

const pageBits = 10;
const pageSize = 1 << pageBits;
const pageMask = pageSize - 1;

/**
 * A set of tuples of equal length, numbered from 0 in the order of insertion.
 *
 *     buckets  [ hash, number + 1 ] [ 0, 0 ] [ hash, number + 1 ] …    open addressing with linear probing
 *     pages    [ tuple 0 ] [ tuple 1 ] [ tuple 2 ] …
 *
 * A bucket keeps the hash, so that probing and resizing need not read the tuples.
 */
export class TupleSet {
  size = 0;
  readonly #width: number;
  readonly #pages: Int32Array[] = [];
  #buckets = new Int32Array(64);

  constructor(width: number) {
    this.#width = width;
  }

  /** The peak memory use during the next resize, when the old and new buckets both exist. */
  get bytes(): number {
    return 4 * this.#pages.length * pageSize * this.#width + 3 * this.#buckets.byteLength;
  }

  /** Returns the number of the tuple that starts at index `from`, adding it if it is new. */
  intern(words: Words, from = 0): number {
    const hash = hashOf(words, from, this.#width);
    const bucket = this.#find(words, from, hash);
    const entry = this.#buckets[bucket + 1]!;
    return entry === 0 ? this.#append(words, from, hash, bucket) : entry - 1;
  }

  /** Like `intern`, for consecutive tuples. */
  internAll(words: Words): Uint32Array {
    const numbers = new Uint32Array(words.length / this.#width);
    for (let at = 0; at < numbers.length; at++) numbers[at] = this.intern(words, at * this.#width);
    return numbers;
  }

  /** Adds a tuple and returns whether it is new. */
  add(tuple: Words): boolean {
    const before = this.size;
    return this.intern(tuple) === before;
  }

  /** Returns the number of a tuple, or undefined if it is absent. */
  lookUp(tuple: Words): number | undefined {
    const entry = this.#buckets[this.#find(tuple, 0, hashOf(tuple, 0, this.#width)) + 1]!;
    return entry === 0 ? undefined : entry - 1;
  }

  /** Returns an unsigned view of a tuple. */
  row(index: number): Uint32Array {
    return new Uint32Array(this.#pages[index >>> pageBits]!.buffer, 4 * (index & pageMask) * this.#width, this.#width);
  }

  /** Returns a copy of the tuples from number `first` on, concatenated. */
  wordsFrom(first: number): Uint32Array {
    const words = new Uint32Array((this.size - first) * this.#width);
    for (let index = first; index < this.size; index++) words.set(this.row(index), (index - first) * this.#width);
    return words;
  }

  /** Copies a tuple to the start of `into`. */
  read(index: number, into: Int32Array): void {
    const width = this.#width;
    const page = this.#pages[index >>> pageBits]!;
    const start = (index & pageMask) * width;
    for (let at = 0; at < width; at++) into[at] = page[start + at]!;
  }

  /** Returns the bucket that holds a tuple, or the empty one where it belongs. */
  #find(words: Words, from: number, hash: number): number {
    const width = this.#width;
    const buckets = this.#buckets;
    const mask = buckets.length - 1;
    let bucket = (hash << 1) & mask;
    for (; buckets[bucket + 1] !== 0; bucket = (bucket + 2) & mask) {
      if (buckets[bucket] !== hash) continue;
      const index = buckets[bucket + 1]! - 1;
      const page = this.#pages[index >>> pageBits]!;
      const start = (index & pageMask) * width;
      let at = 0;
      while (at < width && page[start + at] === (words[from + at]! | 0)) at++;
      if (at === width) break;
    }
    return bucket;
  }

  #append(words: Words, from: number, hash: number, bucket: number): number {
    const width = this.#width;
    const index = this.size++;
    if ((index & pageMask) === 0) this.#pages.push(new Int32Array(pageSize * width));
    const page = this.#pages[index >>> pageBits]!;
    const start = (index & pageMask) * width;
    for (let at = 0; at < width; at++) page[start + at] = words[from + at]!;
    this.#buckets[bucket] = hash;
    this.#buckets[bucket + 1] = index + 1;
    // At most three quarters of the buckets are in use.
    if (this.size * 8 > this.#buckets.length * 3) this.#grow();
    return index;
  }

  #grow(): void {
    const old = this.#buckets;
    const buckets = new Int32Array(old.length * 2);
    const mask = buckets.length - 1;
    for (let at = 0; at < old.length; at += 2) {
      if (old[at + 1] === 0) continue;
      let bucket = (old[at]! << 1) & mask;
      while (buckets[bucket + 1] !== 0) bucket = (bucket + 2) & mask;
      buckets[bucket] = old[at]!;
      buckets[bucket + 1] = old[at + 1]!;
    }
    this.#buckets = buckets;
  }
}

function hashOf(words: Words, from: number, width: number): number {
  let hash = 0;
  for (let at = 0; at < width; at++) {
    hash = Math.imul(hash ^ words[from + at]!, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}
