/**
 * Serializes a protocol's data for the network and the disk: as JSON by default, or with the protocol's own `encoding`.
 */
import type { Json } from "../../../base/log/index.ts";
import { canonicalText, ImplementationError, traceValue } from "../../protocol/runtime/index.ts";

export interface Encoding {
  encode(value: unknown): Uint8Array;
  decode(bytes: Uint8Array): unknown;
}

export interface Codec {
  /** Encodes a value for the network. In JSON, sets and maps become lists and objects, as in the model's notation. */
  send(value: unknown): Json;
  /** Encodes a value for the disk, from which the code must get back exactly what it stored. */
  store(value: unknown): Json;
  /** Decodes a value. Returns undefined if it is malformed. */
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
      throw new ImplementationError(`the protocol's \`encode\` throws ${String(problem)}`, [
        `value  ${canonicalText(value, "data")}`,
      ]);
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

/** Rejects values that JSON would silently lose. */
function checkPlain(value: unknown, path: string): void {
  if (value === null || value === undefined || typeof value === "string" || typeof value === "boolean") return;
  if (typeof value === "number" && Number.isFinite(value)) return;
  if (Array.isArray(value)) {
    for (const [at, item] of value.entries()) checkPlain(item ?? null, `${path}[${at}]`);
    return;
  }
  const kind = typeof value === "object" ? Object.getPrototypeOf(value) : undefined;
  if (kind !== Object.prototype && kind !== null)
    throw new ImplementationError(
      `${path} cannot store ${canonicalText(value, path)}, because JSON cannot represent it`,
      ["store arrays and plain objects, or give the protocol an `encoding`"],
    );
  for (const [name, item] of Object.entries(value as object))
    checkPlain(item, path === "the disk" ? name : `${path}.${name}`);
}
