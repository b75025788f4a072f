/** Turns the words of `emit` and the files of `ingest` into events. A file is checked completely before any is used. */
import type { CommandClient, FileRecord, RecordOptions } from "lockstep";
import type { StreamEvent } from "./windows.ts";

export type SourcedEvent = readonly [source: string, event: StreamEvent];
type Shell = Pick<CommandClient, "nodes" | "readFile" | "readRecords" | "reject">;

const maxKeyLength = 100;
const recordFormats: readonly RecordOptions["format"][] = ["json", "csv", "avro", "parquet"];
const formats: readonly string[] = ["text", ...recordFormats];

/** The words of `emit` have no place. */
const rejectAt = (place: string, message: string, shell: Shell): never =>
  shell.reject(place ? `${place}: ${message}` : message);

function eventOf({ place, fields }: FileRecord, shell: Shell): SourcedEvent {
  const field = (name: string, expected: string, isValid: (text: string) => boolean): string => {
    const value = fields[name];
    // A number that is not a safe integer may have been rounded.
    const isScalar = typeof value === "string" || typeof value === "bigint" || Number.isSafeInteger(value);
    if (isScalar && isValid(String(value))) return String(value);
    return rejectAt(place, `the ${name} must be ${expected}`, shell);
  };
  const sources = shell.nodes.Source!;
  const source = field("source", `one of ${sources.join(", ")}`, (text) => sources.includes(text));
  const time = field("time", "a non-negative integer of at most 15 digits", (text) => /^\d{1,15}$/.test(text));
  const isWord = (text: string) => /^\S+$/.test(text) && text.length <= maxKeyLength;
  const event = { time: Number(time), key: field("key", `a word of at most ${maxKeyLength} characters`, isWord) };
  if (fields.value === undefined) return [source, event];
  const value = field("value", "an integer from 1 to 999999999", (text) => /^[1-9]\d{0,8}$/.test(text));
  return [source, { ...event, value: Number(value) }];
}

/** Parses `SOURCE TIME KEY [VALUE]`. */
export function parseEvent(words: readonly string[], shell: Shell, place = ""): SourcedEvent {
  if (words.length < 3 || words.length > 4) rejectAt(place, "expected SOURCE TIME KEY [VALUE]", shell);
  const [source, time, key, value] = words;
  return eventOf({ place, fields: { source, time, key, value } }, shell);
}

function formatOf(file: string, shell: Shell): string | undefined {
  const extension = /\.(\w+?)(?:\.gz)?$/.exec(file.toLowerCase())?.[1];
  const format = extension === "jsonl" || extension === "ndjson" ? "json" : extension;
  // A file of words may have any name.
  return (format === "json" || format === "csv") && /^\s*\w+\s+\d+\s/.test(shell.readFile(file)) ? "text" : format;
}

/** Reads all events of a file. Without `given`, the file's extension selects the format. */
export function readEvents(file: string, given: string | undefined, shell: Shell): readonly SourcedEvent[] {
  if (given !== undefined && !formats.includes(given))
    shell.reject(`\`${given}\` is not a format`, `the formats are ${formats.join(", ")}`);
  const name = given ?? formatOf(file, shell);
  const format = recordFormats.find((other) => other === name);
  if (format === undefined)
    return shell
      .readFile(file)
      .split("\n")
      .flatMap((line, at) => (line.trim() ? [parseEvent(line.trim().split(/\s+/), shell, `${file}:${at + 1}`)] : []));
  const records = shell.readRecords!(file, { format, required: ["source", "time", "key"], optional: ["value"] });
  return records.map((record) => eventOf(record, shell));
}
