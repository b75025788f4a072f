/** Reads the JSON records and text lines of a service's log, and finds their text again for a report. */

import {
  type ByteSource,
  dockerOutput,
  type JsonEntry,
  type JsonFormat,
  type JsonObject,
  Ledger,
  readJson,
  readLines,
} from "../../input/index.ts";

export interface LogFile {
  readonly path: string;
  readonly open: ByteSource;
}

export type LogLine = JsonObject | string;

const anyLine: JsonFormat<LogLine> = {
  interpret({ value, duplicates }) {
    if (dockerOutput(value) !== undefined) return { problem: "a record of Docker must be alone on its line" };
    if (duplicates) repeatedFields.set(value, [...duplicates.keys()]);
    return { value };
  },
  interpretText: (text) => text,
  resembles: () => false,
};

/** The names of the fields that occur several times in a record, with different values. */
const repeatedFields = new WeakMap<JsonObject, readonly string[]>();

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
