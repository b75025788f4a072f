/**
 * Migrates a node's journal of release 0f38c42, whose records were specific to the protocol. The original is copied first, and one
 * rename then replaces the journal, so that a crash at any step leaves either the old journal or the whole new one.
 */
import { existsSync, readFileSync } from "node:fs";
import type { Json } from "../../../base/log/index.ts";
import { replaceFile } from "../../../files/index.ts";
import { keepCopy } from "../disk/keep-copy.ts";
import { type Identity, identityIn, readNodeLog } from "../disk/node-log.ts";
import { encodeRecords } from "../disk/record-format.ts";
import { type Failure, isFailure } from "../outside/failure.ts";
import type { ProtocolMigration } from "./protocol.ts";

export interface MigratedJournal {
  /** Where the original is kept. */
  readonly original: string;
  /** The number of bytes of a torn final write, which were discarded. */
  readonly torn: number;
}

/** The caller holds the folder's lock. Undefined if there is no old journal at `path`. */
export function migrateJournal(
  path: string,
  identity: Identity,
  migration: ProtocolMigration,
): MigratedJournal | Failure | undefined {
  if (!existsSync(path)) return undefined;
  const bytes = readFileSync(path);
  const old: Identity = { ...identity, lockstep: "log/1", protocol: migration.name };
  if (identityIn(bytes)?.protocol !== migration.name) return undefined;
  const log = readNodeLog(bytes, old, (record) => record as Json | undefined, path);
  if (isFailure(log)) return log;
  const disk = migration.restore(log.entries.map(({ record }) => record));
  if (!disk) {
    const hint = "restore the file from a backup; it was not changed";
    return { about: "data", failure: `\`${path}\` has a record that is not valid for ${migration.name}`, hint };
  }
  // These events restore the missing lines of a trace that was cut off by a kill.
  const events = log.entries.flatMap((entry) => entry.events.map(migration.convertLine));
  const starts = log.starts.map((start) => ({ start }));
  const original = keepCopy(path, "legacy");
  // The starts come last, because corruption can be distinguished from a torn write only if a later record follows it.
  const records = [identity, { record: { disk }, events }, ...starts];
  replaceFile(path, encodeRecords(records));
  return { original, torn: log.torn };
}
