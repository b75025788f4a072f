/**
 * The queue of a disk-backed search: the packed states of all levels in discovery order. A state's *number* is its index
 * in the queue. Duplicates are detected late, so a state may be *dropped* after it was added. The numbers of dropped
 * states form a second stream, in ascending order, and reading skips them.
 */
import { bytesOf, type SavedSpool, Spool } from "./spool.ts";
import type { SearchStorage } from "./storage.ts";

/** A position in the queue: a state's number, and how many states before it were dropped. */
export interface Cursor {
  readonly number: number;
  readonly dropped: number;
}

/** Consecutive states of the queue, without the dropped ones. The arrays are reused. */
export interface Chunk {
  readonly states: Int32Array;
  /** The number of each state, relative to `first`. */
  readonly offsets: Int32Array;
  count: number;
  first: number;
  /** The position after the chunk. */
  end: Cursor;
}

export interface SavedQueue {
  readonly states: SavedSpool;
  readonly dropped: SavedSpool;
}

const peekedWords = 2 ** 16;

export class StateQueue {
  readonly #wordCount: number;
  readonly #states: Spool;
  readonly #dropped: Spool;
  #numbers = new Float64Array(0);

  constructor(storage: SearchStorage, wordCount: number, bufferBytes: number, saved?: SavedQueue) {
    this.#wordCount = wordCount;
    this.#states = new Spool(storage, "queue", 2 * bufferBytes, saved?.states);
    this.#dropped = new Spool(storage, "dropped", bufferBytes / 4, saved?.dropped);
  }

  /** The position after the last state. */
  get end(): Cursor {
    return { number: this.#states.length / (4 * this.#wordCount), dropped: this.#dropped.length / 8 };
  }

  add(states: Int32Array, count: number): void {
    this.#states.append(bytesOf(states, 4 * count * this.#wordCount));
  }

  /** Drops states. Their numbers ascend, and exceed those of all states that were dropped or read before. */
  drop(numbers: Float64Array): void {
    this.#dropped.append(bytesOf(numbers));
  }

  /** Fills `chunk` with those of the `length` states at `from` that were not dropped. */
  read(from: Cursor, length: number, chunk: Chunk): void {
    const { states, offsets } = chunk;
    const words = this.#wordCount;
    this.#states.read(4 * words * from.number, bytesOf(states, 4 * words * length));
    const known = Math.min(length, this.#dropped.length / 8 - from.dropped);
    if (known > this.#numbers.length) this.#numbers = new Float64Array(offsets.length);
    const numbers = this.#numbers;
    if (known > 0) this.#dropped.read(8 * from.dropped, bytesOf(numbers, 8 * known));
    let skipped = 0;
    for (let at = 0; at < length; at++) {
      if (skipped < known && numbers[skipped] === from.number + at) {
        skipped++;
        continue;
      }
      const to = at - skipped;
      offsets[to] = at;
      if (skipped > 0) for (let word = 0; word < words; word++) states[to * words + word] = states[at * words + word]!;
    }
    chunk.count = length - skipped;
    chunk.first = from.number;
    chunk.end = { number: from.number + length, dropped: from.dropped + skipped };
  }

  /** Yields the words of the states in a range that were not dropped. Each chunk overwrites the previous one. */
  *peek(from: Cursor, end: number): Generator<Uint32Array> {
    const length = Math.ceil(peekedWords / this.#wordCount);
    const [states, offsets] = [new Int32Array(length * this.#wordCount), new Int32Array(length)];
    const chunk: Chunk = { states, offsets, count: 0, first: 0, end: from };
    while (chunk.end.number < end) {
      this.read(chunk.end, Math.min(length, end - chunk.end.number), chunk);
      yield new Uint32Array(states.buffer, 0, chunk.count * this.#wordCount);
    }
  }

  discardBefore({ number, dropped }: Cursor): void {
    this.#states.discardBefore(4 * this.#wordCount * number);
    this.#dropped.discardBefore(8 * dropped);
  }

  save(): SavedQueue {
    return { states: this.#states.save(), dropped: this.#dropped.save() };
  }
}
