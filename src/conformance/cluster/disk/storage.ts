/**
 * Where bytes are kept: a file that grows at its end. A write may be lost by a crash until `sync` has returned. The second
 * implementation is for tests: it loses what an unlucky machine would lose, although only the process dies.
 */
import { closeSync, fdatasyncSync, fsyncSync, ftruncateSync, openSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { replaceFile, syncFolder, withFile, writeWhole } from "./durable-files.ts";
import { makeFolder } from "./make-folder.ts";

export interface Storage {
  /** All bytes that are there. */
  read(): Buffer;
  append(bytes: Uint8Array): void;
  /** Returns when all that was appended survives a crash. */
  sync(): void;
  /** Cuts off what is behind the first `length` bytes, and syncs. */
  truncate(length: number): void;
  /** Puts these bytes in the place of all that is there, whole or not at all, and syncs. */
  replace(bytes: Uint8Array): void;
  close(): void;
}

export function openFile(path: string): Storage {
  makeFolder(dirname(path));
  let file = openSync(path, "a+");
  // A new file is durable only with the folder that names it.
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
        file = openSync(path, "a+");
      }
    },
    close: () => closeSync(file),
  };
}

/**
 * Keeps what is not synced apart, so that a killed process loses it. Of each write, `tear` says how many bytes reach the
 * disk all the same: a write that was torn.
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
      // What is torn is on the disk for some time: this is when most kills find it.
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
