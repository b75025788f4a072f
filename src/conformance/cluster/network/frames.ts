/**
 * How values go through a connection whose ends have proved that they know the key: JSON, each value behind its length in
 * bytes (four of them, the highest first) and a seal, an HMAC over its place in the row and the value. A value that was
 * changed, repeated, left out or brought from elsewhere breaks the seal. Nothing is encrypted.
 * Bytes enter as they come, in pieces of any size; whole values leave.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { Json } from "../../../base/log/index.ts";

const head = 4 + 32;

/** Seals the values of one direction, in their order. */
class Sealer {
  private readonly key: Uint8Array;
  private count = 0n;

  constructor(key: Uint8Array) {
    this.key = key;
  }

  next(text: Uint8Array): Buffer {
    const place = Buffer.alloc(8);
    place.writeBigUInt64BE(this.count++);
    return createHmac("sha256", this.key).update(place).update(text).digest();
  }
}

export class FrameWriter {
  private readonly sealer: Sealer;

  constructor(key: Uint8Array) {
    this.sealer = new Sealer(key);
  }

  /** Nothing if the value takes more than `longest` bytes: the other side would cut the connection. */
  encode(value: unknown, longest: number): Buffer | undefined {
    const text = Buffer.from(JSON.stringify(value), "utf8");
    if (text.length > longest) return undefined;
    const frame = Buffer.allocUnsafe(head + text.length);
    frame.writeUInt32BE(text.length, 0);
    this.sealer.next(text).copy(frame, 4);
    text.copy(frame, head);
    return frame;
  }
}

export class FrameReader {
  /** Who announces more bytes than this is not read any further. It may change from one value to the next. */
  longest: number;
  private readonly sealer: Sealer;
  private space = Buffer.alloc(0);
  private from = 0;
  private to = 0;
  private isBroken = false;

  constructor(key: Uint8Array, longest: number) {
    this.sealer = new Sealer(key);
    this.longest = longest;
  }

  /** Whether a value has begun and is not whole. */
  get isWaiting(): boolean {
    return this.to > this.from;
  }

  /** The values that are whole now; `undefined` as the last one when the bytes make no sense from there on. */
  *push(piece: Uint8Array): Generator<Json | undefined, void> {
    if (this.isBroken) return;
    this.take(piece);
    while (!this.isBroken && this.to - this.from >= 4) {
      const size = this.space.readUInt32BE(this.from);
      if (size > this.longest) {
        this.isBroken = true;
        yield undefined;
        return;
      }
      const [start, end] = [this.from + head, this.from + head + size];
      if (end > this.to) return;
      const text = this.space.subarray(start, end);
      const isSealed = timingSafeEqual(this.sealer.next(text), this.space.subarray(this.from + 4, start));
      const value = isSealed ? parse(text) : undefined;
      this.from = end;
      if (this.from === this.to) [this.space, this.from, this.to] = [Buffer.alloc(0), 0, 0];
      this.isBroken = value === undefined;
      yield value;
    }
  }

  /** What is kept is at most twice what has arrived, however small the pieces are and whatever was announced. */
  private take(piece: Uint8Array): void {
    if (this.to + piece.length > this.space.length) {
      const held = this.space.subarray(this.from, this.to);
      const larger = Buffer.allocUnsafe(2 * (held.length + piece.length));
      held.copy(larger);
      [this.space, this.from, this.to] = [larger, 0, held.length];
    }
    this.space.set(piece, this.to);
    this.to += piece.length;
  }
}

function parse(bytes: Buffer): Json | undefined {
  try {
    return JSON.parse(bytes.toString("utf8")) as Json;
  } catch {
    return undefined;
  }
}
