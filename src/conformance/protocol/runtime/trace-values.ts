/** Values of code as a trace shows them: the model's types say what is meant, so they are written plainly. */
import { isCollection, isKeyed, isList, isMap, isSet, List } from "immutable";
import type { Json } from "../../../base/log/index.ts";
import { Complaint } from "./plain-data.ts";

/** Options are their value or null, sets are sorted lists, maps are objects. */
export function traceValue(value: unknown): Json {
  if (value === undefined || value === null) return null;
  if (typeof value === "number" || typeof value === "string" || typeof value === "boolean") return value;
  if (Array.isArray(value)) return value.map(traceValue);
  if (isCollection(value)) {
    if (isKeyed(value))
      return Object.fromEntries([...value.entries()].map(([key, item]) => [String(key), traceValue(item)]));
    const items = [...value.values()].map(traceValue);
    return isSet(value) ? [...List(items).sort()] : items;
  }
  if (value instanceof Set) return [...value].map(traceValue);
  if (value instanceof Map) return { "#map": [...value].map(([key, item]) => [traceValue(key), traceValue(item)]) };
  if (typeof value === "object")
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, traceValue(item)]));
  throw new Complaint(`a trace can't show a ${typeof value}`);
}

/** Of a sequence. Long ones change at their end: writing a log of thousands of entries with each event would hide the events. */
export function traceChange(before: unknown, after: unknown): Json {
  const [old, now] = [itemsOf(before), itemsOf(after)];
  if (!old || !now) return traceValue(after);
  const most = Math.min(old.length, now.length);
  let kept = 0;
  while (kept < most && isShownAlike(old[kept], now[kept])) kept++;
  return { "#keep": kept, "#append": now.slice(kept).map(traceValue) };
}

/** What `shows` makes of a state is new each time. A log that has grown need not be read to see that. */
export function isShownAlike(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (Array.isArray(one) && Array.isArray(other) && one.length !== other.length) return false;
  // A long map has most of its entries in common with the one before: those need not be written out.
  if (isMap(one) && isMap(other))
    return one.size === other.size && one.every((item, key) => other.has(key) && isShownAlike(item, other.get(key)));
  return JSON.stringify(traceValue(one)) === JSON.stringify(traceValue(other));
}

/** What has changed in a map of `immutable`, whose keys have their types, as long as none of them is gone. */
export function traceEntries(before: unknown, after: unknown): Json {
  if (!isMap(before) || !isMap(after) || before.some((_item, key) => !after.has(key))) return traceValue(after);
  return { "#put": traceValue([...after.toSeq().filter((item, key) => item !== before.get(key))]) };
}

const itemsOf = (value: unknown): readonly unknown[] | undefined =>
  Array.isArray(value) ? value : isList(value) ? value.toArray() : undefined;
