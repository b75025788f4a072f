/** Decodes the values of a Parquet page. */
import { ByteReader, textOf } from "./bytes.ts";
import { damaged, FormatError } from "./rows.ts";

export const physicalTypes = { int32: 1, int64: 2, float: 4, double: 5, byteArray: 6 } as const;
export const encodings = {
  plain: 0,
  plainDictionary: 2,
  runLength: 3,
  delta: 5,
  deltaLength: 6,
  deltaPrefix: 7,
  dictionary: 8,
} as const;

export type Value = bigint | number | string;

/** Reads `count` integers of `width` bits, which are stored as runs of one value and as packed groups of eight. */
export function runsOf(input: ByteReader, width: number, count: number): readonly number[] {
  const values: number[] = [];
  while (values.length < count) {
    const head = Number(input.varint());
    const isPacked = head % 2 === 1;
    const end = Math.min(count, values.length + Math.floor(head / 2) * (isPacked ? 8 : 1));
    const repeated = isPacked ? undefined : input.unsigned(Math.ceil(width / 8));
    while (values.length < end) values.push(repeated ?? input.bits(width));
  }
  return values;
}

/** Reads integers that are stored as differences, in blocks whose miniblocks each have their own bit width. */
function deltasOf(input: ByteReader, count: number, size: number): readonly bigint[] {
  const [blockSize, miniblocks, total] = [input.varint(), input.varint(), input.varint()].map(Number);
  const perMiniblock = blockSize! / miniblocks!;
  if (total !== count || perMiniblock % 8 !== 0 || perMiniblock === 0) throw damaged("a page has the wrong length");
  const values = [input.zigzag()];
  while (values.length < count) {
    const least = input.zigzag();
    for (const width of input.take(miniblocks!)) {
      if (values.length === count) break;
      if (width > 64) throw damaged("an integer is too long");
      const packed = new ByteReader(input.take((perMiniblock * width) / 8));
      for (let left = Math.min(perMiniblock, count - values.length); left > 0; left--) {
        const delta = BigInt(packed.bits(Math.min(width, 32))) + (BigInt(packed.bits(width - 32)) << 32n);
        values.push(BigInt.asIntN(size, values.at(-1)! + least + delta));
      }
    }
  }
  return values;
}

const byteArraysOf = (input: ByteReader, count: number): readonly Uint8Array[] =>
  deltasOf(input, count, 32).map((length) => input.take(Number(length)));

/** Reads strings that each begin with a part of the previous one. */
function prefixedOf(input: ByteReader, count: number): readonly string[] {
  const shared = deltasOf(input, count, 32).map(Number);
  let previous = new Uint8Array();
  return byteArraysOf(input, count).map((suffix, at) => {
    previous = Uint8Array.from([...new ByteReader(previous).take(shared[at]!), ...suffix]);
    return textOf(previous);
  });
}

function plainOf(input: ByteReader, type: number): Value {
  if (type === physicalTypes.int32) return BigInt(input.view(4).getInt32(0, true));
  if (type === physicalTypes.int64) return input.view(8).getBigInt64(0, true);
  if (type === physicalTypes.float) return input.view(4).getFloat32(0, true);
  if (type === physicalTypes.double) return input.view(8).getFloat64(0, true);
  return textOf(input.take(input.unsigned(4)));
}

export interface PageLayout {
  readonly type: number;
  readonly encoding: number;
  /** The number of values, without nulls. */
  readonly count: number;
}

export function valuesOf(input: ByteReader, layout: PageLayout, dictionary: readonly Value[]): readonly Value[] {
  const { type, encoding, count } = layout;
  if (count === 0) return [];
  switch (encoding) {
    case encodings.plain: {
      const values: Value[] = [];
      while (values.length < count) values.push(plainOf(input, type));
      return values;
    }
    case encodings.plainDictionary:
    case encodings.dictionary:
      return runsOf(input, input.byte(), count).map((index) => {
        if (!(index < dictionary.length)) throw damaged("a value is not in its dictionary");
        return dictionary[index]!;
      });
    case encodings.delta:
      return deltasOf(input, count, type === physicalTypes.int32 ? 32 : 64);
    case encodings.deltaLength:
      return byteArraysOf(input, count).map(textOf);
    case encodings.deltaPrefix:
      return prefixedOf(input, count);
    default:
      throw new FormatError(
        `Parquet's encoding ${encoding} is not supported`,
        "write the file with the plain, dictionary or delta encodings",
      );
  }
}
