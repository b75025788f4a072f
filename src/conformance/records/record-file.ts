/** What the decoders of all formats receive, return and throw. */
import { errorMessage } from "../../base/support/index.ts";
import type { FileRecord, RecordOptions } from "../protocol/definition/index.ts";

type Format = RecordOptions["format"];

export const recordFormats: readonly Format[] = ["json", "csv", "avro", "parquet"];
export const isRecordFormat = (name: unknown): name is Format => recordFormats.includes(name as Format);
export const isBinaryFormat = (format: Format): boolean => format === "avro" || format === "parquet";

export interface RecordFile extends Required<RecordOptions> {
  readonly path: string;
  /** The bytes of a binary format, or the text of another. */
  readonly content: string | Buffer;
}

export type Decoded =
  | { readonly records: readonly FileRecord[] }
  | { readonly problem: string; readonly hint?: string | undefined };

export interface Row {
  /** The position in the file, as it follows the file's name in a message: `:3` or `: record 3`. */
  readonly place: string;
  readonly fields: unknown;
}

/** A file is malformed, or uses a part of its format that is not supported. */
export class FormatError extends Error {
  readonly hint: string | undefined;
  readonly place: string;

  constructor(message: string, hint?: string, place = "") {
    super(message);
    this.hint = hint;
    this.place = place;
  }
}

export const damaged = (what: string, place = ""): FormatError =>
  new FormatError(`the file is damaged: ${what}`, "copy or export it again", place);

/** Converts what a library has thrown. Its errors do not distinguish damage from a feature that it lacks. */
export const undecodable = (problem: unknown, place = ""): FormatError =>
  problem instanceof FormatError
    ? new FormatError(problem.message, problem.hint, problem.place || place)
    : new FormatError(
        `the file is damaged or not supported: ${errorMessage(problem).replace(/\s+/g, " ").slice(0, 200)}`,
        "copy it again, or export it with default settings",
        place,
      );

export const recordPlace = (index: number): string => `: record ${index + 1}`;
