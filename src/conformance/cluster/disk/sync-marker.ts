/**
 * The file `synced` in a data folder: a lower bound on what the journal holds. It is raised only after the journal was
 * synced, so it needs no sync of its own: whichever value survives a power failure is true.
 *
 * A journal alone cannot show that its end is missing, and a marker at its end would be lost in the same truncation.
 * This file is one journal record with `starts` and `length`, padded with zeros to 128 bytes:
 *
 *     when                              the marker                                       synced
 *     before the journal is created     is created with no starts                        yes
 *     after a start's record is synced  counts that start                                yes
 *     after a batch is synced           gets the new length, in place                    no
 *     before a compaction or a wipe     gets a lower bound for the old and new journal   yes
 *
 * An earlier release may compact the journal without updating the marker, so the length applies only while both record
 * the same number of starts. An unreadable marker may be a torn update, so it only shows that the node has run.
 */
import { closeSync, constants, existsSync, fdatasyncSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { privateFileMode, replaceFile, syncFolder, writeWhole } from "../../../files/index.ts";
import type { Failure } from "../outside/failure.ts";
import { natural, record } from "../outside/shape.ts";
import { refusalOfFormat } from "./format-version.ts";
import { encodeRecord, firstRecordOf } from "./record-format.ts";

export interface Synced {
  /** The number of the node's starts. Until the first is recorded, nothing depends on the journal. */
  readonly starts: number;
  /** The length of the journal in bytes. */
  readonly length: number;
}

const version = "synced/1";
const shape = record({ starts: natural, length: natural });
/** The size is fixed, so that an update allocates nothing. */
const fileSize = 128;
const pathIn = (folder: string): string => join(folder, "synced");
const encode = (synced: Synced): Buffer => Buffer.concat([encodeRecord({ lockstep: version, ...synced }, 0)], fileSize);

/** Undefined if there is no marker, as in a new folder or one of a release up to fca27e01. */
export function readMarker(folder: string): Synced | Failure | undefined {
  const path = pathIn(folder);
  if (!existsSync(path)) return undefined;
  const content = firstRecordOf(readFileSync(path));
  // Only an update can be torn, and updates follow the first start.
  return refusalOfFormat(content, version, path) ?? shape(content) ?? { starts: 1, length: 0 };
}

/** Replaces the marker atomically and durably. */
export function replaceMarker(folder: string, synced: Synced): void {
  replaceFile(pathIn(folder), encode(synced));
}

/** Updates the marker of a node that has started, in place. The first update opens the file. */
export class SyncMarker {
  readonly #folder: string;
  #file: number | undefined;

  constructor(folder: string) {
    this.#folder = folder;
  }

  write(synced: Synced): void {
    this.#file ??= openSync(pathIn(this.#folder), constants.O_WRONLY | constants.O_CREAT, privateFileMode);
    writeWhole(this.#file, encode(synced), 0);
  }

  sync(): void {
    if (this.#file === undefined) return;
    fdatasyncSync(this.#file);
    syncFolder(this.#folder);
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }
}
