/**
 * Migrates the files that release 0f38c42 left in a trace folder, so that traces and the history go on where they were. Each file
 * gets today's header and converted lines; the original is kept, and one rename replaces it.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { HeaderLine } from "../../../base/log/index.ts";
import { replaceFile } from "../../../files/index.ts";
import { isRecord } from "../../protocol/runtime/index.ts";
import { keepCopy } from "../disk/keep-copy.ts";
import { attempt, type Failure } from "../outside/failure.ts";
import type { ProtocolMigration } from "./protocol.ts";

/** Does nothing unless the file is an old trace with the same owner and nodes as `header`. Returns whether it was. */
export function migrateTrace(path: string, header: HeaderLine, migration: ProtocolMigration): boolean {
  if (!existsSync(path)) return false;
  const bytes = readFileSync(path);
  const old = parseLine(bytes.toString("utf8", 0, Math.max(0, bytes.indexOf("\n"))));
  if (old?.source !== `${migration.name}, ${header.source}` || String(old.nodes) !== String(header.nodes)) return false;
  const [, ...lines] = bytes.toString().split("\n");
  const converted = lines.map((text) => {
    const line = parseLine(text);
    // A torn or damaged line stays as it is, for the reader of the file to cut off or report.
    return line ? JSON.stringify(migration.convertLine(line)) : text;
  });
  keepCopy(path, "legacy");
  replaceFile(path, Buffer.from([JSON.stringify(header), ...converted].join("\n")), "output");
  return true;
}

/** Migrates `clients.jsonl`. Also keeps the old merged trace, which the run will overwrite. */
export function migrateHistory(folder: string, header: HeaderLine, migration: ProtocolMigration): Failure | undefined {
  const [path, merged] = [join(folder, "clients.jsonl"), join(folder, "trace.jsonl")];
  return attempt("trace", `cannot migrate \`${path}\``, () => {
    if (migrateTrace(path, header, migration) && existsSync(merged)) keepCopy(merged, "legacy");
    return undefined;
  });
}

function parseLine(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const line: unknown = JSON.parse(text);
    return isRecord(line) ? line : undefined;
  } catch {
    return undefined;
  }
}
