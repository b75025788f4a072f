/** Keeps a file of release 0f38c42 before it is replaced. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { replaceFile } from "../../../files/index.ts";

/**
 * Copies `path` to `path.legacy`, durably, and returns the name of the copy. A different copy from an earlier migration is never
 * overwritten: the next name is `path.legacy.2`.
 */
export function keepOriginal(path: string): string {
  const bytes = readFileSync(path);
  for (let number = 1; ; number++) {
    const copy = number === 1 ? `${path}.legacy` : `${path}.legacy.${number}`;
    if (existsSync(copy) && !readFileSync(copy).equals(bytes)) continue;
    // Write an identical copy again, because the process may have been killed before its folder was synced.
    replaceFile(copy, bytes, "state", statSync(path).mode & 0o777);
    return copy;
  }
}
