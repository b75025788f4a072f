/**
 * Work on the visited table that any thread can take part in: its growth, or the insertion of a list of candidates. The
 * main thread publishes the pieces, works on them too, and waits for their end.
 *
 * They are in shared memory, as int32 slots, and are taken from the last to the first:
 *
 *     | unclaimed | unfinished | scratch bytes per thread | pieces ...
 *     piece:  | operation | two arguments | the value of `unfinished` at which its phase starts |
 */
import { assert } from "../../../base/support/index.ts";
import { type EntryKind, entriesAddress, lineBytes, scratchAddress, type TableExports } from "../../engine/index.ts";
import { maxPieces, phasesOf } from "./rehash-plan.ts";

const [unclaimed, unfinished, scratchBytes, headerInts, pieceInts] = [0, 1, 2, 3, 4];
const operations = { touch: 0, rehash: 1, insert: 2 } as const;
/** The threads divide the table's scratch space. More would only compete for the memory's bandwidth. */
export const maxThreads = 16;
const scratchLines = (entriesAddress - scratchAddress) / lineBytes;
/** The value of `unfinished` after an error, which stays negative however many pieces end. */
const failed = -1;

export class TableWork {
  readonly #ints: Int32Array;

  static allocate(): SharedArrayBuffer {
    // The old and the new memory may each end with a short piece.
    return new SharedArrayBuffer(4 * (headerInts + pieceInts * (maxPieces + 2)));
  }

  constructor(shared: SharedArrayBuffer) {
    this.#ints = new Int32Array(shared);
  }

  /** Publishes the growth of a table whose capacity was `before`, and has just been set. */
  startGrowth(table: TableExports, kind: EntryKind, before: number, threads: number): void {
    this.#ints[scratchBytes] = lineBytes * Math.floor(scratchLines / Math.min(threads, maxThreads));
    let count = 0;
    for (const phase of phasesOf(table, kind, before).reverse()) {
      const startsAt = count + phase.length;
      for (const { from, to, isNew } of phase)
        this.#ints.set(
          [isNew ? operations.touch : operations.rehash, from, to, startsAt],
          headerInts + pieceInts * count++,
        );
    }
    this.#publish(count);
  }

  /** Publishes the insertion of the candidates that the table lists. A piece's index is its range. */
  startInsertion(candidates: number, ranges: number): void {
    for (let range = 0; range < ranges; range++)
      this.#ints.set([operations.insert, candidates, ranges, ranges], headerInts + pieceInts * range);
    this.#publish(ranges);
  }

  #publish(count: number): void {
    Atomics.store(this.#ints, unfinished, count);
    Atomics.store(this.#ints, unclaimed, count);
  }

  /** Works on pieces until all have been claimed. `current` returns this thread's view of the current table. */
  work(thread: number, current: () => { readonly table: TableExports; readonly memory: WebAssembly.Memory }): void {
    const ints = this.#ints;
    if (thread >= maxThreads) return;
    for (let left = Atomics.load(ints, unclaimed); left > 0; left = Atomics.load(ints, unclaimed)) {
      if (Atomics.compareExchange(ints, unclaimed, left, left - 1) !== left) continue;
      try {
        const [operation, first = 0, second = 0, startsAt = 0] = ints.subarray(headerInts + pieceInts * (left - 1));
        const { table, memory } = current();
        this.#awaitUnfinished(startsAt);
        if (operation === operations.insert) table.insertRange(first, second, left - 1);
        else if (operation === operations.touch)
          touch(new Uint8Array(memory.buffer, first >>> 0, (second - first) >>> 0));
        else table.rehash(first, second, scratchAddress + thread * ints[scratchBytes]!, ints[scratchBytes]!);
        Atomics.sub(ints, unfinished, 1);
      } catch (error) {
        Atomics.store(ints, unfinished, failed);
        throw error;
      } finally {
        Atomics.notify(ints, unfinished);
      }
    }
  }

  awaitEnd(): void {
    this.#awaitUnfinished(0);
  }

  #awaitUnfinished(atMost: number): void {
    for (;;) {
      const count = Atomics.load(this.#ints, unfinished);
      assert(count > failed, "every thread has finished its pieces of the table");
      if (count <= atMost) return;
      Atomics.wait(this.#ints, unfinished, count);
    }
  }
}

/**
 * Writes to each page. A page that is read before it is written causes two page faults, and the second interrupts every
 * other core.
 */
function touch(bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length; at += 4096) bytes[at] = 0;
}
