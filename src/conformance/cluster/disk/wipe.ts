/**
 * Erases the stored data of a stopped node. Its journal keeps only the record of its starts and a marker, so that the
 * node continues its log instead of starting a new one.
 */
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { replaceFile } from "../../../files/index.ts";
import { isRecord } from "../../protocol/runtime/index.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import { refusalOfFolder } from "./journal-loss.ts";
import { lockFolder } from "./node-lock.ts";
import { identityIn, logVersion } from "./node-log.ts";
import { encodeRecords, scanRecords } from "./record-format.ts";
import { replaceMarker } from "./sync-marker.ts";

export function wipeFolder(folder: string): Failure | undefined {
  const path = join(folder, "log");
  if (!existsSync(folder) && !refusalOfFolder(folder)) return undefined;
  return attempt("data", `cannot wipe \`${folder}\``, () => {
    const release = lockFolder(folder);
    if (isFailure(release)) return release;
    try {
      // The rest of a damaged journal must not pass for a whole one if this is interrupted.
      if (refusalOfFolder(folder)) rmSync(path, { force: true });
      const bytes = existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
      const identity = identityIn(bytes);
      const starts = scanRecords(bytes).contents.filter((content) => isRecord(content) && "start" in content);
      const marker = { record: { wipedAfter: starts.length }, events: [] };
      rmSync(`${path}.legacy`, { force: true });
      for (const name of readdirSync(folder)) if (/^log\.damaged(\.\d+)?$/.test(name)) rmSync(join(folder, name));
      replaceMarker(folder, { starts: starts.length, length: 0 });
      if (identity) replaceFile(path, encodeRecords([{ ...identity, lockstep: logVersion }, ...starts, marker]));
      else rmSync(path, { force: true });
      return undefined;
    } finally {
      release();
    }
  });
}
