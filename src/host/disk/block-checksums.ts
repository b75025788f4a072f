/**
 * The CRC-32 of an append-only file up to each block boundary. Any run of blocks can be verified with one call, by
 * continuing from the checksum at its start. Blocks double in size as the file grows, which bounds the memory used.
 */
import { crc32 } from "node:zlib";

export class BlockChecksums {
  /** The length and the checksum of the whole file. */
  bytes = 0;
  crc32 = 0;
  #blockBytes: number;
  readonly #maxBlocks: number;
  /** For each block, the checksum of everything before it. */
  #before = new Uint32Array(2);

  /** `maxBlocks` is a power of two. */
  constructor(blockBytes = 2048, maxBlocks = 2 ** 20) {
    this.#blockBytes = blockBytes;
    this.#maxBlocks = maxBlocks;
  }

  append(bytes: Uint8Array): void {
    for (let done = 0; done < bytes.length; ) {
      if (this.bytes === this.#before.length * this.#blockBytes) this.#makeRoom();
      const within = this.bytes % this.#blockBytes;
      if (within === 0) this.#before[this.bytes / this.#blockBytes] = this.crc32;
      const part = bytes.subarray(done, done + this.#blockBytes - within);
      this.crc32 = crc32(part, this.crc32);
      this.bytes += part.length;
      done += part.length;
    }
  }

  /** Widens a range of the file to whole blocks. */
  blocksAround(position: number, length: number): { readonly start: number; readonly end: number } {
    const size = this.#blockBytes;
    return {
      start: position - (position % size),
      end: Math.min(this.bytes, Math.ceil((position + length) / size) * size),
    };
  }

  /** Whether `blocks`, a range from `blocksAround`, is what was appended at `start`. */
  matches(start: number, blocks: Uint8Array): boolean {
    const end = start + blocks.length;
    const expected = end === this.bytes ? this.crc32 : this.#before[end / this.#blockBytes];
    return crc32(blocks, this.#before[start / this.#blockBytes]) === expected;
  }

  #makeRoom(): void {
    const before = this.#before;
    if (before.length < this.#maxBlocks) {
      this.#before = new Uint32Array(2 * before.length);
      this.#before.set(before);
    } else {
      for (let block = 0; 2 * block < before.length; block++) before[block] = before[2 * block]!;
      this.#blockBytes *= 2;
    }
  }
}
