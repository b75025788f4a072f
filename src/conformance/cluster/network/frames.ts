/**
 * The framing of values on an authenticated connection:
 *
 *     offset  size  field
 *     0       4     length of the value (big-endian)
 *     4       32    HMAC-SHA256 of the frame's sequence number and the value
 *     36      n     value (UTF-8 JSON)
 *
 * A value that was modified, replayed, dropped or injected fails the HMAC check. Nothing is encrypted. The reader
 * accepts chunks of any size and yields complete values.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { Json } from "../../../base/log/index.ts";

const headerLength = 4 + 32;
const empty = Buffer.alloc(0);

/** Computes the HMACs for one direction, in sequence. */
class Sealer {
  readonly #key: Uint8Array;
  readonly #sequenceNumber = Buffer.alloc(8);
  #count = 0n;

  constructor(key: Uint8Array) {
    this.#key = key;
  }

  next(text: Uint8Array): Buffer {
    const tag = createHmac("sha256", this.#key).update(this.#sequenceNumber).update(text).digest();
    this.#sequenceNumber.writeBigUInt64BE(++this.#count);
    return tag;
  }
}

export class FrameWriter {
  readonly #sealer: Sealer;

  constructor(key: Uint8Array) {
    this.#sealer = new Sealer(key);
  }

  /** Returns undefined if the value exceeds the size limit, since the other side would close the connection. */
  encode(value: unknown, maxSize: number): Buffer | undefined {
    const text = Buffer.from(JSON.stringify(value), "utf8");
    if (text.length > maxSize) return undefined;
    const frame = Buffer.allocUnsafe(headerLength + text.length);
    frame.writeUInt32BE(text.length, 0);
    this.#sealer.next(text).copy(frame, 4);
    text.copy(frame, headerLength);
    return frame;
  }
}

export class FrameReader {
  /** The maximum value size; a larger announced length ends reading. It may change between values. */
  maxSize: number;
  readonly #sealer: Sealer;
  #buffer = empty;
  #from = 0;
  #to = 0;
  #isBroken = false;

  constructor(key: Uint8Array, maxSize: number) {
    this.#sealer = new Sealer(key);
    this.maxSize = maxSize;
  }

  /** Whether a value has been partly received. */
  get isWaiting(): boolean {
    return this.#to > this.#from;
  }

  /** Yields the values completed by this chunk. Yields `undefined` last if the data is invalid. */
  *push(piece: Uint8Array): Generator<Json | undefined, void> {
    if (this.#isBroken) return;
    this.#take(piece);
    while (!this.#isBroken && this.#to - this.#from >= 4) {
      const size = this.#buffer.readUInt32BE(this.#from);
      if (size > this.maxSize) {
        this.#isBroken = true;
        yield undefined;
        return;
      }
      const [start, end] = [this.#from + headerLength, this.#from + headerLength + size];
      if (end > this.#to) return;
      const text = this.#buffer.subarray(start, end);
      const isSealed = timingSafeEqual(this.#sealer.next(text), this.#buffer.subarray(this.#from + 4, start));
      const value = isSealed ? parse(text) : undefined;
      this.#from = end;
      if (this.#from === this.#to) [this.#buffer, this.#from, this.#to] = [empty, 0, 0];
      this.#isBroken = value === undefined;
      yield value;
    }
  }

  /**
   * Buffers a chunk. The buffer is at most twice the size of the received data, regardless of chunk sizes or announced
   * lengths.
   */
  #take(piece: Uint8Array): void {
    if (this.#to + piece.length > this.#buffer.length) {
      const held = this.#buffer.subarray(this.#from, this.#to);
      const larger = Buffer.allocUnsafe(2 * (held.length + piece.length));
      held.copy(larger);
      [this.#buffer, this.#from, this.#to] = [larger, 0, held.length];
    }
    this.#buffer.set(piece, this.#to);
    this.#to += piece.length;
  }
}

function parse(bytes: Buffer): Json | undefined {
  try {
    return JSON.parse(bytes.toString("utf8")) as Json;
  } catch {
    return undefined;
  }
}
