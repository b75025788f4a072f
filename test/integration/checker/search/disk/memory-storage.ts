/** A `SearchStorage` in memory. It enforces the interface's rules, counts the I/O, and can fail like a full disk. */
import { type SearchStorage, StorageError } from "../../../../../src/checker/search/index.ts";

interface File {
  bytes: Uint8Array;
  length: number;
}

export class MemoryStorage implements SearchStorage {
  committed: unknown;
  checkpointSeconds: number | undefined;
  /** The number of appends and commits that still succeed. */
  writesLeft = Number.POSITIVE_INFINITY;
  readonly counts = { commits: 0, appends: 0, bytesRead: 0, bytesWritten: 0 };
  readonly clearings: ("cleared" | "beside")[] = [];
  #files = new Map<string, File>();
  #committedFiles = new Map<string, File>();
  readonly #removed = new Set<string>();

  constructor(checkpointSeconds?: number) {
    this.checkpointSeconds = checkpointSeconds;
  }

  get names(): readonly string[] {
    return [...this.#files.keys()];
  }

  /** Returns what a new process would find: only the last commit. */
  reopen(): MemoryStorage {
    const storage = new MemoryStorage(this.checkpointSeconds);
    storage.committed = this.committed;
    storage.#committedFiles = this.#committedFiles;
    for (const [name, { bytes, length }] of this.#committedFiles)
      storage.#files.set(name, { bytes: bytes.slice(0, length), length });
    return storage;
  }

  append(name: string, bytes: Uint8Array): void {
    if (this.#removed.has(name) || !/^[a-z0-9-]+$/.test(name)) throw new Error(`${name} is not a new, valid name`);
    this.#write();
    const file = this.#files.get(name) ?? { bytes: new Uint8Array(), length: 0 };
    this.#files.set(name, file);
    if (file.length + bytes.length > file.bytes.length) {
      const larger = new Uint8Array(2 * (file.length + bytes.length));
      larger.set(file.bytes);
      file.bytes = larger;
    }
    file.bytes.set(bytes, file.length);
    file.length += bytes.length;
    this.counts.appends++;
    this.counts.bytesWritten += bytes.length;
  }

  read(name: string, position: number, into: Uint8Array): void {
    const file = this.#files.get(name);
    if (!file || position + into.length > file.length) throw new Error(`${name} has no bytes at ${position}`);
    into.set(file.bytes.subarray(position, position + into.length));
    this.counts.bytesRead += into.length;
  }

  remove(name: string): void {
    if (!this.#files.delete(name)) throw new Error(`${name} does not exist`);
    this.#removed.add(name);
  }

  commit(value: unknown): void {
    this.#write();
    this.committed = JSON.parse(JSON.stringify(value));
    this.#committedFiles = new Map([...this.#files].map(([name, file]) => [name, { ...file }]));
    this.counts.commits++;
  }

  clear(): void {
    this.#empty("cleared");
  }

  startBeside(): void {
    this.#empty("beside");
  }

  #empty(how: "cleared" | "beside"): void {
    this.clearings.push(how);
    this.committed = undefined;
    this.#files = new Map();
    this.#committedFiles = new Map();
    this.#removed.clear();
  }

  #write(): void {
    if (this.writesLeft-- <= 0) throw new StorageError("the disk is full");
  }
}
