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

const utf8Character = String.raw`(?:[\t\r\x1b -~]|[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3})`;

/**
 * UTF-8 decodes as UTF-16 without an error, so its bytes are searched for. An even number of them ends with LF in the
 * second half of a character, or with the file. An odd number shifts the line ends that follow by one byte.
 */
function* fromUtf16(open: ByteSource, decoder: InstanceType<typeof TextDecoder>): Generator<Uint8Array> {
  const [mark, lineEnd] = decoder.encoding === "utf-16le" ? ["\xff\xfe", "\n\0"] : ["\xfe\xff", "\0\n"];
  // Two Chinese characters may look like four of ASCII, so a short text counts only at the start of a line.
  const utf8Text = `(?:(?:${mark}|${lineEnd})\n{0,8}${utf8Character}{2}|${utf8Character}{10})${utf8Character}{0,8}(?:\n${utf8Character}{0,9}){0,8}`;
  const lineEnds = new RegExp(`(?=${lineEnd})|(?=\n)(?<=${utf8Text})`, "g");
  let recent = "";
  const decode = (block?: Uint8Array): string => {
    try {
      return decoder.decode(block, { stream: block !== undefined });
    } catch {
      throw notUtf16();
    }
  };
  for (const block of blocksOf(open)) {
    // An even number of bytes is dropped, which keeps the parity of offsets.
    recent = recent.slice(Math.max(0, recent.length - 512) & ~1) + Reflect.apply(String.fromCharCode, null, block);
    for (const { index } of recent.matchAll(lineEnds)) if (index % 2 === 1) throw notUtf16();
    const text = decode(block);
    // This is a line end in the other byte order, and no character.
    if (text.includes("\u0a00")) throw notUtf16();
    yield bytesOf(text);
  }
  decode();
  if (new RegExp(`$(?<=${utf8Text})`).test(recent)) throw notUtf16();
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
  /** The time at which Docker received the line. */
  readonly time?: string;
}

export function decodeLine(bytes: Uint8Array, number: number, terminated: boolean): Line {
  const text = utf8.decode(bytes);
  const line = { number, text, terminated };
  if (text.includes("\0"))
    return { ...line, problem: "this line has NUL bytes: it is binary data, or in another encoding", illegible: true };
  // A valid line may have U+FFFD too. It then encodes to the same bytes.
  if (!text.includes("\ufffd") || endsWith(bytes, bytesOf(text))) return line;
  return {
    ...line,
    problem: "this line is not UTF-8",
    invalidBytes: hashBytes([bytes.filter((byte) => byte >= 0x80)]),
  };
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
