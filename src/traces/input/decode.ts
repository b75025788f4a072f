/** Provides a source as UTF-8, so that its lines can be split and joined as bytes, and turns a line into text. */
import { textDecoder } from "../../base/source/index.ts";
import { hashBytes } from "../../base/support/index.ts";
import { InputError } from "./limits.ts";
import { type ByteSource, blocksOf } from "./source.ts";

/** Formats that are recognised only to name them in the error. */
const archives: readonly (readonly [signature: string, name: string, command: string])[] = [
  ["\x1f\x8b", "still gzip data after decompression", "gzip -dc"],
  ["\x28\xb5\x2f\xfd", "compressed with zstd", "zstd -dc"],
  ["\xfd7zXZ\0", "compressed with xz", "xz -dc"],
  ["BZh91AY&SY", "compressed with bzip2", "bzip2 -dc"],
  ["PK\x03\x04", "a zip archive", "unzip -p"],
];
const startLength = 10;

export const utf8 = new TextDecoder();
const encoder = new TextEncoder();

export const bytesOf = (text: string): Uint8Array => encoder.encode(text);

export function utf8Blocks(open: ByteSource): Iterable<Uint8Array> {
  const start: number[] = [];
  for (const chunk of open()) if (start.push(...chunk.subarray(0, startLength)) >= startLength) break;
  const [, name, command] = archives.find(([signature]) => String.fromCharCode(...start).startsWith(signature)) ?? [];
  if (name)
    throw new InputError(
      "not-text",
      `it is ${name}`,
      `pipe it through \`${command}\`, and pass \`-\` as the file name`,
    );
  const decoder = textDecoder(Uint8Array.from(start), { fatal: true });
  return decoder.encoding === "utf-8" ? blocksOf(open) : fromUtf16(open, decoder);
}

/**
 * UTF-8 that is appended to UTF-16 decodes without an error, into one line. Text has the bytes 09 to F7, so the file's
 * last character is then in this range. If more UTF-16 follows, the appended line end shows: `}\n` becomes U+0A7D.
 */
const appendedEnd = /[\u0900-\uf7ff]$/;
const appendedLineEnd = /[^\0-\xff\u0a00-\u0aff]{2}[\u0a00-\u0aff\u0d0a\u7d0a]/;

function* fromUtf16(open: ByteSource, decoder: InstanceType<typeof TextDecoder>): Generator<Uint8Array> {
  let recent = "";
  const decode = (block?: Uint8Array): string => {
    try {
      return decoder.decode(block, { stream: block !== undefined });
    } catch {
      throw notUtf16();
    }
  };
  for (const block of blocksOf(open)) {
    const text = decode(block);
    recent = recent.slice(-2) + text;
    if (appendedLineEnd.test(recent)) throw notUtf16();
    yield bytesOf(text);
  }
  if (appendedEnd.test(recent + decode())) throw notUtf16();
}

const notUtf16 = (): InputError =>
  new InputError(
    "not-text",
    "it begins as UTF-16, but is cut off or continues in another encoding",
    "write the whole file in one encoding, and end its last line",
  );

export interface Line {
  readonly number: number;
  /** The line's text, without its line ending or a byte order mark. Invalid bytes have become U+FFFD. */
  readonly text: string;
  /** False for a last line without a line end: it may have been cut off. */
  readonly terminated: boolean;
  /** Describes why the text is not what the program wrote. */
  readonly problem?: string;
  /** The problem makes the whole line illegible, so that it could hide a record. */
  readonly illegible?: true;
  /** If some bytes are invalid, a hash that tells them from others that give the same text. */
  readonly invalidBytes?: string;
}

export const notUtf8 = "this line is not UTF-8";

export function decodeLine(bytes: Uint8Array, number: number, terminated: boolean): Line {
  const text = utf8.decode(bytes);
  const line = { number, text, terminated };
  if (text.includes("\0"))
    return { ...line, problem: "this line has NUL bytes: it is binary data, or in another encoding", illegible: true };
  // A valid line may have U+FFFD too. It then encodes to the same bytes.
  if (!text.includes("\ufffd") || endsWith(bytes, bytesOf(text))) return line;
  return { ...line, problem: notUtf8, invalidBytes: hashBytes([bytes.filter((byte) => byte >= 0x80)]) };
}

const endsWith = (bytes: Uint8Array, end: Uint8Array): boolean =>
  end.every((byte, at) => byte === bytes[bytes.length - end.length + at]);

export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
