/** Decodes a source as UTF-8 or UTF-16, chosen by its first bytes, and marks the text that is not validly encoded. */
import { InputError } from "./limits.ts";
import { type ByteSource, blocksOf } from "./source.ts";

export type Encoding = "utf-8" | "utf-16le" | "utf-16be";

/** A piece of decoded text. An invalid piece never spans lines, and contains replacement characters. */
interface TextPiece {
  readonly text: string;
  readonly valid: boolean;
  readonly encoding: Encoding;
}

const sampleSize = 256;

/** Formats that are recognised only to name them in the error. */
const unsupported: readonly (readonly [signature: string, name: string, hint: string])[] = [
  ["\x1f\x8b", "still gzip data after decompression", "decompress it with `gzip -dc` first"],
  ["\x28\xb5\x2f\xfd", "compressed with zstd", "pipe it through `zstd -dc`, and pass `-` as the file name"],
  ["\xfd7zXZ\0", "compressed with xz", "pipe it through `xz -dc`, and pass `-` as the file name"],
  ["BZh91AY&SY", "compressed with bzip2", "pipe it through `bzip2 -dc`, and pass `-` as the file name"],
  ["PK\x03\x04", "a zip archive", "pipe it through `unzip -p`, and pass `-` as the file name"],
  ["\xff\xfe\0\0", "UTF-32", "convert it to UTF-8"],
  ["\0\0\xfe\xff", "UTF-32", "convert it to UTF-8"],
];

export function* decodeText(open: ByteSource): Generator<TextPiece> {
  let decoder: Decoder | undefined;
  let waiting: Uint8Array = new Uint8Array();
  for (const block of blocksOf(open)) {
    const bytes = waiting.length === 0 ? block : concat(waiting, block);
    if (!decoder && bytes.length >= sampleSize) decoder = new Decoder(encodingOf(bytes));
    const end = decoder?.completeLength(bytes) ?? 0;
    if (decoder) yield* decoder.decode(bytes.subarray(0, end));
    // Copy the bytes, because a source may reuse the memory of a chunk.
    waiting = Uint8Array.from(bytes.subarray(end));
  }
  if (waiting.length > 0) yield* (decoder ?? new Decoder(encodingOf(waiting))).decode(waiting);
}

function concat(first: Uint8Array, second: Uint8Array): Uint8Array {
  const both = new Uint8Array(first.length + second.length);
  both.set(first);
  both.set(second, first.length);
  return both;
}

function encodingOf(bytes: Uint8Array): Encoding {
  const sample = bytes.subarray(0, sampleSize);
  const start = String.fromCharCode(...sample);
  const found = unsupported.find(([signature]) => start.startsWith(signature));
  if (found) throw new InputError("not-text", `it is ${found[1]}`, found[2]);
  if (start.startsWith("\xff\xfe")) return "utf-16le";
  if (start.startsWith("\xfe\xff")) return "utf-16be";
  // Without a byte order mark, detect UTF-16 by the zero byte in each ASCII character.
  const zeros = (parity: number): number => sample.filter((byte, at) => byte === 0 && at % 2 === parity).length;
  const [even, odd] = [zeros(0), zeros(1)];
  const enough = Math.max(sample.length / 8, Math.min(4, sample.length / 2));
  if (Math.max(even, odd) < enough || Math.min(even, odd) * 4 > Math.max(even, odd)) return "utf-8";
  return odd > even ? "utf-16le" : "utf-16be";
}

class Decoder {
  readonly #encoding: Encoding;
  readonly #unitSize: number;
  readonly #strict: InstanceType<typeof TextDecoder>;
  readonly #lenient: InstanceType<typeof TextDecoder>;

  constructor(encoding: Encoding) {
    this.#encoding = encoding;
    this.#unitSize = encoding === "utf-8" ? 1 : 2;
    this.#strict = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
    this.#lenient = new TextDecoder(encoding, { ignoreBOM: true });
  }

  /** The length of `bytes` without a last character that may continue in the next block. */
  completeLength(bytes: Uint8Array): number {
    const { length } = bytes;
    if (this.#unitSize === 2) {
      const end = length - (length % 2);
      return end > 0 && this.#unitAt(bytes, end - 2) >> 10 === 0xd800 >> 10 ? end - 2 : end;
    }
    for (let at = length - 1; at >= Math.max(0, length - 3) && this.#unitAt(bytes, at) >= 0x80; at--)
      if (this.#unitAt(bytes, at) >= 0xc0) return at;
    return length;
  }

  *decode(bytes: Uint8Array): Generator<TextPiece> {
    const whole = this.#piece(bytes);
    if (whole.valid) {
      yield whole;
      return;
    }
    let start = 0;
    for (let at = 0; at < bytes.length; at += this.#unitSize) {
      const unit = this.#unitAt(bytes, at);
      if (unit !== 0x0a && unit !== 0x0d) continue;
      yield this.#piece(bytes.subarray(start, at + this.#unitSize));
      start = at + this.#unitSize;
    }
    yield this.#piece(bytes.subarray(start));
  }

  #piece(bytes: Uint8Array): TextPiece {
    const encoding = this.#encoding;
    try {
      return { text: this.#strict.decode(bytes), valid: true, encoding };
    } catch {
      return { text: this.#lenient.decode(bytes), valid: false, encoding };
    }
  }

  #unitAt(bytes: Uint8Array, at: number): number {
    const first = bytes[at] ?? 0;
    if (this.#unitSize === 1) return first;
    const second = bytes[at + 1] ?? 0;
    return this.#encoding === "utf-16le" ? first | (second << 8) : (first << 8) | second;
  }
}

/**
 * Whether text that was decoded as UTF-16 contains ASCII records in UTF-8 or in the other byte order, as after `cat` of
 * files in different encodings. They decode to a run of unrelated characters whose bytes are all ASCII.
 */
export function hasOtherEncoding(text: string): boolean {
  let length = 0;
  let hasPunctuation = false;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    const [high, low] = [unit >> 8, unit & 0xff];
    if (high === 0 || high > 0x7e || low > 0x7e) {
      length = 0;
      hasPunctuation = false;
      continue;
    }
    hasPunctuation ||= high === 0x3a || low === 0x3a;
    if (++length >= 12 && hasPunctuation) return true;
  }
  return false;
}
