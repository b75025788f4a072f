/**
 * The binary format of a durable log. Each record is a 16-byte little-endian header followed by JSON:
 *
 *     offset  size  field
 *     0       4     CRC-32 of the rest of the record
 *     4       4     length of the content
 *     8       8     bytes of the log that were synced when this record was written
 *     16      n     content (UTF-8 JSON)
 *
 * The synced length distinguishes a torn write, which nothing can depend on, from corruption of durable data, which
 * must never be ignored.
 */
import { crc32 } from "node:zlib";
import type { Json } from "../../../base/log/index.ts";

export const headerLength = 16;

export function encodeRecord(content: unknown, synced: number): Buffer {
  const text = Buffer.from(JSON.stringify(content), "utf8");
  const bytes = Buffer.allocUnsafe(headerLength + text.length);
  bytes.writeUInt32LE(text.length, 4);
  bytes.writeBigUInt64LE(BigInt(synced), 8);
  text.copy(bytes, headerLength);
  bytes.writeUInt32LE(crc32(bytes.subarray(4)), 0);
  return bytes;
}

/**
 * Encodes a whole log for a file that is synced before it is renamed into place, so each record marks all earlier ones
 * as synced.
 */
export function encodeRecords(contents: readonly unknown[]): Buffer {
  let length = 0;
  const records = contents.map((content) => {
    const record = encodeRecord(content, length);
    length += record.length;
    return record;
  });
  return Buffer.concat(records);
}

export const firstRecordOf = (bytes: Buffer): Json | undefined => recordAt(bytes, 0)?.content;

export interface Scan {
  readonly contents: readonly Json[];
  /** The total length of the valid records. */
  readonly end: number;
  /** The number of bytes after them, left by a torn write that was never synced. */
  readonly torn: number;
  /** The offset of a corrupt record that had been durable. */
  readonly damagedAt?: number;
}

const parse = (content: Buffer): Json => JSON.parse(content.toString("utf8"));

/** Reads records from the start up to the first invalid one. `decode` converts their contents (default: from JSON). */
export function scanRecords(bytes: Buffer, decode = parse): Scan {
  const contents: Json[] = [];
  let end = 0;
  for (let record = recordAt(bytes, end, decode); record; record = recordAt(bytes, end, decode)) {
    contents.push(record.content);
    end = record.end;
  }
  const torn = bytes.length - end;
  return relyingRecordAfter(bytes, end) ? { contents, end, torn, damagedAt: end } : { contents, end, torn };
}

function recordAt(bytes: Buffer, at: number, decode = parse) {
  if (at + headerLength > bytes.length) return undefined;
  const length = bytes.readUInt32LE(at + 4);
  const end = at + headerLength + length;
  const synced = bytes.readBigUInt64LE(at + 8);
  if (length === 0 || end > bytes.length || synced > BigInt(at)) return undefined;
  if (crc32(bytes.subarray(at + 4, end)) !== bytes.readUInt32LE(at)) return undefined;
  try {
    const content = decode(bytes.subarray(at + headerLength, end));
    return { content, end, synced: Number(synced) };
  } catch {
    return undefined;
  }
}

/** Whether a later record was written after the data at `bad` had been synced. */
function relyingRecordAfter(bytes: Buffer, bad: number): boolean {
  for (let at = bad + 1; at + headerLength <= bytes.length; at++) {
    const record = recordAt(bytes, at);
    if (record && record.synced > bad) return true;
  }
  return false;
}
