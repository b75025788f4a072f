/**
 * How data of code travels and is kept: as JSON, which the code has to make do with, or as the bytes that the protocol's `encoding`
 * makes of it.
 */
import type { Json } from "../../../base/log/index.ts";
import { Complaint, dataText, traceValue } from "../../protocol/runtime/index.ts";

export interface Encoding {
  encode(value: unknown): Uint8Array;
  decode(bytes: Uint8Array): unknown;
}

export interface Codec {
  /** For the wire. Sets and maps arrive as the model would write them: lists and objects. */
  send(value: unknown): Json;
  /** For the disk: the code must find what it has stored. */
  store(value: unknown): Json;
  /** Nothing, when it makes no sense. */
  read(packed: Json): unknown;
}

export const codecOf = (encoding: Encoding | undefined): Codec => (encoding ? bytesCodec(encoding) : jsonCodec);

const jsonCodec: Codec = {
  send: traceValue,
  store(value) {
    checkPlain(value, "the disk");
    return value as Json;
  },
  read: (packed) => packed,
};

function bytesCodec({ encode, decode }: Encoding): Codec {
  const pack = (value: unknown): Json => {
    try {
      return Buffer.from(encode(value)).toString("base64");
    } catch (problem) {
      throw new Complaint(`the protocol's \`encode\` throws ${String(problem)}`, [`value  ${dataText(value, "data")}`]);
    }
  };
  return {
    send: pack,
    store: pack,
    read(packed) {
      if (typeof packed !== "string") return undefined;
      try {
        return decode(Buffer.from(packed, "base64"));
      } catch {
        return undefined;
      }
    },
  };
}

/** JSON would lose anything else without a word. */
function checkPlain(value: unknown, place: string): void {
  if (value === null || value === undefined || typeof value === "string" || typeof value === "boolean") return;
  if (typeof value === "number" && Number.isFinite(value)) return;
  if (Array.isArray(value)) {
    for (const [at, item] of value.entries()) checkPlain(item ?? null, `${place}[${at}]`);
    return;
  }
  const kind = typeof value === "object" ? Object.getPrototypeOf(value) : undefined;
  if (kind !== Object.prototype && kind !== null)
    throw new Complaint(`${place} can't hold ${dataText(value, place)}: JSON has no such value`, [
      "store lists and objects, or give the protocol an `encoding`",
    ]);
  for (const [name, item] of Object.entries(value as object))
    checkPlain(item, place === "the disk" ? name : `${place}.${name}`);
}
