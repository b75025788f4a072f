/** The limit on a text that is read or written in one piece. */
import { constants } from "node:buffer";
import { closeSync, openSync, readFileSync, readSync, statSync } from "node:fs";

/** Node has no longer string. Lockstep writes each file from one string, so it can read each of them again. */
export const maxTextBytes: number = constants.MAX_STRING_LENGTH;

export const sizeText = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MB`;

/** Like `readFileSync`, but a pipe or a device, which may never end, is read only up to the limit. */
export function readWhole(path: string): Uint8Array {
  // After a plain stat of a pipe, Node's `require` stops following symbolic links, because they share a buffer.
  if (statSync(path, { bigint: true }).isFile()) return readFileSync(path);
  const [descriptor, buffer] = [openSync(path, "r"), Buffer.allocUnsafe(2 ** 16)];
  try {
    const chunks: Buffer[] = [];
    for (let size = 0; size <= maxTextBytes; ) {
      const count = readSync(descriptor, buffer);
      if (count === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(buffer.subarray(0, count)));
      size += count;
    }
    throw new Error(`it is larger than the limit of ${sizeText(maxTextBytes)}`);
  } finally {
    closeSync(descriptor);
  }
}
