/**
 * The files of a disk-backed search, which the host provides. Files are append-only, so a checkpoint is just a list of
 * files with their lengths, and a small JSON value. All calls are synchronous and come from the main thread.
 *
 * The list is replaced atomically after the files are synced, and a removed file is deleted after the next commit. So a
 * kill, a power failure and a full disk need the same recovery: truncate to the listed lengths. Every byte is verified
 * before a resume and whenever it is read, because a search that trusts a wrong byte can report a wrong verdict.
 */

export interface SearchStorage {
  /** The value of the last commit, whether by this process or an earlier one. Undefined if there is none. */
  readonly committed: unknown;
  /**
   * The time between checkpoints. By default, the search keeps their cost to a tenth of its time. With 0, it writes one
   * at every opportunity.
   */
  readonly checkpointSeconds?: number;
  /** Appends to a file, which is created if necessary. Names consist of lower-case letters, digits and hyphens. */
  append(name: string, bytes: Uint8Array): void;
  /** Fills `into` from a file. The range has been appended before. Throws `StorageError` if it has changed since. */
  read(name: string, position: number, into: Uint8Array): void;
  /** Removes a file. If the last commit includes it, it must survive until the next commit. Names are never reused. */
  remove(name: string): void;
  /**
   * Atomically and durably saves a JSON value together with the current length of every file. A resumed search sees
   * exactly these files and lengths.
   */
  commit(value: unknown): void;
  /** Removes all files and the last commit, because the search moves on to another attempt. Names may then be reused. */
  clear(): void;
  /** Like `clear`, but for a commit that this engine cannot continue. Its files stay where they are, and are not used. */
  startBeside(): void;
}

/** Thrown by a storage that cannot read or write, such as a full disk. The last commit stays valid. */
export class StorageError extends Error {}
