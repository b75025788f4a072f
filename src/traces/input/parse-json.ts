/**
 * Parses one JSON text without losing anything. `JSON.parse` does the work unless it has rounded an integer or dropped a
 * duplicate key; then `lossless-json` parses the text again.
 */

import { parse as parseLossless, splitNumber } from "lossless-json";
import type { Json } from "../../base/log/index.ts";
import { isRecord } from "../../base/support/index.ts";
import { inputLimits } from "./limits.ts";
import { exactInteger } from "./numbers.ts";
import { requireRoomForJson, requireRoomForText } from "./record-memory.ts";

export type JsonObject = { readonly [name: string]: Json };

export const isObject = (value: Json | undefined): value is JsonObject => isRecord(value);

export interface ParsedJson {
  /** For a duplicate key, this contains the last value. */
  readonly value: Json;
  /** The top-level keys that occur with several different values, each with all its values. */
  readonly duplicates?: ReadonlyMap<string, readonly Json[]>;
  /** A key in a nested object that occurs with several different values. */
  readonly nestedDuplicate?: string;
}

/** Parses `text`. On failure, `problem` completes the sentence "this line …". Throws `InputError` if memory is short. */
export function parseJson(text: string): ParsedJson | { readonly problem: string } {
  requireRoomForJson(text);
  let value: Json;
  try {
    value = JSON.parse(text) as Json;
  } catch {
    return { problem: "is not JSON" };
  }
  const keys = countKeys(value, 0);
  if (keys === Number.POSITIVE_INFINITY) return { problem: `is nested deeper than ${inputLimits.depth} levels` };
  return keys === countKeyColons(text) ? { value } : parseExactly(text);
}

/** Added to the key count for a number that may have been rounded, which forces a mismatch and thus an exact parse. */
const rounded = 2 ** 32;

/** Counts the keys in a value. Returns Infinity if the value is nested too deeply. */
function countKeys(value: Json | undefined, depth: number): number {
  if (typeof value === "number") return Math.abs(value) > Number.MAX_SAFE_INTEGER ? rounded : 0;
  if (typeof value !== "object" || value === null) return 0;
  if (depth >= inputLimits.depth) return Number.POSITIVE_INFINITY;
  let count = 0;
  if (Array.isArray(value)) for (const item of value) count += countKeys(item, depth + 1);
  else for (const key in value) count += 1 + countKeys((value as JsonObject)[key], depth + 1);
  return count;
}

/** An upper bound on the number of keys in the text: counts the colons that follow a quote or white space. */
function countKeyColons(text: string): number {
  let count = 0;
  for (let at = text.indexOf(":"); at >= 0; at = text.indexOf(":", at + 1))
    if (text.charCodeAt(at - 1) <= 0x22) count++;
  return count;
}

/** Collects the values of a duplicate key during parsing. */
class Repeated {
  readonly values: Json[];

  constructor(first: Json) {
    this.values = [first];
  }
}

/** The largest exponent that is expanded into digits. */
const maxExponent = 1000;

function parseExactly(text: string): ParsedJson | { readonly problem: string } {
  requireRoomForText(text.length);
  const repeated = new Map<Repeated, string>();
  let value: Json;
  try {
    value = parseLossless(text, null, {
      parseNumber: exactNumber,
      onDuplicateKey: ({ key, oldValue, newValue }) => {
        const all = oldValue instanceof Repeated ? oldValue : new Repeated(oldValue as Json);
        all.values.push(newValue as Json);
        repeated.set(all, key);
        return all;
      },
    }) as Json;
  } catch (error) {
    // The text is valid JSON. What remains is a huge exponent, or deep nesting in a value that `JSON.parse` dropped.
    if (error instanceof RangeError)
      return { problem: "has a number that is too large or a value that is nested too deeply" };
    throw error;
  }
  if (repeated.size === 0) return { value };
  const duplicates = new Map<string, readonly Json[]>();
  for (const [key, part] of isObject(value) ? Object.entries(value) : []) {
    if (!(part instanceof Repeated)) continue;
    duplicates.set(key, part.values.map(lastValues));
    repeated.delete(part);
  }
  const [nestedDuplicate] = repeated.values();
  return { value: lastValues(value), duplicates, ...(nestedDuplicate === undefined ? {} : { nestedDuplicate }) };
}

function lastValues(value: Json | Repeated): Json {
  if (value instanceof Repeated) return lastValues(value.values.at(-1) ?? null);
  if (Array.isArray(value)) return value.map(lastValues);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, lastValues(part)]));
}

/** Parses a number, keeping integers exact in any notation: `1e21`, `9007199254740993.0`. */
function exactNumber(text: string): Json {
  const number = Number(text);
  if (Math.abs(number) <= Number.MAX_SAFE_INTEGER) return number;
  if (!/[.eE]/.test(text)) return exactInteger(text);
  const { sign, digits, exponent } = splitNumber(text);
  if (exponent > maxExponent) throw new RangeError("the exponent is too large");
  return digits.length > exponent + 1 ? number : exactInteger(sign + digits.padEnd(exponent + 1, "0"));
}
