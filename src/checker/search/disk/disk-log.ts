/**
 * The predecessor log of a disk-backed search. For each state of the queue, it has two unsigned LEB128 numbers: the
 * parent's number as the difference from the previous entry's, and the ordinal of the parent's step. The parent of an
 * initial state is −1. An index has two float64 per block of entries: the block's offset and the preceding parent.
 */
import type { Arrival, Predecessors } from "../generic/path.ts";
import { bytesOf, type SavedSpool, Spool } from "./spool.ts";
import type { SearchStorage } from "./storage.ts";

const blockEntries = 4096;
const indexEntryBytes = 16;
/** The maximum size of an entry: a difference of 53 bits and an ordinal of 32. */
const maxEntryBytes = 13;

export interface SavedLog {
  readonly entries: SavedSpool;
  readonly index: SavedSpool;
  readonly count: number;
  readonly parent: number;
}

export class DiskLog implements Predecessors {
  readonly #entries: Spool;
  readonly #index: Spool;
  readonly #scratch = new Uint8Array(blockEntries * maxEntryBytes);
  #count: number;
  #parent: number;
  /** The block that was decoded last, as pairs of parent and ordinal. Consecutive states of a trace often share it. */
  #decoded: { readonly block: number; readonly pairs: readonly number[] } | undefined;

  constructor(storage: SearchStorage, bufferBytes: number, saved?: SavedLog) {
    this.#entries = new Spool(storage, "log", bufferBytes / 2, saved?.entries);
    this.#index = new Spool(storage, "index", 256 * indexEntryBytes, saved?.index);
    this.#count = saved?.count ?? 0;
    this.#parent = saved?.parent ?? -1;
  }

  /** Appends `count` entries. Parents never decrease. */
  add(parents: Float64Array, ordinals: Int32Array, count: number): void {
    const scratch = this.#scratch;
    for (let at = 0; at < count; ) {
      const within = this.#count % blockEntries;
      if (within === 0) this.#index.append(bytesOf(Float64Array.of(this.#entries.length, this.#parent)));
      const end = Math.min(count, at + blockEntries - within);
      this.#count += end - at;
      let [length, previous] = [0, this.#parent];
      for (; at < end; at++) {
        const parent = parents[at]!;
        length = writeNumber(scratch, writeNumber(scratch, length, parent - previous), ordinals[at]!);
        previous = parent;
      }
      this.#parent = previous;
      this.#entries.append(scratch.subarray(0, length));
    }
  }

  arrival(number: number): Arrival {
    const block = Math.floor(number / blockEntries);
    if (this.#decoded?.block !== block) this.#decoded = { block, pairs: this.#decode(block) };
    const at = 2 * (number % blockEntries);
    const [parent, ordinal] = [this.#decoded.pairs[at]!, this.#decoded.pairs[at + 1]!];
    return { parent: parent < 0 ? undefined : parent, ordinal };
  }

  discard(): void {
    for (const spool of [this.#entries, this.#index]) spool.discardBefore(spool.length);
  }

  save(): SavedLog {
    return { entries: this.#entries.save(), index: this.#index.save(), count: this.#count, parent: this.#parent };
  }

  #decode(block: number): number[] {
    const bounds = Float64Array.of(0, 0, this.#entries.length);
    const position = block * indexEntryBytes;
    this.#index.read(position, bytesOf(bounds, Math.min(bounds.byteLength, this.#index.length - position)));
    const bytes = this.#scratch.subarray(0, bounds[2]! - bounds[0]!);
    this.#entries.read(bounds[0]!, bytes);
    const pairs: number[] = [];
    let [parent, value, weight] = [bounds[1]!, 0, 1];
    for (const byte of bytes) {
      value += (byte & 0x7f) * weight;
      weight *= 0x80;
      if (byte >= 0x80) continue;
      if (pairs.length % 2 === 0) parent += value;
      pairs.push(pairs.length % 2 === 0 ? parent : value);
      [value, weight] = [0, 1];
    }
    return pairs;
  }
}

function writeNumber(bytes: Uint8Array, start: number, number: number): number {
  let at = start;
  let rest = number;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes[at++] = (rest % 0x80) | 0x80;
  bytes[at] = rest;
  return at + 1;
}
