/**
 * Erases the stored data of a stopped node. Its journal keeps only the record of its starts and a marker, so that the
 * node continues its log instead of starting a new one.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { replaceFile } from "../../../files/index.ts";
import { isRecord } from "../../protocol/runtime/index.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import { lockFolder } from "./node-lock.ts";
import { identityIn, logVersion } from "./node-log.ts";
import { encodeRecords, scanRecords } from "./record-format.ts";

export function wipeFolder(folder: string): Failure | undefined {
  const path = join(folder, "log");
  if (!existsSync(path)) return undefined;
  return attempt("data", `cannot wipe \`${folder}\``, () => {
    const release = lockFolder(folder);
    if (isFailure(release)) return release;
    try {
      const bytes = readFileSync(path);
      const identity = identityIn(bytes);
      const starts = scanRecords(bytes).contents.filter((content) => isRecord(content) && "start" in content);
      const marker = { record: { wipedAfter: starts.length }, events: [] };
      rmSync(`${path}.legacy`, { force: true });
      if (identity) replaceFile(path, encodeRecords([{ ...identity, lockstep: logVersion }, ...starts, marker]));
      else rmSync(path);
      return undefined;
    } finally {
      release();
    }
  });
}
