/**
 * The visited set of a disk-backed search: a table of recent fingerprints in memory, and sorted runs on disk.
 *
 * As long as the table holds every fingerprint, it decides alone. After it has first been emptied, a state that is not in
 * the table is accepted provisionally. If the Bloom filter cannot rule out that it is on disk, it is a *suspect*.
 * Suspects are looked up in the runs all at once (delayed duplicate detection: Stern and Dill, 1998).
 *
 * Long operations are generators, which yield regularly so that the caller can show progress.
 */
import { assert } from "../../../base/support/index.ts";
import { BloomFilter } from "./bloom-filter.ts";
import type { Budget } from "./budget.ts";
import { RecentTable, type Records } from "./recent-table.ts";
import { fingerprintBytes, merge, Run, type SavedRun } from "./run.ts";
import type { SearchStorage } from "./storage.ts";

export interface SavedVisitedSet {
  readonly runs: readonly SavedRun[];
  /** The number of runs created so far, which names the next one. */
  readonly created: number;
}

const initialCapacity = 2 ** 15;
const minBlockLength = 64;
/** Runs are merged only while there are more than this. */
const fewRuns = 8;

export class VisitedSet {
  readonly #storage: SearchStorage;
  readonly #budget: Budget;
  readonly #table: RecentTable;
  /** Undefined while the table holds every fingerprint. */
  #filter: BloomFilter | undefined;
  #runs: Run[];
  #created: number;
  readonly #buffers: readonly [Int32Array, Int32Array, Int32Array];
  readonly #suspects: Int32Array;
  readonly #found: Uint8Array;

  /** Call `open` before anything else. */
  constructor(storage: SearchStorage, budget: Budget, saved?: SavedVisitedSet) {
    this.#storage = storage;
    this.#budget = budget;
    this.#table = new RecentTable(budget.tableSlots);
    const buffer = () => new Int32Array(budget.bufferBytes / 4);
    this.#buffers = [buffer(), buffer(), buffer()];
    this.#suspects = buffer();
    this.#found = new Uint8Array(this.#suspects.length / 4);
    const runs = saved?.runs ?? [];
    this.#runs = runs.map((run) => new Run(storage, run, this.#blockLength(lengthOf(runs))));
    this.#created = saved?.created ?? 0;
  }

  /** The memory in use. */
  get bytes(): number {
    return this.#table.bytes + (this.#filter?.bytes ?? 0);
  }

  get suspectCount(): number {
    return this.#table.suspectCount;
  }

  /** Whether `makeRoom` must be called before anything more can be inserted. */
  get isFull(): boolean {
    return this.#table.isFull;
  }

  /** Reads the runs of a checkpoint, if any. */
  *open(): Generator<void> {
    const capacity = Math.max(initialCapacity, 2 * lengthOf(this.#runs));
    if (lengthOf(this.#runs) >= this.#table.maxCapacity) this.#filter = new BloomFilter(this.#budget.filterBytes);
    for (const [run, fingerprints, count] of this.#contents()) {
      run.index(fingerprints, count);
      this.#filter?.add(fingerprints, count);
      yield;
    }
    yield* this.#refill(capacity);
  }

  /**
   * Inserts the records from `from` to `to`, or until the set is full. Writes the indices of the accepted ones to
   * `accepted`, and returns their count and the index at which it stopped.
   */
  insert(records: Records, from: number, to: number, accepted: Int32Array): { count: number; next: number } {
    const before = this.#table.insertions;
    const next = this.#table.insert(records, from, to, accepted, this.#filter);
    return { count: this.#table.insertions - before, next };
  }

  /**
   * Looks up all suspects. Passes the numbers of the duplicates to `drop`, in ascending order and in pieces. The state
   * accepted last has the number `end - 1`.
   */
  *resolve(end: number, drop: (numbers: Float64Array) => void): Generator<void> {
    const [table, suspects, found] = [this.#table, this.#suspects, this.#found];
    let duplicates: Int32Array | undefined;
    if (table.suspectCount > 0)
      for (const count of table.suspects(suspects)) {
        found.fill(0, 0, count);
        // A duplicate is most likely recent, and once it is found, older runs are not read for it.
        for (const run of this.#runs.toReversed()) {
          run.find(suspects, count, found, this.#buffers[0]);
          yield;
        }
        if (found.subarray(0, count).includes(1)) duplicates ??= new Int32Array(Math.ceil(table.insertions / 32));
        this.#settle(count, duplicates);
      }
    if (duplicates) listBits(duplicates, end - table.insertions, new Float64Array(this.#buffers[0].buffer), drop);
    table.forgetSuspects();
  }

  /** Writes the fingerprints that are only in memory as a new run. There must be no suspects. */
  *save(): Generator<void, SavedVisitedSet> {
    const table = this.#table;
    assert(table.suspectCount === 0, "suspects are resolved before the table is written");
    if (table.unsavedCount > 0) {
      const run = this.#createRun(table.unsavedCount);
      // Half of the buffer is left for the entries up to the next empty slot.
      const step = 4 * Math.floor(this.#buffers[0].length / 6);
      for (let from = 0; table.unsavedCount > 0; ) {
        const to = table.boundaryAfter(from + step);
        const words = (3 * (to - from)) / 4;
        const buffer = words <= this.#buffers[0].length ? this.#buffers[0] : new Int32Array(words);
        const count = table.takeUnsaved(from, to, buffer);
        if (count > 0) run.append(buffer, count);
        this.#filter?.add(buffer, count);
        from = to;
        yield;
      }
      this.#runs.push(run);
    }
    return { runs: this.#runs.map(({ name, length }) => ({ name, length })), created: this.#created };
  }

  /** Enlarges the table, or empties it if it has its maximum size. There must be no suspects. */
  *makeRoom(): Generator<void> {
    yield* this.save();
    const { capacity, maxCapacity } = this.#table;
    const larger = capacity * (capacity < 2 ** 22 ? 4 : 2);
    // A last small step would not be worth reloading the table.
    if (capacity < maxCapacity) yield* this.#refill(2 * larger > maxCapacity ? maxCapacity : larger);
    else yield* this.#evict();
  }

  /** Merges runs of similar length, so that there are only logarithmically many. It may be abandoned at any yield. */
  *compact(): Generator<void> {
    for (let pair = this.#pairToMerge(); pair; pair = this.#pairToMerge()) {
      const [left, right] = pair;
      const run = this.#createRun(left.length + right.length);
      let obsolete: Run[] = [];
      try {
        for (const _write of merge(left, right, run, this.#buffers)) {
          obsolete = [run];
          yield;
        }
        this.#runs = this.#runs.filter((other) => other !== left).map((other) => (other === right ? run : other));
        obsolete = [left, right];
      } finally {
        for (const { name } of obsolete) this.#storage.remove(name);
      }
    }
  }

  /** Removes the runs, after the search has ended. */
  discard(): SavedVisitedSet {
    for (const { name } of this.#runs.splice(0)) this.#storage.remove(name);
    return { runs: [], created: this.#created };
  }

  /** Resets the table, and loads all runs into it if they fit with room to spare. Otherwise, the filter takes over. */
  *#refill(capacity: number): Generator<void> {
    const table = this.#table;
    table.reset(capacity);
    if (this.#filter) return;
    let fits = lengthOf(this.#runs) < 0.9 * table.capacity;
    if (fits)
      for (const [, fingerprints, count] of this.#contents()) {
        fits &&= table.load(fingerprints, count);
        yield;
      }
    if (!fits) yield* this.#evict();
  }

  /** Empties the table, whose entries must all be in runs. */
  *#evict(): Generator<void> {
    this.#table.reset(this.#table.maxCapacity);
    if (this.#filter) return;
    this.#filter = new BloomFilter(this.#budget.filterBytes);
    for (const [, fingerprints, count] of this.#contents()) {
      this.#filter.add(fingerprints, count);
      yield;
    }
  }

  *#contents(): Generator<[run: Run, fingerprints: Int32Array, count: number]> {
    const [buffer] = this.#buffers;
    for (const run of this.#runs)
      for (let first = 0; first < run.length; first += buffer.length / 3) yield [run, buffer, run.read(first, buffer)];
  }

  #settle(count: number, duplicates: Int32Array | undefined): void {
    for (let index = 0; index < count; index++) {
      const isDuplicate = this.#found[index] !== 0;
      const insertion = this.#table.settle(this.#suspects[4 * index + 3]!, isDuplicate);
      if (isDuplicate) duplicates![insertion >> 5]! |= 1 << insertion;
    }
  }

  #pairToMerge(): readonly [Run, Run] | undefined {
    if (this.#runs.length <= fewRuns) return undefined;
    // A merge needs disk space for its result until the next checkpoint, so very large ones are avoided.
    const maxLength = Math.max(2 ** 27, lengthOf(this.#runs) / 8);
    const runs = [...this.#runs].sort((one, other) => one.length - other.length);
    const at = runs.findIndex((run, index) => (runs[index + 1]?.length ?? Number.POSITIVE_INFINITY) < 1.9 * run.length);
    const [left, right] = [runs[at], runs[at + 1]];
    return left && right && left.length + right.length <= maxLength ? [left, right] : undefined;
  }

  #createRun(length: number): Run {
    const name = `run-${this.#created++}`;
    return new Run(this.#storage, { name, length }, this.#blockLength(lengthOf(this.#runs) + length));
  }

  /** Blocks grow with the set, so that their index stays within its budget. */
  #blockLength(total: number): number {
    const { indexBytes, bufferBytes } = this.#budget;
    return Math.min(bufferBytes / fingerprintBytes, Math.max(minBlockLength, Math.ceil((4 * total) / indexBytes)));
  }
}

const lengthOf = (runs: readonly SavedRun[]): number => runs.reduce((sum, { length }) => sum + length, 0);

/** Passes the indices of the set bits, plus `first`, to `take` in pieces that fit in `buffer`. */
function listBits(bits: Int32Array, first: number, buffer: Float64Array, take: (numbers: Float64Array) => void): void {
  let count = 0;
  for (let at = 0; at < bits.length; at++)
    for (let word = bits[at]!; word !== 0; word &= word - 1) {
      buffer[count++] = first + 32 * at + 31 - Math.clz32(word & -word);
      if (count < buffer.length) continue;
      take(buffer);
      count = 0;
    }
  take(buffer.subarray(0, count));
}
