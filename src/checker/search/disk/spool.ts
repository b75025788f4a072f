/**
 * An append-only stream of bytes whose beginning can be discarded. The end of the stream is buffered in memory, and the
 * rest is stored in segment files. Bytes that are discarded while they are still buffered never reach the disk.
 */
import { assert } from "../../../base/support/index.ts";
import type { SearchStorage } from "./storage.ts";

/** A file, which holds the bytes of the stream from `start` to `end`. It is named after `start`. */
type Segment = [start: number, end: number];

export interface SavedSpool {
  readonly length: number;
  readonly segments: readonly Readonly<Segment>[];
}

export const bytesOf = (array: ArrayBufferView, length = array.byteLength): Uint8Array =>
  new Uint8Array(array.buffer, array.byteOffset, length);

/** A segment is closed once it has an eighth of the stream's remaining bytes, and at least this many buffers. */
const minBuffersInSegment = 64;

export class Spool {
  readonly #storage: SearchStorage;
  readonly #name: string;
  readonly #buffer: Uint8Array;
  readonly #segments: Segment[];
  /** The position in the stream of the buffer's first byte. */
  #bufferStart: number;
  #length: number;
  #discarded = 0;

  constructor(storage: SearchStorage, name: string, bufferBytes: number, saved?: SavedSpool) {
    this.#storage = storage;
    this.#name = name;
    this.#buffer = new Uint8Array(bufferBytes);
    this.#segments = saved?.segments.map(([start, end]) => [start, end]) ?? [];
    this.#length = saved?.length ?? 0;
    this.#bufferStart = this.#length;
  }

  get length(): number {
    return this.#length;
  }

  append(bytes: Uint8Array): void {
    for (let done = 0; done < bytes.length; ) {
      if (this.#length - this.#bufferStart === this.#buffer.length) this.#flush();
      const used = this.#length - this.#bufferStart;
      const count = Math.min(bytes.length - done, this.#buffer.length - used);
      this.#buffer.set(count === bytes.length ? bytes : bytes.subarray(done, done + count), used);
      this.#length += count;
      done += count;
    }
  }

  /** Fills `into` with the bytes from `position` on. */
  read(position: number, into: Uint8Array): void {
    const last = position + into.length;
    assert(position >= this.#discarded && last <= this.#length, "only stored bytes are read");
    if (position < this.#bufferStart)
      for (const [start, end] of this.#segments) {
        const [from, to] = [Math.max(start, position), Math.min(end, last)];
        if (from < to)
          this.#storage.read(this.#fileOf(start), from - start, into.subarray(from - position, to - position));
      }
    const from = Math.max(this.#bufferStart, position);
    if (from < last)
      into.set(this.#buffer.subarray(from - this.#bufferStart, last - this.#bufferStart), from - position);
  }

  discardBefore(position: number): void {
    this.#discarded = position;
    for (let first = this.#segments[0]; first && first[1] <= position; first = this.#segments[0]) {
      this.#segments.shift();
      this.#storage.remove(this.#fileOf(first[0]));
    }
  }

  /** Writes the buffer, and returns what is needed to open the stream again. */
  save(): SavedSpool {
    this.#flush();
    return { length: this.#length, segments: this.#segments.map(([start, end]) => [start, end]) };
  }

  #flush(): void {
    const from = Math.max(this.#bufferStart, this.#discarded);
    if (from < this.#length) {
      const maxBytes = Math.max(minBuffersInSegment * this.#buffer.length, (this.#length - this.#discarded) / 8);
      let segment = this.#segments.at(-1);
      if (segment?.[1] !== from || from - segment[0] >= maxBytes) {
        segment = [from, from];
        this.#segments.push(segment);
      }
      const bytes = this.#buffer.subarray(from - this.#bufferStart, this.#length - this.#bufferStart);
      this.#storage.append(this.#fileOf(segment[0]), bytes);
      segment[1] = this.#length;
    }
    this.#bufferStart = this.#length;
  }

  #fileOf(start: number): string {
    return `${this.#name}-${start}`;
  }
}
