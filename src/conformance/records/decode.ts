/** Decodes a file in any format, and selects the wanted fields of its records. */
import type { FileRecord } from "../protocol/definition/index.ts";
import { readAvro } from "./avro.ts";
import { readParquet } from "./parquet.ts";
import { type Decoded, FormatError, type RecordFile, type Row, undecodable } from "./record-file.ts";
import { readCsv, readJson } from "./text.ts";

function rowsOf({ format, content, required, optional }: RecordFile): readonly Row[] | Promise<readonly Row[]> {
  switch (format) {
    case "json":
      return readJson(content as string);
    case "csv":
      return readCsv(content as string, required, optional);
    case "avro":
      return readAvro(content as Buffer, [...required, ...optional]);
    case "parquet":
      return readParquet(content as Buffer, [...required, ...optional]);
  }
}

function recordOf({ place, fields }: Row, { path, required, optional }: RecordFile): FileRecord {
  const hint = `each record needs the fields ${required.join(", ")}`;
  if (typeof fields !== "object" || fields === null || Array.isArray(fields))
    throw new FormatError("expected a record", hint, place);
  const all = fields as FileRecord["fields"];
  const has = (name: string) => Object.hasOwn(all, name) && all[name] !== null;
  const missing = required.find((name) => !has(name));
  if (missing !== undefined) throw new FormatError(`the field \`${missing}\` is missing`, hint, place);
  const names = [...required, ...optional.filter(has)];
  return { place: path + place, fields: Object.fromEntries(names.map((name) => [name, all[name]])) };
}

export async function decodeRecords(file: RecordFile): Promise<Decoded> {
  try {
    return { records: (await rowsOf(file)).map((row) => recordOf(row, file)) };
  } catch (problem) {
    const { place, message, hint } = undecodable(problem);
    return { problem: `${file.path}${place}: ${message}`, hint };
  }
}
