/**
 * Reads a log or history once, from a file, a pipe or the standard input, and decompresses gzip. The result can be read any
 * number of times and always has the same bytes, even if a file grows meanwhile.
 */

import { createHash } from "node:crypto";
import { closeSync, constants, createReadStream, fstatSync, openSync } from "node:fs";
import { Socket } from "node:net";
import { pipeline, Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { isError } from "../base/support/index.ts";
import { InputError, inputLimits, megabytes, ReadingStopped } from "../traces/input/limits.ts";
import type { StopCheck } from "../traces/input/source.ts";
import { maxBytesInMemory, readChunks, type Snapshot, Spool } from "./spool.ts";

const pollMilliseconds = 50;

/** Rejects with `InputError`, `ReadingStopped`, or an error of the file system. */
export async function takeSnapshot(path: string, stop?: StopCheck): Promise<Snapshot> {
  if (path === "-" || path === "/dev/stdin") return copy(process.stdin, stop);
  // Without O_NONBLOCK, opening a named pipe waits for a writer and cannot be stopped.
  const fd = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  const status = fstatSync(fd);
  if (status.isFIFO()) return copy(new Socket({ fd, readable: true, writable: false }), stop);
  if (status.isFile() && status.size > maxBytesInMemory) {
    const [start] = readChunks(fd, 2);
    if (!start || !isGzip(start)) return inPlace(fd, status.size);
  }
  return copy(createReadStream("", { fd, highWaterMark: 1024 * 1024 }), stop);
}

const isGzip = (start: Uint8Array): boolean => start[0] === 0x1f && start[1] === 0x8b;

/** A large file is not copied. Each pass reads the first `size` bytes, and checks that they are those of earlier passes. */
function inPlace(fd: number, size: number): Snapshot {
  const digests: string[] = [];
  const changed = () =>
    new InputError("unreadable-file", "it was overwritten or truncated while it was read", "check a copy of the file");
  return {
    *open() {
      let [index, length] = [0, 0];
      for (const chunk of readChunks(fd, size)) {
        const digest = createHash("sha1").update(chunk).digest("base64");
        digests[index] ??= digest;
        if (digests[index++] !== digest) throw changed();
        length += chunk.length;
        yield chunk;
      }
      if (length < size) throw changed();
    },
    close: () => closeSync(fd),
  };
}

async function copy(stream: Readable, stop: StopCheck | undefined): Promise<Snapshot> {
  const spool = new Spool();
  let stopped: ReadingStopped | undefined;
  const poll = setInterval(() => {
    const reason = stop?.();
    if (reason === undefined) return;
    stopped = new ReadingStopped(reason);
    stream.destroy();
  }, pollMilliseconds);
  try {
    for await (const chunk of decompressed(stream)) {
      if (stopped) break;
      if (spool.size + chunk.length > inputLimits.copiedBytes)
        throw new InputError(
          "input-limit",
          `it is larger than the limit of ${megabytes(inputLimits.copiedBytes)} for pipes and gzip`,
          "save it as an uncompressed file, which may be of any size",
        );
      spool.append(chunk);
    }
    if (stopped) throw stopped;
    return spool;
  } catch (error) {
    spool.close();
    throw stopped ?? error;
  } finally {
    clearInterval(poll);
    stream.destroy();
  }
}

/** The bytes of the stream, decompressed if they begin with the signature of gzip. */
async function* decompressed(stream: Readable): AsyncGenerator<Uint8Array> {
  const chunks: AsyncIterableIterator<Buffer> = stream[Symbol.asyncIterator]();
  let start = Buffer.alloc(0);
  while (start.length < 2) {
    const next = await chunks.next();
    if (next.done) break;
    start = Buffer.concat([start, next.value]);
  }
  const all = async function* (): AsyncGenerator<Uint8Array> {
    yield start;
    yield* chunks;
  };
  yield* isGzip(start) ? gunzip(all()) : all();
}

async function* gunzip(compressed: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const inflater = createGunzip({ chunkSize: 256 * 1024 });
  let [received, produced] = [0, 0];
  const counted = async function* (): AsyncGenerator<Uint8Array> {
    for await (const chunk of compressed) {
      received += chunk.length;
      yield chunk;
    }
  };
  // An error of the pipeline also ends the loop below, which reports it.
  pipeline(Readable.from(counted()), inflater, () => {});
  try {
    for await (const chunk of inflater as AsyncIterable<Buffer>) {
      produced += chunk.length;
      if (produced > inputLimits.gzipRatioFrom && produced > inflater.bytesWritten * inputLimits.gzipRatio)
        throw new InputError(
          "input-limit",
          `its gzip data expands to more than ${inputLimits.gzipRatio} times its size, which is the limit`,
          "if that is expected, decompress it with `gzip -d` first",
        );
      yield chunk;
    }
  } catch (error) {
    const code = isError(error) && "code" in error ? String(error.code) : "";
    if (!code.startsWith("Z_")) throw error;
    throw damagedGzip(code === "Z_BUF_ERROR" ? "is cut off" : `is damaged (${(error as Error).message})`);
  }
  if (inflater.bytesWritten < received) throw damagedGzip("is followed by other bytes");
}

const damagedGzip = (problem: string): InputError =>
  new InputError("unreadable-file", `its gzip data ${problem}`, "`gzip -dc` recovers the part before the damage");
