/**
 * A run: a file of fingerprints of three little-endian int32 each, sorted by the first. Memory holds only the first word
 * of each block, which is enough to read just the blocks that a lookup needs.
 */
import { bytesOf } from "./spool.ts";
import type { SearchStorage } from "./storage.ts";

export const fingerprintBytes = 12;

export interface SavedRun {
  readonly name: string;
  /** The number of fingerprints. */
  readonly length: number;
}

/**
 * A lookup reads through a gap between two blocks if that is cheaper than a second read. A large run is probably not in
 * the page cache, where a second read costs much more.
 */
const maxGapBytes = (runBytes: number): number => (runBytes > 2 ** 28 ? 2 ** 17 : 2 ** 13);

export class Run implements SavedRun {
  readonly name: string;
  readonly length: number;
  readonly #storage: SearchStorage;
  readonly #blockLength: number;
  /** The first word of each block. */
  readonly #firsts: Int32Array;
  /** The number of fingerprints that `#firsts` covers so far. */
  #indexed = 0;

  /** The run must be filled with `append`, or an existing one with `index`, before it is searched. */
  constructor(storage: SearchStorage, { name, length }: SavedRun, blockLength: number) {
    this.name = name;
    this.length = length;
    this.#storage = storage;
    this.#blockLength = blockLength;
    this.#firsts = new Int32Array(Math.ceil(length / blockLength));
  }

  append(fingerprints: Int32Array, count: number): void {
    this.#storage.append(this.name, bytesOf(fingerprints, count * fingerprintBytes));
    this.index(fingerprints, count);
  }

  /** Indexes the next `count` fingerprints of the file. */
  index(fingerprints: Int32Array, count: number): void {
    const size = this.#blockLength;
    for (let block = Math.ceil(this.#indexed / size); block * size < this.#indexed + count; block++)
      this.#firsts[block] = fingerprints[3 * (block * size - this.#indexed)]!;
    this.#indexed += count;
  }

  /** Reads fingerprints from index `first` on, at most `maxCount`, and returns their count. */
  read(first: number, into: Int32Array, maxCount = into.length / 3): number {
    const count = Math.min(maxCount, this.length - first);
    if (count > 0) this.#storage.read(this.name, first * fingerprintBytes, bytesOf(into, count * fingerprintBytes));
    return count;
  }

  /**
   * Sets `found[i]` for each suspect that is in this run. Suspects have four words each and are sorted. Many suspects
   * make this a sequential scan, and few make it a read of one block each. `window` must hold at least one block.
   */
  find(suspects: Int32Array, count: number, found: Uint8Array, window: Int32Array): void {
    const size = this.#blockLength;
    const firsts = this.#firsts;
    let block = 0;
    // The window holds `loaded` fingerprints from index `start` on.
    let start = 0;
    let loaded = 0;
    for (let index = 0; index < count; index++) {
      if (found[index] !== 0) continue;
      const high = suspects[4 * index]!;
      block = this.#blockOf(high, block);
      const first = block * size;
      const length = Math.min(size, this.length - first);
      if (first < start || first + length > start + loaded) {
        start = first;
        loaded = this.read(start, window, size * this.#blocksToRead(suspects, index, count, block, window.length / 3));
      }
      // Fingerprints are uniformly distributed, so interpolation lands close to the right one.
      const lowest = firsts[block]!;
      const highest = block + 1 < firsts.length ? firsts[block + 1]! : 2 ** 31;
      const guess = Math.max(0, Math.min(length - 1, (((high - lowest) / (highest - lowest + 1)) * length) | 0));
      const base = 3 * (first - start);
      let at = base + 3 * guess;
      while (at > base && window[at]! >= high) at -= 3;
      for (; ; at += 3) {
        if (at === 3 * loaded) {
          start += loaded;
          loaded = this.read(start, window, size);
          at = 0;
          if (loaded === 0) break;
        }
        if (window[at]! < high) continue;
        if (window[at]! > high) break;
        if (window[at + 1] !== suspects[4 * index + 1] || window[at + 2] !== suspects[4 * index + 2]) continue;
        found[index] = 1;
        break;
      }
    }
  }

  /** Returns the last block that starts below `high`, or `from` if no later one does. Uses exponential search. */
  #blockOf(high: number, from: number): number {
    const firsts = this.#firsts;
    let block = from;
    let step = 1;
    for (; block + step < firsts.length && firsts[block + step]! < high; step <<= 1) block += step;
    for (step >>= 1; step > 0; step >>= 1)
      if (block + step < firsts.length && firsts[block + step]! < high) block += step;
    return block;
  }

  /** Returns how many blocks to read from `first` on, so that the read also serves the suspects after `index`. */
  #blocksToRead(suspects: Int32Array, index: number, count: number, first: number, maxLength: number): number {
    const size = this.#blockLength;
    const maxGap = 1 + maxGapBytes(this.length * fingerprintBytes) / (size * fingerprintBytes);
    let last = first;
    for (let next = index + 1; next < count; next++) {
      const block = this.#blockOf(suspects[4 * next]!, last);
      if (block - last > maxGap || (block + 1 - first) * size > maxLength) break;
      last = block;
    }
    return last + 1 - first;
  }
}

/** Merges two runs into `target`, using three buffers of equal size. Yields after each write. */
export function* merge(left: Run, right: Run, target: Run, buffers: readonly Int32Array[]): Generator<void> {
  const output = buffers[2]!;
  const readers = [left, right].map((run, at): Reader => ({ run, words: buffers[at]!, at: 0, end: 0, next: 0 }));
  for (let done = 0; done < target.length; ) {
    const wanted = Math.min(output.length, 3 * (target.length - done));
    for (let length = 0; length < wanted; ) {
      const [one, other] = readers.filter(refill) as [Reader, Reader?];
      if (other) length = mergeBuffers(one, other, output, length, wanted);
      else {
        const count = Math.min(wanted - length, one.end - one.at);
        output.set(one.words.subarray(one.at, one.at + count), length);
        one.at += count;
        length += count;
      }
    }
    target.append(output, wanted / 3);
    done += wanted / 3;
    yield;
  }
}

/** `words` has unread fingerprints from `at` to `end`, and the run continues at index `next`. */
interface Reader {
  readonly run: Run;
  readonly words: Int32Array;
  at: number;
  end: number;
  next: number;
}

/** Reads on if the buffer is used up. Returns false at the end of the run. */
function refill(reader: Reader): boolean {
  if (reader.at < reader.end) return true;
  const count = reader.run.read(reader.next, reader.words);
  reader.at = 0;
  reader.end = 3 * count;
  reader.next += count;
  return count > 0;
}

/** Merges until a buffer is used up or the output reaches `end`. Returns the length of the output. */
function mergeBuffers(left: Reader, right: Reader, output: Int32Array, start: number, end: number): number {
  const { words: lefts, end: leftEnd } = left;
  const { words: rights, end: rightEnd } = right;
  let one = left.at;
  let other = right.at;
  let at = start;
  for (; at < end && one < leftEnd && other < rightEnd; at += 3) {
    // The comparison is unpredictable, so select with a mask rather than a branch.
    const mask = 0 - Number(lefts[one]! < rights[other]!);
    output[at] = (lefts[one]! & mask) | (rights[other]! & ~mask);
    output[at + 1] = (lefts[one + 1]! & mask) | (rights[other + 1]! & ~mask);
    output[at + 2] = (lefts[one + 2]! & mask) | (rights[other + 2]! & ~mask);
    one += 3 & mask;
    other += 3 & ~mask;
  }
  left.at = one;
  right.at = other;
  return at;
}
