/**
 * Serializes a protocol's data for the network and the disk: as JSON by default, or with the protocol's own `encoding`.
 */

import type { Json } from "../../../base/log/index.ts";
import { errorText, isPlainObject } from "../../../base/support/index.ts";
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
    const found = findUnstorable(value);
    if (!found) return value as Json;
    const path = found.path.slice(1);
    throw new ImplementationError(
      `${path} cannot store ${canonicalText(found.value, path)}, because JSON cannot represent it`,
      ["store arrays and plain objects, or give the protocol an `encoding`"],
    );
  },
  read: (packed) => packed,
};

function bytesCodec({ encode, decode }: Encoding): Codec {
  const pack = (value: unknown): Json => {
    try {
      return Buffer.from(encode(value)).toString("base64");
    } catch (problem) {
      throw new ImplementationError(`the protocol's \`encode\` throws ${errorText(problem)}`, [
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

/** Finds a value that JSON would silently change, and its path below `value`. */
function findUnstorable(value: unknown): { readonly value: unknown; readonly path: string } | undefined {
  if (value === null || value === undefined || typeof value === "string" || typeof value === "boolean")
    return undefined;
  if (typeof value === "number" && Number.isFinite(value)) return undefined;
  const isArray = Array.isArray(value);
  if (!isArray && !isPlainObject(value)) return { value, path: "" };
  for (const name of isArray ? value.keys() : Object.keys(value)) {
    const found = findUnstorable((value as Record<string | number, unknown>)[name]);
    if (found) return { value: found.value, path: `${isArray ? `[${name}]` : `.${name}`}${found.path}` };
  }
  return undefined;
}
