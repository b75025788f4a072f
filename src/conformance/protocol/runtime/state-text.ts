/**
 * Serializes a node's in-memory state, so that another process can evaluate the definition's functions on it. Unlike plain
 * JSON, it keeps sets, maps, persistent maps, `undefined` and all numbers. An instance of a class keeps only its fields.
 */

import { Map as ImmutableMap, Set as ImmutableSet, isList, isMap, isSet, List } from "immutable";
import { isNativeMap, isNativeSet } from "../../../base/support/index.ts";

/** A JSON primitive stands for itself. Everything else is a list that starts with a tag. */
type Encoded = string | number | boolean | null | readonly [tag: keyof typeof builders, ...items: Encoded[]];

type Entries = [unknown, unknown][];

const builders = {
  undefined: () => undefined,
  number: ([text]: unknown[]) => Number(text),
  bigint: ([text]: unknown[]) => BigInt(text as string),
  array: (items: unknown[]) => items,
  object: (items: unknown[]) => Object.fromEntries(items as Entries),
  set: (items: unknown[]) => new Set(items),
  map: (items: unknown[]) => new Map(items as Entries),
  persistentList: (items: unknown[]) => List(items),
  persistentSet: (items: unknown[]) => ImmutableSet(items),
  persistentMap: (items: unknown[]) => ImmutableMap(items as Entries),
};

function encode(value: unknown): Encoded {
  const tagged = (tag: keyof typeof builders, items: Iterable<unknown>): Encoded => [tag, ...Array.from(items, encode)];
  if (value === null || typeof value === "string" || typeof value === "boolean") return value;
  if (typeof value === "number") return Number.isFinite(value) ? value : ["number", String(value)];
  if (typeof value === "bigint") return ["bigint", String(value)];
  if (typeof value !== "object") return ["undefined"];
  if (Array.isArray(value)) return tagged("array", value);
  if (isNativeSet(value)) return tagged("set", value);
  if (isNativeMap(value)) return tagged("map", value);
  if (isList(value)) return tagged("persistentList", value);
  if (isSet(value)) return tagged("persistentSet", value);
  return isMap(value) ? tagged("persistentMap", value) : tagged("object", Object.entries(value));
}

function decode(encoded: Encoded): unknown {
  if (encoded === null || typeof encoded !== "object") return encoded;
  const [tag, ...items] = encoded;
  return builders[tag](items.map(decode));
}

export const textOfState = (state: unknown): string => JSON.stringify(encode(state));
export const stateOfText = (text: string): unknown => decode(JSON.parse(text));
