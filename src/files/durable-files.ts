/** File operations whose results survive a power failure, on the systems that support that. */
import { closeSync, fsyncSync, openSync, realpathSync, writeSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf } from "./system-errors.ts";

/** The system or file system cannot sync folders, or the user may pass through this folder but not read it. */
const unsupported = new Set(["EPERM", "EACCES", "EISDIR", "EINVAL", "ENOTSUP", "EROFS"]);

/** Makes the names in a folder durable. Windows cannot sync a folder; NTFS journals these changes itself. */
export function syncFolder(folder: string): void {
  if (process.platform === "win32") return;
  try {
    withFile(folder, "r", fsyncSync);
  } catch (error) {
    if (!unsupported.has(codeOf(error))) throw error;
  }
}

/** Syncs a folder and all folders above it. Any of them may be new, also if another process made it and was then killed. */
export function syncFolderAndParents(folder: string): void {
  for (let path = realpathSync(folder); ; path = dirname(path)) {
    syncFolder(path);
    if (dirname(path) === path) return;
  }
}

/** Writes all bytes, by default at the file's current position. A single `write` may be partial. */
export function writeWhole(file: number, bytes: Uint8Array, position?: number): void {
  for (let done = 0; done < bytes.length; ) {
    try {
      done += writeSync(file, bytes, done, bytes.length - done, position === undefined ? null : position + done);
    } catch (error) {
      if (codeOf(error) !== "EAGAIN") throw error;
      // A non-blocking socket is full until its reader catches up.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
    }
  }
}

export function withFile<T>(path: string, flags: string | number, work: (file: number) => T): T {
  const file = openSync(path, flags);
  try {
    return work(file);
  } finally {
    closeSync(file);
  }
}
