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
