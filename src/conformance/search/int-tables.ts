/**
 * Collections of 32-bit integers in typed arrays. The lists grow by pages, so growing never copies their contents or
 * needs twice their memory.
 */

const pageBits = 12;
const pageSize = 1 << pageBits;
const pageMask = pageSize - 1;

/** An array of integers that grows on demand. Elements that were never set are 0. */
export class IntList {
  readonly #pages: Int32Array[] = [];

  get(index: number): number {
    const page = index >>> pageBits;
    return page < this.#pages.length ? this.#pages[page]![index & pageMask]! : 0;
  }

  set(index: number, value: number): void {
    const page = index >>> pageBits;
    while (page >= this.#pages.length) this.#pages.push(new Int32Array(pageSize));
    this.#pages[page]![index & pageMask] = value;
  }
}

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

  /** Returns the number of a tuple, adding it if it is new. Elements beyond the set's width are ignored. */
  intern(tuple: Int32Array): number {
    const width = this.#width;
    const buckets = this.#buckets;
    const mask = buckets.length - 1;
    let hash = 0;
    for (let at = 0; at < width; at++) {
      hash = Math.imul(hash ^ tuple[at]!, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    let bucket = (hash << 1) & mask;
    for (; buckets[bucket + 1] !== 0; bucket = (bucket + 2) & mask) {
      if (buckets[bucket] !== hash) continue;
      const index = buckets[bucket + 1]! - 1;
      const page = this.#pages[index >>> pageBits]!;
      const start = (index & pageMask) * width;
      let at = 0;
      while (at < width && page[start + at] === tuple[at]) at++;
      if (at === width) return index;
    }
    return this.#append(tuple, hash, bucket);
  }

  /** Copies a tuple to the start of `into`. */
  read(index: number, into: Int32Array): void {
    const width = this.#width;
    const page = this.#pages[index >>> pageBits]!;
    const start = (index & pageMask) * width;
    for (let at = 0; at < width; at++) into[at] = page[start + at]!;
  }

  #append(tuple: Int32Array, hash: number, bucket: number): number {
    const width = this.#width;
    const index = this.size++;
    if ((index & pageMask) === 0) this.#pages.push(new Int32Array(pageSize * width));
    const page = this.#pages[index >>> pageBits]!;
    const start = (index & pageMask) * width;
    for (let at = 0; at < width; at++) page[start + at] = tuple[at]!;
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

/** Memoizes a function of two non-negative integers whose result is one too. */
export class PairMemo {
  readonly #compute: (first: number, second: number) => number;
  /** Open addressing. A bucket is `[first + 1, second, result, unused]`. */
  #buckets = new Int32Array(256);
  #size = 0;

  constructor(compute: (first: number, second: number) => number) {
    this.#compute = compute;
  }

  get(first: number, second: number): number {
    const buckets = this.#buckets;
    const bucket = bucketOf(buckets, first + 1, second);
    return buckets[bucket] === 0 ? this.#add(first, second) : buckets[bucket + 2]!;
  }

  #add(first: number, second: number): number {
    const result = this.#compute(first, second);
    if (++this.#size * 8 > this.#buckets.length) {
      const old = this.#buckets;
      this.#buckets = new Int32Array(old.length * 2);
      for (let at = 0; at < old.length; at += 4) if (old[at] !== 0) this.#put(old[at]!, old[at + 1]!, old[at + 2]!);
    }
    this.#put(first + 1, second, result);
    return result;
  }

  #put(first: number, second: number, result: number): void {
    const buckets = this.#buckets;
    const bucket = bucketOf(buckets, first, second);
    buckets[bucket] = first;
    buckets[bucket + 1] = second;
    buckets[bucket + 2] = result;
  }
}

/** Returns the bucket of a `PairMemo` that holds this key, or the empty one where it belongs. */
function bucketOf(buckets: Int32Array, first: number, second: number): number {
  const mask = buckets.length - 1;
  const hash = Math.imul(Math.imul(first, 0x9e3779b1) ^ second, 0x85ebca6b);
  let bucket = ((hash ^ (hash >>> 15)) << 2) & mask;
  while (buckets[bucket] !== 0 && (buckets[bucket] !== first || buckets[bucket + 1] !== second))
    bucket = (bucket + 4) & mask;
  return bucket;
}

/** Numbers values from 0 in the order of insertion, identifying them by a string. */
export class Interner<Value> {
  readonly values: Value[] = [];
  readonly #ids = new Map<string, number>();

  /** `create` is called with the new id if the key is new. */
  idOf(key: string, create: (id: number) => Value): number {
    let id = this.#ids.get(key);
    if (id === undefined) {
      id = this.values.length;
      this.values.push(create(id));
      this.#ids.set(key, id);
    }
    return id;
  }

  intern(key: string, create: (id: number) => Value): Value {
    return this.values[this.idOf(key, create)]!;
  }
}
