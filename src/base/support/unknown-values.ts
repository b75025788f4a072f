/** Inspects values of unknown type, such as parsed input and whatever was thrown. */
import { isError, isNativeMap, isNativeSet } from "./built-in-values.ts";
import { truncate } from "./shorten.ts";

export const isRecord = (data: unknown): data is { readonly [name: string]: unknown } =>
  typeof data === "object" && data !== null && !Array.isArray(data);

export const errorMessage = (error: unknown): string => (isError(error) ? error.message : String(error));

/** An error's message may quote a whole response, of any size. A report shows only this many characters of it. */
export const maxErrorLength = 4000;

/** Quotes what a user's code has thrown, or the message of it. Do not compare errors by this text. */
export const errorText = (error: unknown): string => truncate(String(error), maxErrorLength);

/**
 * Copies the start of any data, so that quoting a huge value is cheap. The first `length` characters of the copy's JSON are
 * those of the whole. Sets and maps become lists. Throws if that part has a cycle.
 */
export function abridged(data: unknown, length: number): unknown {
  let left = length;
  const copyOf = (value: unknown, outer: readonly unknown[]): unknown => {
    // JSON leaves these out of an object.
    if (value === undefined || typeof value === "function" || typeof value === "symbol") return value;
    left -= typeof value === "string" ? value.length + 1 : 1;
    if (typeof value === "string") return value.slice(0, length);
    if (typeof value !== "object" || value === null) return value;
    if (outer.includes(value)) throw new TypeError("the data has a cycle");
    // A `Buffer`'s `toJSON` lists all its bytes.
    const part = ArrayBuffer.isView(value) ? ((value as Partial<Uint8Array>).subarray?.(0, length) ?? value) : value;
    const json: unknown = "toJSON" in part && typeof part.toJSON === "function" ? part.toJSON() : part;
    if (typeof json !== "object" || json === null) return json;
    const isList = Array.isArray(json) || isNativeSet(json) || isNativeMap(json);
    const copies: unknown[] = [];
    for (const item of isList ? json : Object.keys(json)) {
      if (left <= 0 || (isList && copies.length >= length)) break;
      const copy = copyOf(isList ? item : Reflect.get(json, item), [...outer, value]);
      copies.push(isList ? copy : [item.slice(0, length), copy]);
    }
    return isList ? copies : Object.fromEntries(copies as [string, unknown][]);
  };
  return copyOf(data, []);
}
