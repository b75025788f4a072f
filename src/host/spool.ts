/** A copy of a stream that can be read many times: in memory while it is small, then in a temporary file. */

import { randomUUID } from "node:crypto";
import { closeSync, openSync, readSync, unlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isError } from "../base/support/index.ts";
import { InputError } from "../traces/input/limits.ts";
import type { ByteSource } from "../traces/input/source.ts";

/** The bytes of an input, the same in every pass. */
export interface Snapshot {
  readonly open: ByteSource;
  close(): void;
}

export const maxBytesInMemory = 16 * 1024 * 1024;
const chunkSize = 256 * 1024;

/** The first `size` bytes of an open file, or all of them if it is shorter. */
export function* readChunks(fd: number, size: number): Generator<Uint8Array> {
  for (let position = 0; position < size; ) {
    const chunk = Buffer.allocUnsafe(Math.min(chunkSize, size - position));
    const length = readSync(fd, chunk, 0, chunk.length, position);
    if (length === 0) return;
    position += length;
    yield chunk.subarray(0, length);
  }
}

export class Spool implements Snapshot {
  size = 0;
  #chunks: Uint8Array[] = [];
  #fd: number | undefined;

  readonly open: ByteSource = () => (this.#fd === undefined ? this.#chunks : readChunks(this.#fd, this.size));

  readonly close = (): void => {
    if (this.#fd !== undefined) closeSync(this.#fd);
    this.#fd = undefined;
  };

  append(chunk: Uint8Array): void {
    this.size += chunk.length;
    this.#chunks.push(chunk);
    if (this.size <= maxBytesInMemory) return;
    try {
      this.#fd ??= openTemporaryFile();
      for (const waiting of this.#chunks) writeFileSync(this.#fd, waiting);
      this.#chunks = [];
    } catch (error) {
      const code = isError(error) && "code" in error ? ` (${String(error.code)})` : "";
      throw new InputError(
        "unreadable-file",
        `a temporary copy cannot be written in \`${tmpdir()}\`${code}`,
        "set TMPDIR to a folder with free space, or give an uncompressed file",
      );
    }
  }
}

/** The file is unlinked at once, so that it disappears however the process ends. */
function openTemporaryFile(): number {
  const path = join(tmpdir(), `lockstep-${randomUUID()}`);
  const fd = openSync(path, "wx+", 0o600);
  unlinkSync(path);
  return fd;
}
