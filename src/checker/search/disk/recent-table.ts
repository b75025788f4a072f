/**
 * The in-memory part of the visited set of a disk-backed search: a hash table with linear probing. A slot has four words:
 *
 *     | fingerprint: high, middle, low | tag |
 *
 * The home slot is monotone in the high word, read as a signed number, and probing does not wrap around. So the entries
 * are almost sorted, and an insertion sort is enough to write them as a run.
 */
import type { BloomFilter } from "./bloom-filter.ts";

const empty = 0;
/** The tag of a fingerprint that is in a run. */
const saved = 1;
/** The tag of a new state's fingerprint that is not in a run yet. */
const unsaved = 2;
/**
 * A *suspect* may be in a run, according to the filter. Its tag is this plus the number of insertions between the last
 * `forgetSuspects` and its own.
 */
const firstSuspect = 3;

const maxLoadFactor = 0.75;
/** The number of slots after the last home slot. The very last one stays empty. */
const slackSlots = 64;
/** The number of lookups whose cache misses overlap. */
const batchSize = 128;
const cacheLineWords = 16;

/** Records of `stride` words, each with a fingerprint at `offset`. */
export interface Records {
  readonly words: Int32Array;
  readonly stride: number;
  readonly offset: number;
}

export class RecentTable {
  /** The number of entries that are not in a run, without the suspects. */
  unsavedCount = 0;
  suspectCount = 0;
  /** The number of insertions since the last `forgetSuspects`. */
  insertions = 0;
  /** Receives prefetched values, so that the loads are not optimized away. */
  sink = 0;
  readonly #maxSlots: number;
  /** Allocated at its maximum size. Pages take memory only once they are used. */
  readonly #words: Int32Array;
  /** The addresses of the suspects, if they are so few that finding them by a scan would be slow. */
  readonly #suspects: Int32Array;
  /** For the records of the current batch: their indices, and the addresses of their home slots. */
  readonly #indices = new Int32Array(batchSize);
  readonly #homes = new Int32Array(batchSize);
  #slots = 0;
  #room = 0;

  constructor(maxSlots: number) {
    this.#maxSlots = maxSlots;
    this.#words = new Int32Array(4 * (maxSlots + slackSlots) + cacheLineWords);
    this.#suspects = new Int32Array(Math.ceil(maxSlots / 64));
  }

  get bytes(): number {
    return 16 * this.#slots;
  }

  /** The number of entries that fit now. */
  get capacity(): number {
    return Math.floor(this.#slots * maxLoadFactor);
  }

  get maxCapacity(): number {
    return Math.floor(this.#maxSlots * maxLoadFactor);
  }

  get isFull(): boolean {
    return this.#room === 0;
  }

  /** The address after the last slot. */
  get end(): number {
    return 4 * (this.#slots + slackSlots);
  }

  /** Empties the table, and resizes it for `capacity` entries or as many as possible. */
  reset(capacity: number): void {
    this.#slots = capacity >= this.maxCapacity ? this.#maxSlots : Math.ceil(capacity / maxLoadFactor);
    this.#words.fill(0, 0, this.end);
    this.#room = this.capacity;
  }

  /**
   * Inserts the records from `from` to `to`, or until the table is full. Writes the indices of those that were absent to
   * `absent`, and returns the index at which it stopped. `insertions` counts the absent ones.
   */
  insert(records: Records, from: number, to: number, absent: Int32Array, filter: BloomFilter | undefined): number {
    const before = this.insertions;
    let index = from;
    while (index < to && this.#room > 0) {
      const length = Math.min(to - index, batchSize, this.#room);
      const count = this.#screen(records, index, length);
      const start = this.insertions - before;
      const done = this.#probe(records, count, absent, start);
      const inserted = this.insertions - before - start;
      this.#classify(inserted, filter);
      this.#room = done < count ? 0 : this.#room - inserted;
      index = done < count ? this.#indices[done]! : index + length;
    }
    return index;
  }

  /** Inserts distinct fingerprints of three words each from a run. Returns false if they do not fit. */
  load(fingerprints: Int32Array, count: number): boolean {
    const words = this.#words;
    const scale = this.#slots / 2 ** 32;
    const last = this.end - 4;
    if (count >= this.#room) return false;
    this.#room -= count;
    for (let from = 0; from < 3 * count; from += 3) {
      let at = ((fingerprints[from]! + 2 ** 31) * scale) << 2;
      while (words[at + 3] !== empty) at += 4;
      if (at === last) return false;
      words[at] = fingerprints[from]!;
      words[at + 1] = fingerprints[from + 1]!;
      words[at + 2] = fingerprints[from + 2]!;
      words[at + 3] = saved;
    }
    return true;
  }

  /** Returns the address of the first empty slot at or after `address`, or `end`. Entries are sorted across it. */
  boundaryAfter(address: number): number {
    let at = Math.min(address, this.end);
    while (at < this.end && this.#words[at + 3] !== empty) at += 4;
    return at;
  }

  /** Copies the unsaved fingerprints between two addresses in sorted order, marks them saved, and returns their count. */
  takeUnsaved(from: number, to: number, into: Int32Array): number {
    const words = this.#words;
    let length = 0;
    for (let at = from; at < to; at += 4) {
      if (words[at + 3] !== unsaved) continue;
      words[at + 3] = saved;
      const high = words[at]!;
      let gap = length;
      for (; gap > 0 && into[gap - 3]! > high; gap -= 3) {
        into[gap] = into[gap - 3]!;
        into[gap + 1] = into[gap - 2]!;
        into[gap + 2] = into[gap - 1]!;
      }
      into[gap] = high;
      into[gap + 1] = words[at + 1]!;
      into[gap + 2] = words[at + 2]!;
      length += 3;
    }
    this.unsavedCount -= length / 3;
    return length / 3;
  }

  /**
   * Copies the suspects to `into` piece by piece, and yields the size of each piece. A suspect is its fingerprint and
   * its address, and each piece is sorted.
   */
  *suspects(into: Int32Array): Generator<number> {
    const size = into.length / 4;
    if (this.suspectCount <= this.#suspects.length) {
      const addresses = this.#suspects.subarray(0, this.suspectCount).sort();
      for (let first = 0; first < addresses.length; first += size) {
        const count = Math.min(size, addresses.length - first);
        for (let at = 0; at < count; at++) this.#addSuspect(addresses[first + at]!, into, at);
        yield count;
      }
      return;
    }
    for (let at = 0, left = this.suspectCount; left > 0; left -= size) {
      const count = Math.min(size, left);
      at = this.#scanSuspects(at, into, count);
      yield count;
    }
  }

  /** Records whether the suspect at `address` is in a run. Returns which insertion it was. */
  settle(address: number, isInRun: boolean): number {
    const insertion = this.#words[address + 3]! - firstSuspect;
    this.#words[address + 3] = isInRun ? saved : unsaved;
    if (!isInRun) this.unsavedCount++;
    return insertion;
  }

  /** Call once all suspects have been settled. */
  forgetSuspects(): void {
    this.suspectCount = 0;
    this.insertions = 0;
  }

  /**
   * Lists the records of a batch that are not in their home slots, in `#indices` and `#homes`, and returns their count.
   * It does not branch on the table's content, and the loads come first, so the cache misses overlap.
   */
  #screen({ words: source, stride, offset }: Records, first: number, length: number): number {
    const words = this.#words;
    const homes = this.#homes;
    const indices = this.#indices;
    const scale = this.#slots / 2 ** 32;
    for (let at = 0, start = first * stride + offset; at < length; at++, start += stride)
      homes[at] = ((source[start]! + 2 ** 31) * scale) << 2;
    this.sink = prefetch(words, homes, length, 0);
    let count = 0;
    for (let at = 0, start = first * stride + offset; at < length; at++, start += stride) {
      const home = homes[at]!;
      // An empty slot never matches, because the first two words of a fingerprint are not both 0.
      const difference =
        (words[home]! ^ source[start]!) |
        (words[home + 1]! ^ source[start + 1]!) |
        (words[home + 2]! ^ source[start + 2]!);
      homes[count] = home;
      indices[count] = first + at;
      count += (difference | (0 - difference)) >>> 31;
    }
    this.sink = prefetch(words, homes, count, cacheLineWords);
    return count;
  }

  /**
   * Inserts the first `count` listed records that are absent, as suspects, and leaves their addresses in `#homes`.
   * Returns how many records it has handled, which is fewer only if a probe reached the end of the table.
   */
  #probe({ words: source, stride, offset }: Records, count: number, absent: Int32Array, from: number): number {
    const words = this.#words;
    const homes = this.#homes;
    const indices = this.#indices;
    const last = this.end - 4;
    const firstTag = firstSuspect + this.insertions;
    let inserted = 0;
    let done = 0;
    for (; done < count; done++) {
      const start = indices[done]! * stride + offset;
      const high = source[start]!;
      const middle = source[start + 1]!;
      const low = source[start + 2]!;
      const home = homes[done]!;
      let at = home;
      while (words[at + 3] !== empty && (words[at] !== high || words[at + 1] !== middle || words[at + 2] !== low))
        at += 4;
      if (words[at + 3] !== empty) continue;
      if (at === last) break;
      // Most lookups are for recent states, so a new entry takes over its home slot. Suspects keep their addresses.
      if (words[home + 3]! < firstSuspect) {
        words[at] = words[home]!;
        words[at + 1] = words[home + 1]!;
        words[at + 2] = words[home + 2]!;
        words[at + 3] = words[home + 3]!;
        at = home;
      }
      words[at] = high;
      words[at + 1] = middle;
      words[at + 2] = low;
      words[at + 3] = firstTag + inserted;
      absent[from + inserted] = indices[done]!;
      homes[inserted++] = at;
    }
    this.insertions += inserted;
    return done;
  }

  /** Decides which of the `count` entries just inserted remain suspects. */
  #classify(count: number, filter: BloomFilter | undefined): void {
    const words = this.#words;
    const addresses = this.#homes;
    let sink = 0;
    if (filter) for (let index = 0; index < count; index++) sink ^= filter.prefetch(words[addresses[index]!]!);
    this.sink = sink;
    for (let index = 0; index < count; index++) {
      const at = addresses[index]!;
      if (filter?.mayContain(words[at]!, words[at + 1]!, words[at + 2]!)) {
        if (this.suspectCount < this.#suspects.length) this.#suspects[this.suspectCount] = at;
        this.suspectCount++;
      } else {
        words[at + 3] = unsaved;
        this.unsavedCount++;
      }
    }
  }

  /** Copies the next `count` suspects, starting at the address `from`. Returns the address after the last. */
  #scanSuspects(from: number, into: Int32Array, count: number): number {
    const words = this.#words;
    let at = from;
    for (let found = 0; found < count; at += 4) if (words[at + 3]! >= firstSuspect) this.#addSuspect(at, into, found++);
    return at;
  }

  /** Inserts a suspect into the first `count` of `into`, which are sorted. */
  #addSuspect(address: number, into: Int32Array, count: number): void {
    const words = this.#words;
    const high = words[address]!;
    let gap = 4 * count;
    for (; gap > 0 && into[gap - 4]! > high; gap -= 4)
      for (let word = 0; word < 4; word++) into[gap + word] = into[gap - 4 + word]!;
    into[gap] = high;
    into[gap + 1] = words[address + 1]!;
    into[gap + 2] = words[address + 2]!;
    into[gap + 3] = address;
  }
}

/** Loads the words at `addresses` plus `offset`, four at a time. It may load up to three more, which is harmless. */
function prefetch(words: Int32Array, addresses: Int32Array, count: number, offset: number): number {
  let sink = 0;
  for (let at = 0; at < count; at += 4)
    sink ^=
      words[(addresses[at]! + offset) | 0]! ^
      words[(addresses[at + 1]! + offset) | 0]! ^
      words[(addresses[at + 2]! + offset) | 0]! ^
      words[(addresses[at + 3]! + offset) | 0]!;
  return sink;
}
