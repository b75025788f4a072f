/**
 * The values in a history: arguments, results and keys. They are JSON values, except that an integer outside the safe range is a
 * `bigint` and a number may be infinite or NaN (EDN has those). A safe integer is always a `number`, so each value has one form.
 */

import type { Json } from "../../base/log/index.ts";
import { shorten } from "../../base/support/index.ts";
import { isBigInteger, type JsonObject } from "../input/index.ts";

export type Datum = null | boolean | number | bigint | string | readonly Datum[] | Fields;
export type Fields = { readonly [name: string]: Datum };
export type Integer = number | bigint;

export const isList = (value: Datum | undefined): value is readonly Datum[] => Array.isArray(value);

export function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export const isInteger = (value: Datum | undefined): value is Integer =>
  typeof value === "bigint" || Number.isSafeInteger(value);

/** Normalizes an integer: a `number` if it is safe, otherwise a `bigint`. */
export function integerOf(value: bigint): Integer {
  const rounded = Number(value);
  return Number.isSafeInteger(rounded) ? rounded : value;
}

/** The exact sum. */
export function addIntegers(a: Integer, b: Integer): Integer {
  if (typeof a === "number" && typeof b === "number" && Number.isSafeInteger(a + b)) return a + b;
  return integerOf(BigInt(a) + BigInt(b));
}

/** Returns a string that is equal for two values exactly when the values are equal. Object fields are sorted. */
export function canonical(value: Datum): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (value === null || typeof value !== "object") return String(value);
  if (isList(value)) return `[${value.map(canonical).join(",")}]`;
  const fields = Object.keys(value)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${canonical(value[name] ?? null)}`);
  return `{${fields.join(",")}}`;
}

export function sameDatum(a: Datum, b: Datum): boolean {
  if (a === b || Object.is(a, b)) return true;
  if (isList(a) && isList(b) && a.length !== b.length) return false;
  return typeof a === "object" && typeof b === "object" && a !== null && b !== null && canonical(a) === canonical(b);
}

/** A keyword or string without its leading colon; empty for any other value. */
export const wordOf = (value: Datum | undefined): string => (typeof value === "string" ? value.replace(/^:/, "") : "");

const maxShownLength = 40;

/** Formats a value for display, eliding the middle of long ones. */
export function formatDatum(value: Datum): string {
  const text = typeof value === "string" && /^[\w.:-]+$/.test(value) ? value : canonical(value);
  return shorten(text, maxShownLength, maxShownLength / 2 - 1);
}

const sets = new WeakSet<readonly Datum[]>();

/** Represents a set as a list in canonical order. */
export function setOf(items: readonly Datum[]): readonly Datum[] {
  const keyed = items.map((item) => ({ item, key: canonical(item) }));
  const sorted = keyed.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)).map(({ item }) => item);
  sets.add(sorted);
  return sorted;
}

/** Whether a list was written as a set, so that its order is meaningless. */
export const isSet = (list: readonly Datum[]): boolean => sets.has(list);

/** Converts a value from the input layer, which represents large integers as objects. */
export function datumOf(json: Json): Datum {
  if (!hasBigInteger(json)) return json;
  if (isBigInteger(json)) return BigInt(json["#bigint"]);
  if (Array.isArray(json)) return json.map(datumOf);
  return Object.fromEntries(Object.entries(json as object).map(([name, part]) => [name, datumOf(part)]));
}

function hasBigInteger(json: Json | undefined): boolean {
  if (typeof json !== "object" || json === null) return false;
  if (Array.isArray(json)) return json.some(hasBigInteger);
  for (const name in json) if (name === "#bigint" || hasBigInteger((json as JsonObject)[name])) return true;
  return false;
}

/**
 * Converts a value for JSON output. Large integers, infinities and NaN become strings, so that JSON parsers do not
 * round them.
 */
export function jsonOf(value: Datum): Json {
  if (typeof value === "bigint" || (typeof value === "number" && !Number.isFinite(value))) return String(value);
  if (isList(value)) return value.map(jsonOf);
  return isFields(value)
    ? Object.fromEntries(Object.entries(value).map(([name, part]) => [name, jsonOf(part)]))
    : value;
}
