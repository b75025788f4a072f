/**
 * Reads an Avro object container file. The header and the blocks are decoded as the Avro values that they are, because
 * the `BlockDecoder` of `avsc` ends without an error at a truncated block.
 */
import { crc32, inflateRawSync } from "node:zlib";
import { snappyUncompress } from "hyparquet";
import { readVarInt } from "hyparquet/src/thrift.js";
import { decoderOf } from "./avro-values.ts";
import { damaged, FormatError, type Row, recordPlace, undecodable } from "./record-file.ts";

const magic = "Obj\x01";
const sync = { name: "sync", type: { type: "fixed", name: "Sync", size: 16 } };
const schemaOf = (...fields: readonly object[]): string => JSON.stringify({ type: "record", fields });
const headerSchema = schemaOf({ name: "meta", type: { type: "map", values: "bytes" } }, sync);
const blockSchema = schemaOf({ name: "count", type: "long" }, { name: "data", type: "bytes" }, sync);

/** A block is in Snappy's raw format, which begins with the data's length, and is followed by the data's CRC-32. */
function unsnappy(block: Buffer): Buffer {
  const data = Buffer.alloc(
    readVarInt({ view: new DataView(block.buffer, block.byteOffset, block.length), offset: 0 }),
  );
  snappyUncompress(block.subarray(0, -4), data);
  if (crc32(data) !== block.readUInt32BE(block.length - 4)) throw damaged("a checksum does not match");
  return data;
}

const codecs = new Map<string, (block: Buffer) => Buffer>([
  ["null", (block) => block],
  ["deflate", inflateRawSync],
  ["snappy", unsnappy],
]);

/** Returns the wanted fields of a record that was decoded from `bytes`. */
function fieldsOf(record: unknown, names: readonly string[], bytes: Buffer): unknown {
  if (typeof record !== "object" || record === null || Array.isArray(record)) return record;
  const entries = Object.entries(record).filter(([name]) => names.includes(name));
  for (const entry of entries) {
    // The library wraps the value of an ambiguous union, such as `["int", "double"]`, in an object with this method.
    if (typeof entry[1]?.unwrap === "function") entry[1] = entry[1].unwrap();
    // It also replaces invalid UTF-8, which would make different strings equal.
    if (typeof entry[1] === "string" && entry[1].includes("\ufffd") && !bytes.includes("\ufffd"))
      throw damaged("a string is not UTF-8");
  }
  return Object.fromEntries(entries);
}

export function readAvro(bytes: Buffer, names: readonly string[]): readonly Row[] {
  if (bytes.toString("latin1", 0, magic.length) !== magic) throw new FormatError("this is not an Avro container file");
  const header = decoderOf(headerSchema, "its header")(bytes, magic.length);
  const { "avro.schema": schema, "avro.codec": codec = "null" } = header.value.meta;
  const decompress = codecs.get(String(codec));
  if (!decompress)
    throw new FormatError(
      `the codec ${JSON.stringify(String(codec))} is not supported`,
      "write the file with null, deflate or snappy",
    );
  const [decodeBlock, decodeRecord] = [decoderOf(blockSchema, "a block"), decoderOf(String(schema), "the record")];
  const rows: Row[] = [];
  try {
    for (let start = header.offset; start < bytes.length; ) {
      const { value: block, offset: end } = decodeBlock(bytes, start);
      if (!block.sync.equals(header.value.sync)) throw damaged("a block does not end with the file's marker");
      const data = decompress(block.data);
      if (block.count > data.length) throw damaged("a block has more records than bytes");
      let at = 0;
      for (let left = block.count; left > 0; left--) {
        const { value, offset } = decodeRecord(data, at);
        rows.push({ place: recordPlace(rows.length), fields: fieldsOf(value, names, data.subarray(at, offset)) });
        at = offset;
      }
      if (at < data.length) throw damaged("a block has more data than its records");
      start = end;
    }
  } catch (problem) {
    throw undecodable(problem, recordPlace(rows.length));
  }
  return rows;
}
