/** A cursor over the bytes of a binary file. It reports a read beyond the end as damage. */
import { damaged } from "./rows.ts";

export function textOf(bytes: Uint8Array): string {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw damaged("a string is not UTF-8");
  }
}

export const hasText = (bytes: Uint8Array, at: number, text: string): boolean =>
  [...text].every((character, offset) => bytes[at + offset] === character.charCodeAt(0));

export class ByteReader {
  readonly #bytes: Uint8Array;
  #at = 0;
  /** The unread bits of the last byte that `bits` has read, and their number. */
  #pending = 0;
  #pendingCount = 0;

  constructor(bytes: Uint8Array, from = 0) {
    this.#bytes = bytes;
    this.#advance(from);
  }

  get left(): number {
    return this.#bytes.length - this.#at;
  }

  /** Returns the position before the move. */
  #advance(count: number): number {
    if (!(count >= 0 && count <= this.left)) throw damaged("its data ends too early");
    this.#pendingCount = 0;
    this.#at += count;
    return this.#at - count;
  }

  byte(): number {
    return this.#bytes[this.#advance(1)]!;
  }

  take(count: number): Uint8Array {
    return this.#bytes.subarray(this.#advance(count), this.#at);
  }

  view(count: number): DataView {
    const { buffer, byteOffset } = this.take(count);
    return new DataView(buffer, byteOffset, count);
  }

  /** An unsigned little-endian integer of `count` bytes. */
  unsigned(count: number): number {
    return this.take(count).reduceRight((sum, byte) => sum * 256 + byte, 0);
  }

  /** An integer of at most 53 bits, least significant first. Any other read skips to the next whole byte. */
  bits(count: number): number {
    let value = 0;
    for (let weight = 1, left = count; left > 0; left--, weight *= 2) {
      if (this.#pendingCount === 0) {
        this.#pending = this.byte();
        this.#pendingCount = 8;
      }
      value += (this.#pending & 1) * weight;
      this.#pending >>= 1;
      this.#pendingCount--;
    }
    return value;
  }

  /** An unsigned integer with seven bits in each byte. */
  varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.byte();
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw damaged("an integer is too long");
  }

  /** A varint whose lowest bit is the sign. */
  zigzag(): bigint {
    const value = this.varint();
    return (value >> 1n) ^ -(value & 1n);
  }
}
