/** Reads the JSON records and text lines of a service's log, and finds their text again for a report. */

import {
  type ByteSource,
  dockerOutput,
  isObject,
  type JsonEntry,
  type JsonFormat,
  type JsonObject,
  type JsonRecord,
  Ledger,
  parseJson,
  readJson,
  readLines,
  stripColours,
} from "../../input/index.ts";

export interface LogFile {
  readonly path: string;
  readonly open: ByteSource;
}

export type LogLine = JsonObject | string;

const anyLine: JsonFormat<LogLine> = {
  interpret: withoutDockerEnvelope,
  interpretText: (text) => text,
  resembles: () => false,
};

/** The names of the fields that occur several times in a record, with different values. */
const repeatedFields = new WeakMap<JsonObject, readonly string[]>();

function lineOf(value: JsonObject, duplicates: JsonRecord["duplicates"]): { readonly value: LogLine } {
  if (duplicates) repeatedFields.set(value, [...duplicates.keys()]);
  return { value };
}

/** Returns an equal line that calls `onRead` whenever a field is read that has several values in the log. */
export function watchRepeatedFields(line: LogLine, onRead: (name: string) => void): LogLine {
  if (typeof line === "string") return line;
  const names = repeatedFields.get(line);
  return names ? watchFields(line, names, onRead) : line;
}

/** Returns an equal record that calls `onRead` whenever one of the named fields is read. */
export function watchFields(line: JsonObject, names: readonly string[], onRead: (name: string) => void): JsonObject {
  const watched = Object.defineProperties({}, Object.getOwnPropertyDescriptors(line));
  for (const name of names)
    Object.defineProperty(watched, name, {
      get: () => {
        onRead(name);
        return line[name];
      },
      set: (value: unknown) => {
        Object.defineProperty(watched, name, { value, writable: true });
      },
    });
  return watched;
}

/** Docker's `json-file` driver wraps each line that a program writes. */
function withoutDockerEnvelope({
  value,
  duplicates,
}: JsonRecord): { readonly value: LogLine } | { readonly problem: string } {
  const log = dockerOutput(value);
  if (log === undefined) return lineOf(value, duplicates);
  const parsed = log.startsWith("{") ? parseJson(log) : undefined;
  if (parsed && "value" in parsed && isObject(parsed.value)) return lineOf(parsed.value, parsed.duplicates);
  return log.startsWith('{"')
    ? { problem: "the record in `log` is incomplete" }
    : { value: stripColours(log).trimEnd() };
}

export const readLogLines = ({ open }: LogFile, ledger: Ledger): Iterable<JsonEntry<LogLine>> =>
  readJson(open, anyLine, ledger);

/** Where an entry is in its file. `entry` counts the results of `readLogLines`, of which a line may have several. */
export interface Position {
  readonly line: number;
  readonly entry: number;
}

const maxTextLength = 2000;

/** Returns the text at each position, by entry. If `isLinePerEntry`, the file need not be parsed again. */
export function textsAt(
  file: LogFile,
  positions: readonly Position[],
  isLinePerEntry: boolean,
): ReadonlyMap<number, string> {
  const wanted = new Map(positions.map(({ line, entry }) => [isLinePerEntry ? line : entry, entry]));
  const texts = new Map<number, string>();
  let count = 0;
  for (const found of isLinePerEntry ? readLines(file.open) : readLogLines(file, new Ledger())) {
    if (texts.size === wanted.size) break;
    const entry = wanted.get("number" in found ? found.number : ++count);
    if (entry !== undefined) texts.set(entry, found.text.slice(0, maxTextLength).replace(/\s*\n\s*/g, " "));
  }
  return texts;
}
