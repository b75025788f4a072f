/**
 * The files of one disk-backed search. Data files only grow, and `checkpoint.json` lists them with their lengths and
 * checksums. A commit syncs the data and then replaces that list atomically. Anything that the list does not cover was
 * written later, and is discarded when the folder is opened or closed. Every read is verified.
 *
 * Any call may be cut short by a kill or a cancellation, so the folder is valid between any two system calls.
 */
import {
  closeSync,
  fsyncSync,
  openSync,
  readdirSync,
  readSync,
  rmdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { assert, isError } from "../../base/support/index.ts";
import type { DiskUse, JobStorage } from "../../checker/driver/index.ts";
import { StorageError } from "../../checker/search/index.ts";
import { codeOf, makePrivateFolder, privateFileMode, reasonOf, syncFolder } from "../../files/index.ts";
import { BlockChecksums } from "./block-checksums.ts";
import { DamagedFile, FolderError, readCheckedJson, writeCheckedJson } from "./checked-json.ts";
import { checkpointName, folderAfter, hasCheckpoint } from "./search-folders.ts";

const dataSuffix = ".data";
const dataName = /^[a-z0-9-]+\.data$/;

interface Checkpoint {
  readonly files: readonly { readonly name: string; readonly bytes: number; readonly crc32: number }[];
  /** The search's own value. */
  readonly search: { readonly statistics?: { readonly states: number } };
}

/** The checksums that `verifyCheckpoint` has computed, by path. They save `FileStorage` from reading the files again. */
export type VerifiedFiles = Map<string, BlockChecksums>;

interface StorageOptions {
  /** Whether the user expects a checkpoint. */
  readonly resume?: boolean;
  readonly checkpointSeconds?: number;
  /** The folder that the user named, for messages. */
  readonly path?: string;
  /** The folder of the stored search beside which this one starts, for messages. */
  readonly keptFolder?: string | undefined;
}

interface DataFile {
  readonly checksums: BlockChecksums;
  isSynced: boolean;
  descriptor?: number;
}

const dataPath = (folder: string, name: string): string => join(folder, name + dataSuffix);
const readCheckpoint = (folder: string) => readCheckedJson<Checkpoint>(join(folder, checkpointName));

export class FileStorage implements JobStorage {
  readonly checkpointSeconds: number | undefined;
  #folder: string;
  #keptFolder: string | undefined;
  readonly #shownPath: string;
  readonly #files = new Map<string, DataFile>();
  /** The sizes of removed files that the last commit still needs. */
  readonly #obsolete = new Map<string, number>();
  #checkpoint: Checkpoint | undefined;
  #resumedFrom: number | undefined;
  #isRestarted = false;
  #isCheckpointMissing = false;
  #isDamaged = false;
  #isPrepared = false;
  #readBuffer = new Uint8Array(0);
  #bytes = 0;
  #peakBytes = 0;
  #failure: string | undefined;

  /** Continues from the checkpoint in `folder`, if there is one. If it cannot be read, every operation fails. */
  constructor(
    folder: string,
    { checkpointSeconds, path = folder, resume = false, keptFolder }: StorageOptions = {},
    verified: VerifiedFiles = new Map(),
  ) {
    this.#folder = folder;
    this.#keptFolder = keptFolder;
    this.#shownPath = path;
    this.checkpointSeconds = checkpointSeconds;
    try {
      const checkpoint = readCheckpoint(folder);
      for (const file of checkpoint?.files ?? []) {
        const key = dataPath(folder, file.name);
        if (verified.get(key)?.crc32 !== file.crc32) Array.from(verifyFile(folder, file, verified));
        this.#files.set(file.name, { checksums: verified.get(key)!, isSynced: true });
        verified.delete(key);
        this.#grow(file.bytes);
      }
      this.#checkpoint = checkpoint;
      this.#resumedFrom = checkpoint?.search.statistics?.states;
      this.#isCheckpointMissing = resume && !checkpoint;
    } catch (error) {
      this.#recordFailure("read from", error);
    }
  }

  get committed(): unknown {
    return this.#checkpoint?.search;
  }

  get progress(): JobStorage["progress"] {
    return { bytes: this.#bytes, resumedFrom: this.#resumedFrom };
  }

  append(name: string, bytes: Uint8Array): void {
    this.#attempt("write to", () => {
      const file = this.#files.get(name) ?? this.#create(name);
      const descriptor = this.#descriptorOf(name, file);
      for (let done = 0; done < bytes.length; )
        done += writeSync(descriptor, bytes, done, bytes.length - done, file.checksums.bytes + done);
      file.checksums.append(bytes);
      file.isSynced = false;
      this.#grow(bytes.length);
    });
  }

  read(name: string, position: number, into: Uint8Array): void {
    if (into.length === 0) return;
    const file = this.#files.get(name);
    assert(
      file !== undefined && position + into.length <= file.checksums.bytes,
      "a search reads only what it has written",
    );
    this.#attempt("read from", () => {
      const { start, end } = file.checksums.blocksAround(position, into.length);
      if (end - start > this.#readBuffer.length) this.#readBuffer = new Uint8Array(Math.ceil(1.25 * (end - start)));
      const blocks = this.#readBuffer.subarray(0, end - start);
      if (!readFully(this.#descriptorOf(name, file), blocks, start))
        throw new FolderError(`\`${dataPath(this.#folder, name)}\` was truncated by another program`);
      if (!file.checksums.matches(start, blocks))
        throw new FolderError(
          `\`${dataPath(this.#folder, name)}\` is damaged: bytes ${start} to ${end - 1} have the wrong checksum`,
        );
      into.set(blocks.subarray(position - start, position - start + into.length));
    });
  }

  remove(name: string): void {
    const file = this.#files.get(name);
    if (!file) return;
    this.#attempt("write to", () => {
      this.#files.delete(name);
      closeFile(file);
      if (this.#checkpoint?.files.some((one) => one.name === name)) this.#obsolete.set(name, file.checksums.bytes);
      else this.#delete(name, file.checksums.bytes);
    });
  }

  commit(value: unknown): void {
    this.#attempt("write to", () => {
      for (const [name, file] of this.#files) {
        if (!file.isSynced) fsyncSync(this.#descriptorOf(name, file));
        file.isSynced = true;
      }
      syncFolder(this.#folder);
      const files = [...this.#files].map(
        ([
          name,
          {
            checksums: { bytes, crc32 },
          },
        ]) => ({ name, bytes, crc32 }),
      );
      const checkpoint: Checkpoint = { files, search: JSON.parse(JSON.stringify(value)) };
      writeCheckedJson(join(this.#folder, checkpointName), checkpoint);
      this.#checkpoint = checkpoint;
      for (const [name, bytes] of this.#obsolete) this.#delete(name, bytes);
      this.#obsolete.clear();
    });
  }

  clear(): void {
    this.#attempt("write to", () => {
      this.#forget();
      deleteSearch(this.#folder);
    });
  }

  startBeside(): void {
    let folder = this.#folder;
    while (hasCheckpoint(folder)) folder = folderAfter(folder);
    // The folder changes first, so that nothing is discarded from the old one if this call is cancelled.
    [this.#keptFolder, this.#folder] = [this.#folder, folder];
    this.#isRestarted = true;
    this.#forget();
  }

  close(): DiskUse {
    let saved: Checkpoint | undefined;
    try {
      for (const file of this.#files.values()) closeFile(file);
      // This object may be out of date if a call was cancelled.
      saved = readCheckpoint(this.#folder);
      discardUncommitted(this.#folder, saved);
    } catch {
      // This only frees space. The next search that opens the folder tries again, and reports any error.
    }
    return {
      peakBytes: this.#peakBytes,
      resumedFrom: this.#resumedFrom,
      savedStates: saved?.search.statistics?.states,
      ...(this.#isRestarted && { isRestarted: true }),
      ...(this.#keptFolder && { keptFolder: this.#keptFolder }),
      ...(this.#isCheckpointMissing && { isCheckpointMissing: true }),
      ...(this.#isDamaged && { isDamaged: true }),
      failure: this.#failure,
    };
  }

  /** Runs a file operation, and turns an operating system error into a `StorageError`. */
  #attempt(verb: "read from" | "write to", work: () => void): void {
    // Nothing is written after a failure: a failed fsync may drop the data and still succeed the next time.
    const writes = verb === "write to" || !this.#isPrepared;
    if (writes && this.#failure !== undefined) throw new StorageError(this.#failure);
    try {
      if (!this.#isPrepared) this.#prepare();
      work();
    } catch (error) {
      this.#recordFailure(verb, error);
      throw new StorageError(this.#failure);
    }
  }

  #recordFailure(verb: string, error: unknown): void {
    if (error instanceof FolderError) {
      this.#isDamaged = true;
      this.#failure = error.message;
    } else if (isError(error) && "syscall" in error)
      this.#failure ??= `cannot ${verb} \`${this.#shownPath}\`: ${reasonOf(error)}`;
    else throw error;
  }

  #forget(): void {
    this.#resumedFrom = undefined;
    this.#checkpoint = undefined;
    for (const file of this.#files.values()) closeFile(file);
    this.#files.clear();
    this.#obsolete.clear();
    this.#bytes = 0;
    this.#isPrepared = false;
  }

  #prepare(): void {
    makePrivateFolder(this.#folder);
    syncFolder(dirname(this.#folder));
    discardUncommitted(this.#folder, this.#checkpoint);
    this.#isPrepared = true;
  }

  #create(name: string): DataFile {
    assert(dataName.test(name + dataSuffix), "the name of a data file is portable");
    const file = {
      checksums: new BlockChecksums(),
      isSynced: false,
      descriptor: openSync(dataPath(this.#folder, name), "wx+", privateFileMode),
    };
    this.#files.set(name, file);
    return file;
  }

  #descriptorOf(name: string, file: DataFile): number {
    file.descriptor ??= openSync(dataPath(this.#folder, name), "r+");
    return file.descriptor;
  }

  #delete(name: string, bytes: number): void {
    rmSync(dataPath(this.#folder, name), { force: true });
    this.#bytes -= bytes;
  }

  #grow(bytes: number): void {
    this.#bytes += bytes;
    this.#peakBytes = Math.max(this.#peakBytes, this.#bytes);
  }
}

function closeFile(file: DataFile): void {
  const { descriptor } = file;
  file.descriptor = undefined;
  if (descriptor !== undefined) closeSync(descriptor);
}

/** Fills `into`. Returns false if the file ends first. */
function readFully(descriptor: number, into: Uint8Array, position: number): boolean {
  for (let done = 0; done < into.length; ) {
    const count = readSync(descriptor, into, done, into.length - done, position + done);
    if (count === 0) return false;
    done += count;
  }
  return true;
}

/** Deletes or truncates the data that `checkpoint` does not cover. Files of other programs are left alone. */
function discardUncommitted(folder: string, checkpoint: Checkpoint | undefined): void {
  const lengths = new Map(checkpoint?.files.map(({ name, bytes }) => [name + dataSuffix, bytes]));
  for (const name of readdirSync(folder)) {
    const [path, bytes] = [join(folder, name), lengths.get(name)];
    if (bytes !== undefined) {
      if (statSync(path).size > bytes) truncateSync(path, bytes);
    } else if (dataName.test(name) || name.startsWith(`${checkpointName}.`)) rmSync(path, { force: true });
  }
}

/** Deletes a search. The checkpoint goes first, so that it never names a missing file. */
export function deleteSearch(folder: string): void {
  rmSync(join(folder, checkpointName), { force: true });
  syncFolder(folder);
  discardUncommitted(folder, undefined);
  if (readdirSync(folder).length === 0) rmdirSync(folder);
}

const verifiedChunkBytes = 4 * 2 ** 20;

/**
 * Compares the data files in `folder` with the checksums of its checkpoint, and throws `FolderError` if they differ.
 * Yields the number of bytes read after each chunk, so that the caller can show progress or stop.
 */
export function* verifyCheckpoint(folder: string, verified: VerifiedFiles = new Map()): Generator<number> {
  for (const file of readCheckpoint(folder)?.files ?? []) yield* verifyFile(folder, file, verified);
}

function* verifyFile(folder: string, file: Checkpoint["files"][number], verified: VerifiedFiles): Generator<number> {
  if (!dataName.test(file.name + dataSuffix)) throw new DamagedFile(folder, "lists an invalid file name");
  const path = dataPath(folder, file.name);
  const descriptor = openCommitted(path);
  try {
    const buffer = new Uint8Array(Math.min(verifiedChunkBytes, file.bytes));
    const checksums = new BlockChecksums();
    for (let position = 0; position < file.bytes; position += buffer.length) {
      const chunk = buffer.subarray(0, Math.min(buffer.length, file.bytes - position));
      if (!readFully(descriptor, chunk, position)) throw new DamagedFile(path, "is truncated");
      checksums.append(chunk);
      yield chunk.length;
    }
    if (checksums.crc32 !== file.crc32) throw new DamagedFile(path, "has the wrong checksum");
    verified.set(path, checksums);
  } finally {
    closeSync(descriptor);
  }
}

function openCommitted(path: string): number {
  try {
    return openSync(path, "r");
  } catch (error) {
    throw codeOf(error) === "ENOENT" ? new DamagedFile(path, "is missing") : error;
  }
}
