/**
 * Encodes values of the code for traces. The encoding has no type tags, because the model's types determine the
 * meaning.
 */

import { isCollection, isKeyed, isList, isMap, isSet, List } from "immutable";
import type { Json } from "../../../base/log/index.ts";
import { isNativeMap, isNativeSet, isPlainObject } from "../../../base/support/index.ts";
import { UncheckableError } from "./plain-data.ts";

/** An option is its value or `null`, a set is a sorted array, and a map is an object. */
export function traceValue(value: unknown): Json {
  if (value === undefined || value === null) return null;
  if (typeof value === "number" || typeof value === "string" || typeof value === "boolean") return value;
  if (Array.isArray(value)) return value.map(traceValue);
  if (isPlainObject(value)) {
    // A cluster encodes every message this way, so plain objects come first. Copying keeps a field named `__proto__`.
    const fields: { [name: string]: unknown } = { ...value };
    for (const name of Object.keys(fields)) fields[name] = traceValue(fields[name]);
    return fields as Json;
  }
  if (isCollection(value)) {
    if (isKeyed(value))
      return Object.fromEntries([...value.entries()].map(([key, item]) => [String(key), traceValue(item)]));
    const items = [...value.values()].map(traceValue);
    return isSet(value) ? [...List(items).sort()] : items;
  }
  if (isNativeSet(value)) return [...value].map(traceValue);
  if (isNativeMap(value)) return { "#map": [...value].map(([key, item]) => [traceValue(key), traceValue(item)]) };
  if (typeof value === "object")
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, traceValue(item)]));
  throw new UncheckableError(`a ${typeof value} cannot be written to a trace`);
}

/**
 * Encodes the change of a sequence as a kept prefix and an appended suffix, so that a long log is not repeated in every
 * event.
 */
export function traceChange(before: unknown, after: unknown): Json {
  const [old, now] = [itemsOf(before), itemsOf(after)];
  if (!old || !now) return traceValue(after);
  const common = Math.min(old.length, now.length);
  let kept = 0;
  while (kept < common && hasSameEncoding(old[kept], now[kept])) kept++;
  return { "#keep": kept, "#append": now.slice(kept).map(traceValue) };
}

/**
 * Whether two values have the same trace encoding. `shows` returns fresh objects, so this has shortcuts for arrays and
 * maps.
 */
export function hasSameEncoding(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (Array.isArray(one) && Array.isArray(other) && one.length !== other.length) return false;
  // A large map shares most entries with its predecessor, and those need not be serialized.
  if (isMap(one) && isMap(other))
    return one.size === other.size && one.every((item, key) => other.has(key) && hasSameEncoding(item, other.get(key)));
  return JSON.stringify(traceValue(one)) === JSON.stringify(traceValue(other));
}

/**
 * Encodes the changed entries of an `immutable` map, keeping the types of the keys. If a key was removed, encodes the
 * whole map.
 */
export function traceEntries(before: unknown, after: unknown): Json {
  if (!isMap(before) || !isMap(after) || before.some((_item, key) => !after.has(key))) return traceValue(after);
  return { "#put": traceValue([...after.toSeq().filter((item, key) => item !== before.get(key))]) };
}

const itemsOf = (value: unknown): readonly unknown[] | undefined =>
  Array.isArray(value) ? value : isList(value) ? value.toArray() : undefined;
