/**
 * Reads the columns of events from a Parquet file, and skips all others. The numbers passed to a `Struct` are the
 * field ids of the format's Thrift definition.
 */
import { ByteReader, hasText } from "./bytes.ts";
import { checkCrc32, gunzip, unsnappy } from "./compression.ts";
import { encodings, physicalTypes, runsOf, type Value, valuesOf } from "./parquet-encodings.ts";
import { damaged, FormatError, fieldNames, type Row, recordPlace } from "./rows.ts";
import { Struct } from "./thrift.ts";

/** A few bytes can encode any number of equal rows. */
const maxRows = 5_000_000;
const pageTypes = { data: 0, dictionary: 2 } as const;
const repetitions = { optional: 1, repeated: 2 } as const;
const convertedTypes = { decimal: 5, unsigned32: 13 } as const;

interface Column {
  readonly name: string;
  /** Its position among the columns of a row group. */
  readonly index: number;
  readonly type: number;
  readonly isOptional: boolean;
  readonly isUnsigned: boolean;
}

/** Finds the columns of events in the schema, which is a tree in depth-first order whose leaves are the columns. */
function columnsOf([, ...elements]: readonly Struct[]): readonly Column[] {
  const columns: Column[] = [];
  let [index, nested] = [0, 0];
  for (const element of elements) {
    const [type, repetition, name] = [element.integer(1, -1), element.integer(3, 0), element.text(4)];
    const [children, converted] = [element.integer(5, 0), element.integer(6, -1)];
    if (nested === 0 && fieldNames.includes(name)) {
      const isSupported = Object.values<number>(physicalTypes).includes(type) && converted !== convertedTypes.decimal;
      if (!isSupported || repetition === repetitions.repeated)
        throw new FormatError(
          `the type of the column \`${name}\` is not supported`,
          "convert it to 32-bit or 64-bit integers, floating-point numbers or strings",
        );
      const [isOptional, isUnsigned] = [repetition === repetitions.optional, converted === convertedTypes.unsigned32];
      columns.push({ name, index, type, isOptional, isUnsigned });
    }
    nested = Math.max(0, nested - 1) + children;
    if (children === 0) index++;
  }
  return columns;
}

function decompress(codec: number, bytes: Uint8Array): Uint8Array {
  if (codec === 0 || bytes.length === 0) return bytes;
  if (codec === 1) return unsnappy(bytes);
  if (codec === 2) return gunzip(bytes);
  const name = ["LZO", "Brotli", "LZ4", "Zstandard", "LZ4"][codec - 3] ?? codec;
  throw new FormatError(`the codec ${name} is not supported`, "write the file with Snappy, gzip or no compression");
}

/** Divides a data page into its values and its definition levels, which say whether each row has a value. */
function dataPageOf(header: Struct, stored: Uint8Array, codec: number, { isOptional }: Column) {
  if (header.integer(1) === pageTypes.data) {
    const page = header.struct(5);
    if (isOptional && page.integer(3) !== encodings.runLength)
      throw new FormatError("bit-packed definition levels are not supported", "write the file with a newer library");
    const data = new ByteReader(decompress(codec, stored));
    const levels = data.take(isOptional ? data.unsigned(4) : 0);
    return { rows: page.integer(1), encoding: page.integer(2), levels, data };
  }
  const page = header.struct(8);
  const input = new ByteReader(stored, page.integer(6));
  const levels = input.take(page.integer(5));
  const data = new ByteReader(decompress(page.integer(7, 1) ? codec : 0, input.take(input.left)));
  return { rows: page.integer(1), encoding: page.integer(4), levels, data };
}

/** Reads one column of a row group with `length` rows. */
function readChunk(file: Uint8Array, chunk: Struct | undefined, column: Column, length: number) {
  if (!chunk) throw damaged(`a row group lacks the column \`${column.name}\``);
  if (chunk.has(1) || chunk.has(8))
    throw new FormatError(`the column \`${column.name}\` is encrypted or in another file, which is not supported`);
  const metadata = chunk.struct(3);
  const [codec, { type }] = [metadata.integer(4), column];
  const input = new ByteReader(file, metadata.integer(11, 0) || metadata.integer(9));
  const cells: (Value | null)[] = [];
  let dictionary: readonly Value[] = [];
  while (cells.length < length) {
    const header = new Struct(input);
    const stored = input.take(header.integer(3));
    if (header.has(4)) checkCrc32(stored, header.integer(4));
    if (header.integer(1) === pageTypes.dictionary) {
      const layout = { type, encoding: encodings.plain, count: header.struct(7).integer(1) };
      dictionary = valuesOf(new ByteReader(decompress(codec, stored)), layout, []);
      continue;
    }
    const { rows, encoding, levels, data } = dataPageOf(header, stored, codec, column);
    if (rows < 0 || cells.length + rows > length) throw damaged("a column has the wrong length");
    const present: readonly number[] = column.isOptional
      ? runsOf(new ByteReader(levels), 1, rows)
      : Array(rows).fill(1);
    const values = valuesOf(data, { type, encoding, count: present.filter(Boolean).length }, dictionary);
    let next = 0;
    for (const level of present) cells.push(level ? values[next++]! : null);
  }
  return cells.map((cell) => (column.isUnsigned && typeof cell === "bigint" ? BigInt.asUintN(32, cell) : cell));
}

export function readParquet(file: Uint8Array): readonly Row[] {
  if (!hasText(file, 0, "PAR1")) throw new FormatError("this is not a Parquet file, or it is encrypted");
  if (!hasText(file, file.length - 4, "PAR1")) throw damaged("its footer is missing");
  const footerSize = new ByteReader(file, file.length - 8).unsigned(4);
  const metadata = new Struct(new ByteReader(file, file.length - 8 - footerSize));
  const [columns, total, groups] = [columnsOf(metadata.structs(2)), metadata.integer(3), metadata.structs(4)];
  const lengths = groups.map((group) => group.integer(3));
  if (lengths.some((length) => length < 0) || lengths.reduce((sum, length) => sum + length, 0) !== total)
    throw damaged("its row groups have the wrong lengths");
  if (total > maxRows) throw new FormatError(`the file has more than ${maxRows} rows`, "split it");
  const rows: Row[] = [];
  for (const [group, length] of lengths.entries()) {
    const chunks = groups[group]!.structs(1);
    const cells = columns.map((column) => readChunk(file, chunks[column.index], column, length));
    for (let row = 0; row < length; row++) {
      const fields = Object.fromEntries(columns.map(({ name }, at) => [name, cells[at]![row]]));
      rows.push({ place: recordPlace(rows.length), fields });
    }
  }
  return rows;
}
