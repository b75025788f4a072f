/**
 * Opens a node's files: its exclusive data folder, the durable log in it, and its trace. All problems with them are
 * detected here, before the node communicates.
 */

import { existsSync, readFileSync } from "node:fs";
import { uptime } from "node:os";
import { dirname, join } from "node:path";
import type { HeaderLine } from "../../../base/log/index.ts";
import { syncFolderAndParents } from "../../../files/index.ts";
import { prepareFolder } from "../disk/journal-loss.ts";
import { lockFolder } from "../disk/node-lock.ts";
import {
  type Identity,
  identityIn,
  type NodeLog,
  openNodeLog,
  refusalOfVersion,
  type Start,
} from "../disk/node-log.ts";
import { checkParameters, type DataParameters, recordParameters } from "../disk/parameters-file.ts";
import { createForgetfulStorage, openFile, type Storage } from "../disk/storage.ts";
import { SyncMarker } from "../disk/sync-marker.ts";
import { migrateJournal } from "../migration/journal.ts";
import type { ProtocolMigration } from "../migration/protocol.ts";
import { migrateTrace } from "../migration/traces.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import type { Shape } from "../outside/shape.ts";
import { NodeTrace } from "../traces/node-trace.ts";
import { NodeTraces } from "../traces/node-traces.ts";

export interface NodeFileOptions {
  readonly folder: string;
  /** Recorded at the first start, and compared at every later one. */
  readonly dataParameters?: DataParameters;
  /**
   * The trace file. If absent, no trace is written. A node that implements several processes writes a sibling file for
   * each of the others.
   */
  readonly trace?: string | undefined;
  /** For tests: makes a crash also lose unsynced writes, as a power failure would. */
  readonly loseUnsynced?: boolean | undefined;
  /** If given, files of release 0f38c42 are migrated. */
  readonly migration?: ProtocolMigration | undefined;
  /** Receives status lines for the user. */
  printLine(line: string): void;
}

export interface NodeFiles<R> {
  readonly log: NodeLog<R>;
  readonly trace: NodeTraces | undefined;
  /** The record to write to the log for this start. */
  readonly start: Start;
  /** Releases the lock on the folder. */
  release(): void;
}

/**
 * Reads the identity from a data folder's log without changing anything. Returns a failure if the log is from a newer
 * version, and undefined if it cannot be read.
 */
export function storedIdentity(folder: string): Identity | Failure | undefined {
  const path = join(folder, "log");
  const bytes = attempt("data", path, () => (existsSync(path) ? readFileSync(path) : undefined));
  // Opening the log reports why it cannot be read.
  return bytes === undefined || isFailure(bytes) ? undefined : (refusalOfVersion(bytes, path) ?? identityIn(bytes));
}

/**
 * Locks the folder and opens the files. `processes` are the model processes that the node implements, starting with the
 * one that it is named after.
 */
export function openNodeFiles<R>(
  options: NodeFileOptions,
  identity: Identity,
  shape: Shape<R>,
  processes: readonly string[],
  header: (about: string) => HeaderLine,
): NodeFiles<R> | Failure {
  const { folder } = options;
  const release = attempt("data", `cannot use \`${folder}\``, () => lockFolder(folder));
  if (isFailure(release)) return release;
  const opened = open(options, identity, shape, processes, header);
  if (isFailure(opened)) release();
  return isFailure(opened) ? opened : { ...opened, release };
}

function open<R>(
  { folder, dataParameters = {}, trace: traceFile, loseUnsynced, migration, printLine }: NodeFileOptions,
  identity: Identity,
  shape: Shape<R>,
  processes: readonly string[],
  header: (about: string) => HeaderLine,
): Omit<NodeFiles<R>, "release"> | Failure {
  const path = join(folder, "log");
  const loss = attempt("data", `cannot use \`${folder}\``, () => prepareFolder(folder, printLine));
  if (loss) return loss;
  const migrated =
    migration && attempt("data", `cannot migrate \`${path}\``, () => migrateJournal(path, identity, migration));
  if (isFailure(migrated)) return migrated;
  if (migrated)
    printLine(
      `has migrated its log to ${identity.lockstep}; the original is ${migrated.original}${tornText(migrated.torn)}`,
    );
  const log = attempt("data", `cannot use \`${path}\``, () => {
    const file = openFile(path);
    syncFolderAndParents(folder);
    const storage = loseUnsynced ? createForgetfulStorage(file, tearAnywhere) : file;
    return openOrClose(storage, () => openNodeLog(storage, identity, shape, path, new SyncMarker(folder)));
  });
  if (isFailure(log)) return log;
  const refusal = (log.starts.length === 0 ? recordParameters : checkParameters)(folder, dataParameters);
  if (refusal) {
    log.close();
    return refusal;
  }
  const boot = bootOf();
  const start = { boot, traced: traceFile !== undefined };
  if (traceFile === undefined) return { log, trace: undefined, start };
  const last = log.starts.at(-1);
  const events = log.entries.flatMap((entry) => entry.events);
  const past = {
    restarted: last !== undefined,
    complete: last?.traced === true && last.boot === boot,
    tracedStart: last?.traced ? log.starts.length : undefined,
  };
  const traces = new Map<string, NodeTrace>();
  for (const process of processes) {
    const file = process === identity.node ? traceFile : join(dirname(traceFile), `${process}.jsonl`);
    const own = { ...past, events: events.filter(({ node }) => node === process) };
    const trace = attempt("trace", `cannot write \`${file}\``, () => {
      if (migration) migrateTrace(file, header(process), migration);
      const storage = openFile(file);
      return openOrClose(storage, () => NodeTrace.open(storage, file, process, header(process), own));
    });
    if (isFailure(trace)) {
      log.close();
      return trace;
    }
    traces.set(process, trace);
  }
  return { log, trace: new NodeTraces(traces), start };
}

export const tornText = (torn: number) => (torn === 0 ? "" : `; discarded ${torn} bytes of a torn write`);

const tearAnywhere = (length: number) => Math.floor(Math.random() * (length + 1));

function openOrClose<Value>(storage: Storage, work: () => Value | Failure): Value | Failure {
  const value = work();
  if (isFailure(value)) storage.close();
  return value;
}

/** Identifies the current boot of the machine. If the system has no boot id, the boot time is used instead. */
function bootOf(): string {
  try {
    return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  } catch {
    return `${Math.round((Date.now() / 1000 - uptime()) / 60)}`;
  }
}
