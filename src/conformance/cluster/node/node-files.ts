/**
 * What a node has on the disk: a folder that is its own, the durable log in it, and its trace. Everything that can be wrong with
 * them is found here, before the node says a word to anybody.
 */
import { existsSync, readFileSync } from "node:fs";
import { uptime } from "node:os";
import { dirname, join } from "node:path";
import type { HeaderLine } from "../../../base/log/index.ts";
import { syncFolderAndParents } from "../disk/durable-files.ts";
import { lockFolder } from "../disk/folder-lock.ts";
import {
  type Identity,
  identityIn,
  type NodeLog,
  openNodeLog,
  refusalOfVersion,
  type Start,
} from "../disk/node-log.ts";
import { createForgetfulStorage, openFile, type Storage } from "../disk/storage.ts";
import { migrateJournal } from "../legacy/journal.ts";
import type { LegacyProtocol } from "../legacy/protocol.ts";
import { migrateTrace } from "../legacy/traces.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import type { Shape } from "../outside/shape.ts";
import { NodeTrace } from "../traces/node-trace.ts";
import { NodeTraces } from "../traces/node-traces.ts";

export interface NodePlaces {
  readonly folder: string;
  /** Without one, it writes no trace. A node that is several processes has a file for each of the others beside it. */
  readonly trace?: string | undefined;
  /** For tests: what a crash loses beyond what the process's death would. */
  readonly loseUnsynced?: boolean | undefined;
  /** With this, files of release 0f38c42 are migrated. */
  readonly legacy?: LegacyProtocol | undefined;
  /** Takes status lines for the user. */
  tell(line: string): void;
}

export interface NodeFiles<R> {
  readonly log: NodeLog<R>;
  readonly trace: NodeTraces | undefined;
  /** What is noted of this start. */
  readonly start: Start;
  /** Lets the folder go. */
  release(): void;
}

/** The identity in a data folder's log, if it can be read; a failure if the log is from a newer version. Changes nothing. */
export function storedIdentity(folder: string): Identity | Failure | undefined {
  const path = join(folder, "log");
  const bytes = attempt("data", path, () => (existsSync(path) ? readFileSync(path) : undefined));
  // Opening the log reports why it cannot be read.
  return bytes === undefined || isFailure(bytes) ? undefined : (refusalOfVersion(bytes, path) ?? identityIn(bytes));
}

/** `processes`: what the node is in the model, first the one that it is called like. */
export function openNodeFiles<R>(
  places: NodePlaces,
  identity: Identity,
  shape: Shape<R>,
  processes: readonly string[],
  header: (about: string) => HeaderLine,
): NodeFiles<R> | Failure {
  const { folder } = places;
  const release = attempt("data", `cannot use \`${folder}\``, () => lockFolder(folder));
  if (isFailure(release)) return release;
  const opened = open(places, identity, shape, processes, header);
  if (isFailure(opened)) release();
  return isFailure(opened) ? opened : { ...opened, release };
}

function open<R>(
  { folder, trace: traceFile, loseUnsynced, legacy, tell }: NodePlaces,
  identity: Identity,
  shape: Shape<R>,
  processes: readonly string[],
  header: (about: string) => HeaderLine,
): Omit<NodeFiles<R>, "release"> | Failure {
  const path = join(folder, "log");
  const migration =
    legacy && attempt("data", `cannot migrate \`${path}\``, () => migrateJournal(path, identity, legacy));
  if (isFailure(migration)) return migration;
  if (migration)
    tell(
      `has migrated its log to ${identity.lockstep}; the original is ${migration.original}${tornText(migration.torn)}`,
    );
  const log = attempt("data", `cannot use \`${path}\``, () => {
    const file = openFile(path);
    syncFolderAndParents(folder);
    const storage = loseUnsynced ? createForgetfulStorage(file, tearAnywhere) : file;
    return openOrClose(storage, () => openNodeLog(storage, identity, shape, path));
  });
  if (isFailure(log)) return log;
  const boot = bootOf();
  const start = { boot, traced: traceFile !== undefined };
  if (traceFile === undefined) return { log, trace: undefined, start };
  const last = log.starts.at(-1);
  const events = log.entries.flatMap((entry) => entry.events);
  const past = { restarted: last !== undefined, complete: last?.traced === true && last.boot === boot };
  const traces = new Map<string, NodeTrace>();
  for (const process of processes) {
    const file = process === identity.node ? traceFile : join(dirname(traceFile), `${process}.jsonl`);
    const own = { ...past, events: events.filter(({ node }) => node === process) };
    const trace = attempt("trace", `cannot write \`${file}\``, () => {
      if (legacy) migrateTrace(file, header(process), legacy);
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

export const tornText = (torn: number) => (torn === 0 ? "" : `; ${torn} bytes of a write that was torn are cut off`);

const tearAnywhere = (length: number) => Math.floor(Math.random() * (length + 1));

function openOrClose<Value>(storage: Storage, work: () => Value | Failure): Value | Failure {
  const value = work();
  if (isFailure(value)) storage.close();
  return value;
}

/** Tells one boot of the machine from another. Where the system does not, the time at which it booted does. */
function bootOf(): string {
  try {
    return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  } catch {
    return `${Math.round((Date.now() / 1000 - uptime()) / 60)}`;
  }
}
