/**
 * Divides the growth of a visited table into pieces that several threads can work on, without locking entries.
 *
 * A table that grows by a factor f moves an entry from line x to about f·x. So once the lines from E on have been
 * rehashed, those from E/f to E move to places that hold no old entry. They form a round. Only neighbouring pieces of a
 * round can write to the same line, so a round has two phases: its even pieces, and then its odd ones.
 *
 * The plan is in shared memory, as int32 slots. Pieces are taken from the last to the first:
 *
 *     | unclaimed | unfinished | scratch bytes per thread | pieces ...
 *     piece:  | from | to | is new memory | the value of `unfinished` at which its phase starts |
 */
import { assert } from "../../../base/support/index.ts";
import {
  type EntryKind,
  entriesAddress,
  lineBytes,
  scratchAddress,
  type TableExports,
  tableEnd,
} from "../../engine/index.ts";

const [unclaimed, unfinished, scratchBytes, headerInts, pieceInts] = [0, 1, 2, 3, 4];
/** A piece overflows into its neighbour's lines by at most two. Even a growth of 5% gives that neighbour fifty more. */
const minPieceBytes = 1 << 16;
const maxPieces = 2048;
/** The threads divide the table's scratch space. More would only compete for the memory's bandwidth. */
const maxThreads = 16;
const scratchLines = (entriesAddress - scratchAddress) / lineBytes;
/** The value of `unfinished` after an error, which stays negative however many pieces end. */
const failed = -1;

interface Piece {
  readonly from: number;
  readonly to: number;
  readonly isNew?: boolean;
}

export class RehashPlan {
  readonly #ints: Int32Array;

  static allocate(): SharedArrayBuffer {
    // The old and the new memory may each end with a short piece.
    return new SharedArrayBuffer(4 * (headerInts + pieceInts * (maxPieces + 2)));
  }

  constructor(shared: SharedArrayBuffer) {
    this.#ints = new Int32Array(shared);
  }

  /** Publishes the plan for a table whose capacity was `before`, and has just been set. */
  start(table: TableExports, kind: EntryKind, before: number, threads: number): void {
    this.#ints[scratchBytes] = lineBytes * Math.floor(scratchLines / Math.min(threads, maxThreads));
    let count = 0;
    for (const phase of phasesOf(table, kind, before).reverse()) {
      const startsAt = count + phase.length;
      for (const { from, to, isNew } of phase)
        this.#ints.set([from, to, isNew ? 1 : 0, startsAt], headerInts + pieceInts * count++);
    }
    Atomics.store(this.#ints, unfinished, count);
    Atomics.store(this.#ints, unclaimed, count);
  }

  /** Works on pieces until all have been claimed. `current` returns this thread's view of the table that grows. */
  work(thread: number, current: () => { readonly table: TableExports; readonly memory: WebAssembly.Memory }): void {
    const ints = this.#ints;
    if (thread >= maxThreads) return;
    for (let left = Atomics.load(ints, unclaimed); left > 0; left = Atomics.load(ints, unclaimed)) {
      if (Atomics.compareExchange(ints, unclaimed, left, left - 1) !== left) continue;
      try {
        const [from = 0, to = 0, isNew, startsAt = 0] = ints.subarray(headerInts + pieceInts * (left - 1));
        const { table, memory } = current();
        this.#awaitUnfinished(startsAt);
        if (isNew) touch(new Uint8Array(memory.buffer, from >>> 0, (to - from) >>> 0));
        else table.rehash(from, to, scratchAddress + thread * ints[scratchBytes]!, ints[scratchBytes]!);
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
      assert(count > failed, "every thread has rehashed its pieces of the table");
      if (count <= atMost) return;
      Atomics.wait(this.#ints, unfinished, count);
    }
  }
}

/** Returns the phases in order. The pieces of one phase touch disjoint memory. */
export function phasesOf(table: TableExports, kind: EntryKind, before: number): (readonly Piece[])[] {
  const [oldEnd, newEnd] = [tableEnd(before, kind), tableEnd(table.capacity(), kind)];
  const factor = table.capacity() / before;
  const pieceBytes = minPieceBytes * Math.ceil(newEnd / maxPieces / minPieceBytes);
  const added: Piece[] = [];
  for (let from = oldEnd; from < newEnd; from += pieceBytes)
    added.push({ from, to: Math.min(newEnd, from + pieceBytes), isNew: true });
  const rounds: Piece[][] = [];
  for (let to = oldEnd; to > entriesAddress; ) {
    const from = table.runStart(Math.max(entriesAddress, to - pieceBytes)) >>> 0;
    const lowestTarget = entriesAddress + factor * (from - entriesAddress) - lineBytes;
    const round = rounds.at(-1);
    if (round && lowestTarget >= round[0]!.to) round.push({ from, to });
    else rounds.push([{ from, to }]);
    to = from;
  }
  return [added, ...rounds.flatMap((round) => [0, 1].map((parity) => round.filter((_piece, at) => at % 2 === parity)))];
}

/**
 * Writes to each page. A page that is read before it is written causes two page faults, and the second interrupts every
 * other core.
 */
function touch(bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length; at += 4096) bytes[at] = 0;
}
