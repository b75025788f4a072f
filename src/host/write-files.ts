/** Writes the files of the real host. */
import { rmdirSync } from "node:fs";
import { dirname } from "node:path";
import { codeOf, makeFolder, reasonOf, replaceFiles, type WriteKind } from "../files/index.ts";

export interface WriteFailure {
  readonly path: string;
  readonly failure: string;
}

/** Writes all of `texts` to their paths and creates the missing folders, or changes nothing. */
export function writeAll(texts: ReadonlyMap<string, string>, kind: WriteKind = "output"): WriteFailure | undefined {
  const folders: string[] = [];
  const fail = (path: string, failure: string): WriteFailure => {
    try {
      for (const folder of folders) rmdirSync(folder);
    } catch {
      // Another process has begun to use the folder.
    }
    return { path, failure };
  };
  for (const path of texts.keys()) {
    try {
      makeFolder(dirname(path), (folder) => folders.unshift(folder));
    } catch (error) {
      return fail(path, reasonOf(error));
    }
  }
  try {
    replaceFiles(texts, kind);
    return undefined;
  } catch (error) {
    if (codeOf(error) === "") throw error;
    return fail((error as { path: string }).path, codeOf(error) === "EEXIST" ? "it already exists" : reasonOf(error));
  }
}
