/**
 * Reads the choices of traces before version 3, which were encoded without their types: a tuple is a list there, and so
 * are the arguments of a variant. `Put(1)` has the `value` `[1]`.
 */
import type { Json } from "../../../base/log/index.ts";
import { type ImmutableMap, ImmutableSet, List, type Value } from "../../interpreter/index.ts";
import { isMapValue, isVariant } from "../text/changes.ts";

/** What such a trace has for `value`, up to the order of sets and maps. */
export function untypedPick(value: Value): Json {
  if (typeof value === "boolean" || typeof value === "string") return value;
  if (typeof value === "number") return { "#bigint": String(value) };
  if (isVariant(value))
    return { tag: value.tag, value: value.arguments.size === 0 ? { "#tup": [] } : untypedPick(value.arguments) };
  if (isMapValue(value)) return { "#map": [...value.entries.entries()].map((entry) => entry.map(untypedPick)) };
  if (List.isList(value)) return (value as List<Value>).toArray().map(untypedPick);
  if (ImmutableSet.isSet(value)) return { "#set": (value as ImmutableSet<Value>).toArray().map(untypedPick) };
  return Object.fromEntries(
    [...(value as ImmutableMap<string, Value>).entries()].map(([name, item]) => [name, untypedPick(item)]),
  );
}
