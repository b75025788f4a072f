/** File operations whose results survive a power failure, on the systems that support that. */
import { closeSync, fsyncSync, openSync, realpathSync, renameSync, rmSync, writeSync } from "node:fs";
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

/** Writes a file that must not exist yet, and syncs its content. */
export function writeNewFile(path: string, bytes: Uint8Array, mode?: number): void {
  const write = (file: number) => {
    writeWhole(file, bytes);
    fsyncSync(file);
  };
  withFile(path, "wx", write, mode);
}

/** Replaces a file atomically: after a crash, it has either its previous contents or all of `bytes`. */
export function replaceFile(path: string, bytes: Uint8Array, mode?: number): void {
  const draft = `${path}.new`;
  rmSync(draft, { force: true });
  writeNewFile(draft, bytes, mode);
  renameSync(draft, path);
  syncFolder(dirname(path));
}

/** Writes all bytes; a single `write` may be partial. */
export function writeWhole(file: number, bytes: Uint8Array): void {
  for (let written = 0; written < bytes.length; ) written += writeSync(file, bytes, written);
}

export function withFile(path: string, flags: string, work: (file: number) => void, mode?: number): void {
  const file = openSync(path, flags, mode);
  try {
    work(file);
  } finally {
    closeSync(file);
  }
}
