/**
 * The frontier of the breadth-first search: full states, stored in chunks in shared memory. There are two queues of
 * chunks. Workers claim chunks from the current level's queue and append chunks of new states to the other. A chunk is
 * freed as soon as it has been read, so two adjacent levels are never both held in full.
 *
 * The queues follow the control block, as int32 slots:
 *
 *     | length 0 | claimed 0 | length 1 | claimed 1 |   header
 *     | free list: maxChunks chunk numbers          |
 *     | queue 0:   maxChunks entries                |   entry: chunk number, bytes used,
 *     | queue 1:   maxChunks entries                |          first state number, stride
 */

import { assert } from "../../../base/support/index.ts";
import { maxPages, pageBytes } from "../../engine/index.ts";
import { type ControlBlock, controlInts } from "./control-block.ts";

/** The number of chunks by which a memory grows at a time. */
const growth = 16;

/** An arithmetic sequence of state numbers: `first`, `first + stride`, … Used when the graph is recorded. */
export interface StateNumbers {
  readonly first: number;
  readonly stride: number;
}

/** The size of a queue entry, in int32 slots. */
const entryInts = 4;

interface Chunk extends StateNumbers {
  readonly number: number;
  readonly bytes: number;
}

/** The number of int32 slots that the queues need. */
export const frontierInts = (maxChunks: number): number => 4 + (1 + 2 * entryInts) * maxChunks;

export class Frontier {
  readonly #control: ControlBlock;
  readonly #ints: Int32Array;
  readonly #memories: readonly WebAssembly.Memory[];
  readonly #views: Uint8Array[];
  readonly #chunkPages: number;
  readonly #chunkBytes: number;
  readonly #chunksInMemory: number;
  readonly #maxChunks: number;

  constructor(control: ControlBlock, memories: readonly WebAssembly.Memory[], chunkBytes: number, maxChunks: number) {
    this.#control = control;
    this.#ints = control.ints.subarray(controlInts);
    this.#memories = memories;
    this.#views = memories.map((memory) => new Uint8Array(memory.buffer));
    this.#chunkBytes = chunkBytes;
    this.#chunkPages = chunkBytes / pageBytes;
    this.#chunksInMemory = Math.floor(maxPages / this.#chunkPages);
    this.#maxChunks = maxChunks;
  }

  /** Copies `bytes` into a free chunk and appends it to the queue. Returns false if memory is exhausted. */
  push(queue: 0 | 1, bytes: Uint8Array, { first, stride }: StateNumbers): boolean {
    const number = this.#control.locked(() => this.#take());
    if (number === undefined) return false;
    this.#view(number).set(bytes);
    const at = Atomics.add(this.#ints, queue * 2, 1);
    this.#ints.set([number, bytes.length, first, stride], this.#entry(queue, at));
    return true;
  }

  /** Claims the next unclaimed chunk of the queue, if any. */
  claim(queue: 0 | 1): Chunk | undefined {
    const at = Atomics.add(this.#ints, queue * 2 + 1, 1);
    return at < Atomics.load(this.#ints, queue * 2) ? this.#chunk(queue, at) : undefined;
  }

  /** Copies a chunk's states into `target`. */
  read({ number, bytes }: Chunk, target: Uint8Array): void {
    target.set(this.#view(number).subarray(0, bytes));
  }

  /** Yields the words of each chunk in a queue from which nothing has been claimed. */
  *peek(queue: 0 | 1): Generator<Uint32Array> {
    for (let at = 0; at < Atomics.load(this.#ints, queue * 2); at++) {
      const { number, bytes } = this.#chunk(queue, at);
      const { buffer, byteOffset } = this.#view(number);
      yield new Uint32Array(buffer, byteOffset, bytes / 4);
    }
  }

  release({ number }: Chunk): void {
    this.#control.locked(() => {
      this.#ints[4 + this.#control.add("free", 1)] = number;
    });
  }

  /** Empties a queue and frees its unclaimed chunks. */
  clear(queue: 0 | 1): void {
    for (let chunk = this.claim(queue); chunk; chunk = this.claim(queue)) this.release(chunk);
    Atomics.store(this.#ints, queue * 2, 0);
    Atomics.store(this.#ints, queue * 2 + 1, 0);
  }

  #take(): number | undefined {
    const free = this.#control.get("free");
    if (free > 0) {
      this.#control.set("free", free - 1);
      return this.#ints[4 + free - 1];
    }
    const number = this.#control.get("chunks");
    if (number >= this.#maxChunks) return undefined;
    if (number % growth === 0 && !this.#grow(number)) return undefined;
    this.#control.set("chunks", number + 1);
    return number;
  }

  #grow(number: number): boolean {
    const memory = this.#memories[Math.floor(number / this.#chunksInMemory)];
    if (!memory || !this.#control.reserve(growth * this.#chunkPages)) return false;
    const end = ((number % this.#chunksInMemory) + growth) * this.#chunkPages;
    const missing = Math.min(end, maxPages) - memory.buffer.byteLength / pageBytes;
    try {
      if (missing > 0) memory.grow(missing);
      return true;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.#control.set("refused", 1);
      return false;
    }
  }

  #view(number: number): Uint8Array {
    const index = Math.floor(number / this.#chunksInMemory);
    const start = (number % this.#chunksInMemory) * this.#chunkBytes;
    let view = this.#views[index];
    if (!view || view.length < start + this.#chunkBytes) {
      const memory = this.#memories[index];
      assert(memory, "the chunk's memory exists");
      view = new Uint8Array(memory.buffer);
      this.#views[index] = view;
    }
    return view.subarray(start, start + this.#chunkBytes);
  }

  #entry(queue: 0 | 1, at: number): number {
    return 4 + this.#maxChunks * (1 + queue * entryInts) + at * entryInts;
  }

  #chunk(queue: 0 | 1, at: number): Chunk {
    const entry = this.#entry(queue, at);
    const [number = 0, bytes = 0, first = 0, stride = 0] = this.#ints.subarray(entry, entry + entryInts);
    return { number, bytes, first, stride };
  }
}
