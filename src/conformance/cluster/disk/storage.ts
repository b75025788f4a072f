/**
 * An append-only file. A crash may lose a write until `sync` has returned. The second implementation is for tests: it
 * loses what a power failure could, even though only the process is killed.
 */
import { closeSync, fdatasyncSync, fsyncSync, ftruncateSync, openSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import {
  makePrivateFolder,
  privateFileMode,
  replaceFile,
  syncFolder,
  withFile,
  writeWhole,
} from "../../../files/index.ts";

export interface Storage {
  /** Returns the whole content. */
  read(): Buffer;
  append(bytes: Uint8Array): void;
  /** Returns once everything appended is durable. */
  sync(): void;
  /** Truncates to the first `length` bytes, and syncs. */
  truncate(length: number): void;
  /** Atomically replaces the whole content, and syncs. */
  replace(bytes: Uint8Array): void;
  close(): void;
}

export function openFile(path: string): Storage {
  makePrivateFolder(dirname(path));
  let file = openSync(path, "a+", privateFileMode);
  // A new file is durable only once its folder is synced.
  syncFolder(dirname(path));
  return {
    read: () => readFileSync(path),
    append: (bytes) => writeWhole(file, bytes),
    sync: () => fdatasyncSync(file),
    truncate(length) {
      // Windows cannot truncate through a handle that was opened for appending.
      withFile(path, "r+", (writable) => {
        ftruncateSync(writable, length);
        fsyncSync(writable);
      });
    },
    replace(bytes) {
      // Windows cannot replace a file that is open.
      closeSync(file);
      try {
        replaceFile(path, bytes);
      } finally {
        file = openSync(path, "a+", privateFileMode);
      }
    },
    close: () => closeSync(file),
  };
}

/**
 * Buffers unsynced writes in memory, so that a killed process loses them. To simulate torn writes, `tear` chooses how
 * many bytes of a write reach the disk anyway.
 */
export function createForgetfulStorage(inner: Storage, tear: (length: number) => number): Storage {
  let held: Uint8Array[] = [];
  return {
    read: () => inner.read(),
    append(bytes) {
      const reached = held.length > 0 ? 0 : Math.min(bytes.length, tear(bytes.length));
      inner.append(bytes.subarray(0, reached));
      held.push(bytes.subarray(reached));
    },
    sync() {
      // Sync the torn prefix first. This takes time, so most kills happen while it is on disk.
      if (held.length > 0) inner.sync();
      for (const bytes of held) inner.append(bytes);
      held = [];
      inner.sync();
    },
    truncate(length) {
      held = [];
      inner.truncate(length);
    },
    replace(bytes) {
      held = [];
      inner.replace(bytes);
    },
    close: () => inner.close(),
  };
}
