/** Decompresses Deflate, gzip and Snappy. A protocol's code runs without Node's modules, so it cannot use `node:zlib`. */
import { ByteReader } from "./bytes.ts";
import { damaged, FormatError } from "./rows.ts";

const maxBlockBytes = 2 ** 28;

export function checkCrc32(bytes: Uint8Array, expected: number): void {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (0xedb88320 & -(crc & 1));
  }
  if (~crc !== (expected | 0)) throw damaged("a checksum does not match");
}

/** The output of a decompressor, which consists of literals and of copies of earlier output. */
class Output {
  #bytes = new Uint8Array(1024);
  #length = 0;

  get bytes(): Uint8Array {
    return this.#bytes.subarray(0, this.#length);
  }

  push(byte: number): void {
    if (this.#length === this.#bytes.length) {
      if (this.#length >= maxBlockBytes) throw new FormatError("a block exceeds 256 MB", "write smaller blocks");
      const larger = new Uint8Array(2 * this.#length);
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    this.#bytes[this.#length++] = byte;
  }

  copy(distance: number, count: number): void {
    if (distance < 1 || distance > this.#length) throw damaged("compressed data refers to bytes before its start");
    for (let left = count; left > 0; left--) this.push(this.#bytes[this.#length - distance]!);
  }
}

export function unsnappy(bytes: Uint8Array): Uint8Array {
  const [input, output] = [new ByteReader(bytes), new Output()];
  const length = Number(input.varint());
  while (input.left > 0) {
    const tag = input.byte();
    const [kind, size] = [tag & 3, tag >> 2];
    if (kind === 1) output.copy((size >> 3) * 256 + input.byte(), (size & 7) + 4);
    else if (kind > 1) output.copy(input.unsigned(kind === 2 ? 2 : 4), size + 1);
    else for (const byte of input.take((size < 60 ? size : input.unsigned(size - 59)) + 1)) output.push(byte);
  }
  if (output.bytes.length !== length) throw damaged("compressed data has the wrong length");
  return output.bytes;
}

/** Returns a function that reads one symbol of the canonical Huffman code with these code lengths. */
function huffman(input: ByteReader, lengths: readonly number[]): () => number {
  const byLength = Array.from({ length: 16 }, (): number[] => []);
  for (const [symbol, length] of lengths.entries()) byLength[length]!.push(symbol);
  return () => {
    // `index` is the code minus the first code of its length.
    for (let length = 1, index = 0; length < 16; length++) {
      index = 2 * index + input.bits(1);
      const symbols = byLength[length]!;
      if (index < symbols.length) return symbols[index]!;
      index -= symbols.length;
    }
    throw damaged("compressed data has an invalid code");
  };
}

const repeated = (length: number, count: number): number[] => Array(count).fill(length);

/** The code lengths of a block's literals and of its distances. */
function codeLengths(input: ByteReader, isFixed: boolean): readonly (readonly number[])[] {
  if (isFixed) return [[repeated(8, 144), repeated(9, 112), repeated(7, 24), repeated(8, 8)].flat(), repeated(5, 30)];
  const [literals, distances, count] = [input.bits(5) + 257, input.bits(5) + 1, input.bits(4) + 4];
  const ofLengths = repeated(0, 19);
  for (const symbol of [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15].slice(0, count))
    ofLengths[symbol] = input.bits(3);
  const next = huffman(input, ofLengths);
  const lengths: number[] = [];
  while (lengths.length < literals + distances) {
    const symbol = next();
    if (symbol < 16) lengths.push(symbol);
    else if (symbol === 16) lengths.push(...repeated(lengths.at(-1) ?? 0, 3 + input.bits(2)));
    else lengths.push(...repeated(0, symbol === 17 ? 3 + input.bits(3) : 11 + input.bits(7)));
  }
  return [lengths.slice(0, literals), lengths.slice(literals)];
}

/** Decodes a length or a distance. After the first `2 * group` codes, each further `group` has one more extra bit. */
function rangeValue(input: ByteReader, code: number, group: number): number {
  const extra = Math.floor(code / group) - 1;
  return extra < 1 ? code : (group + (code % group)) * 2 ** extra + input.bits(extra);
}

export function inflate(input: ByteReader): Uint8Array {
  const output = new Output();
  for (let isLast = false; !isLast; ) {
    isLast = input.bits(1) === 1;
    const kind = input.bits(2);
    if (kind === 3) throw damaged("compressed data has an invalid block");
    if (kind === 0) {
      const length = input.unsigned(2);
      if (length + input.unsigned(2) !== 0xffff) throw damaged("compressed data has the wrong length");
      for (const byte of input.take(length)) output.push(byte);
      continue;
    }
    const [literal, distance] = codeLengths(input, kind === 1).map((lengths) => huffman(input, lengths));
    for (let symbol = literal!(); symbol !== 256; symbol = literal!())
      if (symbol < 256) output.push(symbol);
      else {
        const length = symbol === 285 ? 258 : 3 + rangeValue(input, symbol - 257, 4);
        output.copy(1 + rangeValue(input, distance!(), 2), length);
      }
  }
  return output.bytes;
}

/** Decompresses the members of a gzip stream, one after the other. */
export function gunzip(bytes: Uint8Array): Uint8Array {
  const [input, output] = [new ByteReader(bytes), new Output()];
  while (input.left > 0) {
    if (input.unsigned(3) !== 0x088b1f) throw damaged("compressed data has no gzip header");
    const flags = input.take(7)[0]!;
    // The optional parts of the header: extra fields, a name, a comment and a checksum.
    if (flags & 4) input.take(input.unsigned(2));
    for (const flag of [8, 16]) while (flags & flag && input.byte() !== 0) {}
    if (flags & 2) input.take(2);
    const member = inflate(input);
    checkCrc32(member, input.unsigned(4));
    input.take(4);
    for (const byte of member) output.push(byte);
  }
  return output.bytes;
}
