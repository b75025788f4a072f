/**
 * Reads and writes the JSON files of a `--disk` folder. Each is `{ format, crc32, content }`, where the checksum covers
 * the JSON text of `content`, and is replaced atomically.
 */
import { readFileSync } from "node:fs";
import { crc32 } from "node:zlib";
import type { Diagnostic } from "../../base/source/index.ts";
import { codeOf, replaceFile } from "../../files/index.ts";

const formatOf = (version: number): string => `lockstep/checkpoint/${version}`;
/**
 * Each earlier version only lacks something, so it needs no migration. A search of version 1 never removes dead data,
 * one of version 2 never begins to after it is resumed, and one of version 3 does not count the cut steps for each
 * bound. Version 4 has no version of the engine, and no hash of the code of refined models. Version 5 has no texts in
 * its manifest.
 */
const readableFormats = [1, 2, 3, 4, 5, 6].map(formatOf);

/** A folder that cannot be used. The diagnostic says why. */
export class FolderError extends Error {
  readonly diagnostic: Diagnostic;

  constructor(message: string, hint?: string) {
    super(message);
    this.diagnostic = { rule: "checkpoint", message, hint };
  }
}

/** A file whose contents are not what was written. */
export class DamagedFile extends FolderError {
  constructor(path: string, problem: string) {
    super(`the checkpoint is damaged: \`${path}\` ${problem}`);
  }
}

/** A file has the oldest version that can hold it, because a release refuses a folder with any file of a later one. */
export function writeCheckedJson(path: string, content: unknown, version = 5): void {
  const text = JSON.stringify({ format: formatOf(version), crc32: crc32(JSON.stringify(content)), content });
  replaceFile(path, Buffer.from(`${text}\n`));
}

/** Returns undefined if there is no such file. Throws `FolderError` if it is damaged or has another format. */
export function readCheckedJson<Content>(path: string): Content | undefined {
  let document: { readonly format?: unknown; readonly crc32?: unknown; readonly content?: Content } | null;
  try {
    document = JSON.parse(readFileSync(path, "utf8"));
  } catch (error) {
    if (codeOf(error) === "ENOENT") return undefined;
    throw error instanceof SyntaxError ? new DamagedFile(path, "is not valid JSON") : error;
  }
  if (typeof document?.format !== "string") throw new DamagedFile(path, "has no format");
  if (!readableFormats.includes(document.format))
    throw new FolderError(
      `\`${path}\` has the format ${JSON.stringify(document.format)}, but this version of Lockstep reads "${readableFormats.at(-1)}"`,
      "use the version that wrote it, or choose another folder",
    );
  if (document.content === undefined || document.crc32 !== crc32(JSON.stringify(document.content)))
    throw new DamagedFile(path, "has the wrong checksum");
  return document.content;
}
