/** Turns the words of `emit` and the files of `ingest` into events. A file is checked completely before any is used. */
import type { CommandClient } from "lockstep";
import { readAvro } from "./formats/avro.ts";
import { readParquet } from "./formats/parquet.ts";
import { FormatError, type Row } from "./formats/rows.ts";
import { readCsv, readJson, readWords, rowOfWords } from "./formats/text.ts";
import type { StreamEvent } from "./windows.ts";

export type SourcedEvent = readonly [source: string, event: StreamEvent];
type Shell = Pick<CommandClient, "nodes" | "readFile" | "readBytes" | "reject">;

const maxKeyLength = 100;
const formats: readonly string[] = ["text", "json", "csv", "avro", "parquet"];

function eventOf({ place, fields }: Row, sources: readonly string[]): SourcedEvent {
  if (typeof fields !== "object" || fields === null || Array.isArray(fields))
    throw new FormatError("expected a record with the fields source, time and key", undefined, place);
  const record = fields as { readonly [name: string]: unknown };
  const field = (name: string, expected: string, isValid: (text: string) => boolean): string => {
    const value = record[name] ?? undefined;
    if (value === undefined) throw new FormatError(`the field \`${name}\` is missing`, `it must be ${expected}`, place);
    // A number that is not a safe integer may have been rounded.
    const isScalar = typeof value === "string" || typeof value === "bigint" || Number.isSafeInteger(value);
    if (isScalar && isValid(String(value))) return String(value);
    throw new FormatError(`the ${name} must be ${expected}`, undefined, place);
  };
  const source = field("source", `one of ${sources.join(", ")}`, (text) => sources.includes(text));
  const time = field("time", "a non-negative integer of at most 15 digits", (text) => /^\d{1,15}$/.test(text));
  const isWord = (text: string) => /^\S+$/.test(text) && text.length <= maxKeyLength;
  const event = { time: Number(time), key: field("key", `a word of at most ${maxKeyLength} characters`, isWord) };
  if ((record.value ?? undefined) === undefined) return [source, event];
  const value = field("value", "an integer from 1 to 999999999", (text) => /^[1-9]\d{0,8}$/.test(text));
  return [source, { ...event, value: Number(value) }];
}

/** Converts the rows, and reports a `FormatError` as a usage error at its place in `file`. */
function eventsOf(read: () => readonly Row[], file: string | undefined, shell: Shell): readonly SourcedEvent[] {
  try {
    return read().map((row) => eventOf(row, shell.nodes.Source!));
  } catch (problem) {
    if (!(problem instanceof FormatError)) throw problem;
    return shell.reject(`${file === undefined ? "" : `${file}${problem.place}: `}${problem.message}`, problem.hint);
  }
}

export const parseEvent = (words: readonly string[], shell: Shell): SourcedEvent =>
  eventsOf(() => [rowOfWords(words, "")], undefined, shell)[0]!;

function rowsOf(file: string, given: string | undefined, shell: Shell): readonly Row[] {
  const extension = /\.(\w+?)(?:\.gz)?$/.exec(file.toLowerCase())?.[1];
  const format = given ?? (extension === "jsonl" || extension === "ndjson" ? "json" : extension);
  if (format === "avro") return readAvro(shell.readBytes!(file));
  if (format === "parquet") return readParquet(shell.readBytes!(file));
  const text = shell.readFile(file);
  // A file of words may have any name.
  if (given === undefined && /^\s*\w+\s+\d+\s/.test(text)) return readWords(text);
  return format === "json" ? readJson(text) : format === "csv" ? readCsv(text) : readWords(text);
}

/** Reads all events of a file. Without `format`, the file's extension selects it. */
export function readEvents(file: string, format: string | undefined, shell: Shell): readonly SourcedEvent[] {
  if (format !== undefined && !formats.includes(format))
    shell.reject(`\`${format}\` is not a format`, `the formats are ${formats.join(", ")}`);
  return eventsOf(() => rowsOf(file, format, shell), file, shell);
}
