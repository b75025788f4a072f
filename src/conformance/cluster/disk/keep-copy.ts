/** Keeps the content of a file before it is replaced. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { replaceFile } from "../../../files/index.ts";

/**
 * Copies `path` to `path.SUFFIX`, durably, and returns the name of the copy. A different copy is never overwritten: the
 * next name is `path.SUFFIX.2`. `legacy` is for a file that is migrated, and `earlier` for the log of an earlier run.
 */
export function keepCopy(path: string, suffix: "legacy" | "earlier", bytes: Uint8Array = readFileSync(path)): string {
  for (let number = 1; ; number++) {
    const copy = number === 1 ? `${path}.${suffix}` : `${path}.${suffix}.${number}`;
    if (existsSync(copy) && !readFileSync(copy).equals(bytes)) continue;
    // Write an identical copy again, because the process may have been killed before its folder was synced.
    replaceFile(copy, bytes, "state", statSync(path).mode & 0o777);
    return copy;
  }
}
