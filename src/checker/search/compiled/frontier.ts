/**
 * The frontier of the breadth-first search: a queue of packed states, which are numbered from 0 in discovery order. It
 * is stored in chunks. A chunk is reused as soon as its states have been removed, so two adjacent levels are never both
 * held in full.
 */
import type { MemoryBudget } from "./memory-budget.ts";

/** The number of chunks that are allocated at a time. */
const growth = 16;

export class Frontier {
  /** The number of the first state, and the number after that of the last. */
  start = 0;
  end = 0;
  readonly #budget: MemoryBudget;
  readonly #stateBytes: number;
  readonly #chunkBytes: number;
  readonly #statesInChunk: number;
  /** The chunks in use, by the number of their first state. */
  readonly #chunks = new Map<number, Uint8Array>();
  readonly #free: Uint8Array[] = [];

  constructor(budget: MemoryBudget, stateBytes: number, chunkBytes: number) {
    this.#budget = budget;
    this.#stateBytes = stateBytes;
    this.#chunkBytes = chunkBytes;
    // Each state with an even number is thus aligned to 8 bytes.
    this.#statesInChunk = 2 * Math.floor(chunkBytes / stateBytes / 2);
  }

  /** Appends packed states. Returns false if memory is exhausted. */
  push(states: Uint8Array): boolean {
    for (let done = 0; done < states.length; ) {
      const within = this.end % this.#statesInChunk;
      if (within === 0) {
        if (this.#free.length === 0 && !this.#grow()) return false;
        this.#chunks.set(this.end, this.#free.pop()!);
      }
      const part = states.subarray(done, done + (this.#statesInChunk - within) * this.#stateBytes);
      this.#chunks.get(this.end - within)!.set(part, within * this.#stateBytes);
      this.end += part.length / this.#stateBytes;
      done += part.length;
    }
    return true;
  }

  /** Returns the number of states from `first` to the end of its chunk. */
  restOfChunk(first: number): number {
    return this.#statesInChunk - (first % this.#statesInChunk);
  }

  /** Returns a view of states in one chunk. */
  view(first: number, count: number): Uint8Array {
    const within = first % this.#statesInChunk;
    return this.#chunks.get(first - within)!.subarray(within * this.#stateBytes, (within + count) * this.#stateBytes);
  }

  /** Removes the first `count` states, which must be in one chunk. */
  remove(count: number): void {
    const first = this.start - (this.start % this.#statesInChunk);
    this.start += count;
    if (this.start < first + this.#statesInChunk) return;
    this.#free.push(this.#chunks.get(first)!);
    this.#chunks.delete(first);
  }

  #grow(): boolean {
    const size = this.#chunkBytes;
    return this.#budget.allocate(growth * size, () => {
      const block = new Uint8Array(growth * size);
      for (let at = 0; at < block.length; at += size) this.#free.push(block.subarray(at, at + size));
    });
  }
}
