/** Writes small plain data as a key for a cache. */
import { isNativeMap, isNativeSet, isPlainObject } from "../../base/support/index.ts";

const maxDepth = 8;
const maxLength = 2000;

/**
 * Returns a text that differs for any two data that could be read differently. It is undefined for data that is large,
 * or that holds anything but primitives, arrays, object literals, `Map`s and `Set`s.
 */
export function plainText(data: unknown, depth = 0): string | undefined {
  if (typeof data === "string") return data.length > maxLength ? undefined : `${data.length}"${data}`;
  if (typeof data === "number" || typeof data === "boolean" || data === null || data === undefined) return `${data}`;
  if (typeof data !== "object" || depth > maxDepth) return undefined;
  if (Array.isArray(data)) return listText("a", data, depth);
  // A subclass may have more state than its items.
  if (isNativeSet(data) && data.constructor.name === "Set") return listText("s", data, depth);
  if (isNativeMap(data) && data.constructor.name === "Map") return listText("m", data, depth);
  if (!isPlainObject(data)) return undefined;
  // A field of a record is also read if it is not enumerable.
  const entries = Object.entries(data);
  return entries.length < Object.getOwnPropertyNames(data).length ? undefined : listText("o", entries, depth);
}

function listText(mark: string, items: Iterable<unknown>, depth: number): string | undefined {
  let text = `${mark}(`;
  for (const item of items) {
    const part = plainText(item, depth + 1);
    if (part === undefined || text.length > maxLength) return undefined;
    text += `${part},`;
  }
  return `${text})`;
}
