/** Reads the wanted columns of a Parquet file with `hyparquet`, and skips all others. */
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { type Compressors, type ParquetParsers, parquetMetadata, parquetReadObjects, parquetSchema } from "hyparquet";
import { decompressLz4, decompressLz4Raw, decompressZstd } from "hyparquet-compressors";
import { checkPages } from "./parquet-pages.ts";
import { damaged, FormatError, type Row, recordPlace, undecodable } from "./record-file.ts";

/** A few bytes can encode any number of equal rows. */
const maxRows = 5_000_000;

/** Snappy is built in. Node's gzip verifies the checksum, which that of `hyparquet-compressors` does not. */
const compressors: Compressors = {
  GZIP: (input) => gunzipSync(input),
  BROTLI: (input) => brotliDecompressSync(input),
  ZSTD: (input) => decompressZstd(input),
  LZ4: decompressLz4,
  LZ4_RAW: decompressLz4Raw,
};

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const stored = <Value>(value: Value): Value => value;

/** By default, the library rounds a timestamp to a `Date`, and replaces invalid UTF-8. */
const parsers: Partial<ParquetParsers> = {
  timestampFromMilliseconds: stored,
  timestampFromMicroseconds: stored,
  timestampFromNanoseconds: stored,
  dateFromDays: stored,
  stringFromBytes: (bytes) => bytes && utf8.decode(bytes),
};

export async function readParquet(bytes: Buffer, names: readonly string[]): Promise<readonly Row[]> {
  if (bytes.toString("latin1", 0, 4) !== "PAR1")
    throw new FormatError("this is not a Parquet file, or it is encrypted");
  if (bytes.toString("latin1", bytes.length - 4) !== "PAR1") throw damaged("its footer is missing");
  const file = new Uint8Array(bytes).buffer;
  // Only the data needs the strict parsers: a writer may truncate a string in the statistics.
  const metadata = parquetMetadata(file, { geoparquet: false });
  const groups = metadata.row_groups;
  if (groups.reduce((sum, group) => sum + group.num_rows, 0n) !== metadata.num_rows)
    throw damaged("its row groups have the wrong lengths");
  if (metadata.num_rows > maxRows) throw new FormatError(`the file has more than ${maxRows} rows`, "split it");
  // The library scales a decimal only if it also has the older annotation.
  for (const element of metadata.schema)
    if (element.logical_type?.type === "DECIMAL")
      Object.assign(element, { converted_type: "DECIMAL", scale: element.logical_type.scale });
  const columns = parquetSchema(metadata)
    .children.map(({ element }) => element.name)
    .filter((name) => names.includes(name));
  const rows: Row[] = [];
  for (const [at, group] of groups.entries())
    try {
      for (const { meta_data: column } of group.columns)
        if (column && columns.includes(column.path_in_schema[0]!)) checkPages(file, column);
      const part = { ...metadata, row_groups: [group], num_rows: group.num_rows };
      const records = await parquetReadObjects({ file, metadata: part, columns, compressors, parsers });
      const isComplete = records.every((record) => columns.every((name) => record[name] !== undefined));
      if (!isComplete || records.length !== Number(group.num_rows)) throw damaged("a column lacks values");
      for (const fields of records) rows.push({ place: recordPlace(rows.length), fields });
    } catch (problem) {
      throw undecodable(problem, `: row group ${at + 1}`);
    }
  return rows;
}
