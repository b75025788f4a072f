/**
 * Converts a logged value or an implementation's value to a model value, guided by the model's type. The input is plain
 * data (numbers, strings, arrays, objects) or, from an implementation, library collections. The caller decides what
 * names refer to. Sizes and ranges are not checked: an out-of-range value simply equals no value in the model.
 */

import { closest } from "../../base/source/index.ts";
import {
  abridged,
  isNativeMap,
  isNativeSet,
  isPromise,
  isRecord,
  shorten,
  unreachable,
} from "../../base/support/index.ts";
import {
  bagValue,
  ImmutableMap,
  ImmutableSet,
  isCollection,
  List,
  type MapValue,
  mapValue,
  none,
  some,
  type Value,
  variant,
} from "../../checker/interpreter/index.ts";
import { cardinality, type SymmetricType, type Type } from "../../language/ir/index.ts";
import { showJson } from "../input/index.ts";
import { defaultEntries } from "./model/default-entries.ts";

/** Thrown if a value does not fit its type. Callers catch it and add the value's location. */
export class ConversionError extends Error {
  override readonly name = "ConversionError";
}

export interface NameResolver {
  /** Returns the process that a name refers to. */
  process(name: string): string;
  /** Returns the member of a symmetric type that a value refers to. */
  member(type: SymmetricType, given: unknown): string;
  /** Whether a missing field of an option type is read as `None`. */
  readonly absentIsNone: boolean;
  /** Whether the list for a set must have each item only once. */
  readonly refusesRepeats?: boolean;
  /** Whether a collection that is far too large for its type is an error, because no size of the model can grow. */
  readonly refusesHugeCollections?: boolean;
}

export function toModelValue(type: Type, given: unknown, resolver: NameResolver): Value {
  if (resolver.refusesHugeCollections) requireModestSize(type, given);
  switch (type.kind) {
    case "bool":
      return typeof given === "boolean" ? given : throwTypeMismatch(given, "true or false");
    case "int":
      // Adding 0 normalizes -0.
      return Number.isSafeInteger(given) ? (given as number) + 0 : throwTypeMismatch(given, "an integer");
    case "process": {
      const name = typeof given === "string" ? resolver.process(given) : undefined;
      if (name !== undefined && type.kinds.some(({ members }) => members.includes(name))) return name;
      return throwTypeMismatch(given, type.kinds.flatMap(({ members }) => members).join(", "));
    }
    case "symmetric":
      return resolver.member(type, given);
    case "variant":
      return readCase(type, given, resolver);
    case "option":
      if (given === undefined || given === null) return none;
      if (type.item.kind === "option" && hasFields(given) && Array.isArray(given.Some))
        return some(toModelValue(type.item, given.Some[0], resolver));
      return some(toModelValue(type.item, given, resolver));
    case "record":
      return ImmutableMap(
        readFields(type.fields, given, resolver).map((value, at) => [type.fields[at]?.name ?? "", value]),
      );
    case "tuple": {
      const items = itemsOf(given, `a list of length ${type.items.length}`);
      if (items.length !== type.items.length) return throwTypeMismatch(given, `a list of length ${type.items.length}`);
      return List(type.items.map((item, at) => toModelValue(item, items[at], resolver)));
    }
    case "seq":
      return List(readItems(type.item, given, resolver));
    case "set": {
      const items = readItems(type.item, given, resolver);
      const set = ImmutableSet(items);
      return resolver.refusesRepeats && set.size < items.length ? throwTypeMismatch(given, "each item only once") : set;
    }
    case "bag":
      return bagValue(ImmutableMap(List(readItems(type.item, given, resolver)).countBy((item) => item)));
    case "map":
      return withEntries(type, defaultEntries(type), readEntries(type, given, resolver));
    case "never":
      return throwTypeMismatch(given, "nothing");
    default:
      return unreachable(type);
  }
}

/** A collection up to this size is converted even if its type is smaller, so that a report can show the items that differ. */
const modestSize = 1000;

/** Refuses a huge collection before it is read. For example, the keys of a `Buffer` of 50 MB take gigabytes. */
function requireModestSize(type: Type, given: unknown): void {
  if (typeof given !== "object" || given === null) return;
  const isList = Array.isArray(given) || ArrayBuffer.isView(given);
  const size = isList ? (given as unknown[]).length : isNativeSet(given) || isNativeMap(given) ? given.size : 0;
  // A `Map` may have any number of further keys with `None`: see `withEntries`.
  if (!(size > modestSize) || (!isList && type.kind === "map" && type.value.kind === "option")) return;
  const limit = maxItemsOf(type);
  if (limit !== undefined && size > limit)
    throw new ConversionError(`${size} items where the model expects at most ${limit}`);
}

function maxItemsOf(type: Type): number | undefined {
  if (type.kind === "map") return cardinality(type.key);
  if (type.kind === "set") return type.max ?? cardinality(type.item);
  return type.kind === "seq" || type.kind === "bag" ? type.max : undefined;
}

/** Returns the map with these entries changed. `None` for a key beyond the model's range means the same as no entry. */
export function withEntries(
  type: Extract<Type, { kind: "map" }>,
  before: MapValue,
  changes: readonly [Value, Value][],
): Value {
  if (before.rest) return changes.reduce((map, [key, value]) => map.with(key, value), before);
  const absent = changes.filter(
    ([key, value]) => value === none && Number.isInteger(key) && !defaultEntries(type).entries.has(key),
  );
  return mapValue(before.entries.concat(changes).deleteAll(absent.map(([key]) => key)));
}

/** Reads exactly these fields. An unknown field is an error, so that no data is dropped silently. */
export function readFields(
  fields: readonly { readonly name: string; readonly type: Type }[],
  given: unknown,
  resolver: NameResolver,
): readonly Value[] {
  if (!hasFields(given)) return throwTypeMismatch(given, "an object");
  const unknownName = Object.keys(given).find((name) => !fields.some((field) => field.name === name));
  if (unknownName !== undefined) throw new ConversionError(unknownField(unknownName, fields));
  return fields.map(({ name, type }) => {
    if (given[name] === undefined && !(type.kind === "option" && resolver.absentIsNone))
      throw new ConversionError(`\`${name}\` is missing`);
    return toModelValue(type, given[name], resolver);
  });
}

function unknownField(unknownName: string, fields: readonly { readonly name: string }[]): string {
  const names = fields.map(({ name }) => name);
  const problem = `there is no field \`${unknownName}\``;
  const suggestion = closest(unknownName, names);
  if (suggestion !== undefined) return `${problem}: did you mean \`${suggestion}\`?`;
  return names.length === 0 ? problem : `${problem}; the fields are ${names.map((name) => `\`${name}\``).join(", ")}`;
}

export const readItems = (item: Type, given: unknown, resolver: NameResolver): readonly Value[] =>
  itemsOf(given, "a list").map((part) => toModelValue(item, part, resolver));

export function readEntries(
  type: Extract<Type, { kind: "map" }>,
  given: unknown,
  resolver: NameResolver,
): readonly [Value, Value][] {
  return entriesOf(type.key, given).map(([key, item]) => [
    toModelValue(type.key, key, resolver),
    toModelValue(type.value, item, resolver),
  ]);
}

/** Real code does not write the name of a component, so `Busy` means `Build.Busy` too. */
export const caseIndexOf = ({ cases }: Extract<Type, { kind: "variant" }>, name: string | undefined): number =>
  cases.findIndex((one) => one.name === name || one.name.endsWith(`.${name}`));

function readCase(type: Extract<Type, { kind: "variant" }>, given: unknown, resolver: NameResolver): Value {
  const name = typeof given === "string" ? given : hasFields(given) ? Object.keys(given)[0] : undefined;
  const index = caseIndexOf(type, name);
  const found = type.cases[index];
  if (name === undefined || !found) return throwTypeMismatch(given, type.cases.map((one) => one.name).join(", "));
  const passed = hasFields(given) ? given[name] : [];
  if (!Array.isArray(passed) || passed.length !== found.fields.length)
    return throwTypeMismatch(given, `${name} with ${found.fields.length} arguments`);
  return variant(
    found.name,
    index,
    found.fields.map((field, at) => toModelValue(field.type, passed[at], resolver)),
  );
}

function itemsOf(given: unknown, expected: string): readonly unknown[] {
  if (Array.isArray(given)) return given;
  return isCollection(given) || isNativeSet(given) ? [...given.values()] : throwTypeMismatch(given, expected);
}

function entriesOf(key: Type, given: unknown): readonly (readonly [unknown, unknown])[] {
  if (isCollection(given) || isNativeMap(given)) return [...given.entries()] as (readonly [unknown, unknown])[];
  if (!isRecord(given)) return throwTypeMismatch(given, "an object");
  const pairs = given["#map"];
  if (pairs === undefined) return Object.entries(given).map(([name, item]) => [keyOf(key, name), item]);
  if (!Array.isArray(pairs)) return throwTypeMismatch(given, "a list of pairs");
  return pairs.map((pair: unknown) => {
    if (!Array.isArray(pair) || pair.length !== 2) return throwTypeMismatch(pair, "[key, value]");
    return [pair[0], pair[1]];
  });
}

/** Parses an object key, which is always a string. */
function keyOf(type: Type, key: string): unknown {
  if (type.kind === "int") return Number(key);
  if (type.kind === "bool") return key === "true" ? true : key === "false" ? false : key;
  return key;
}

const hasFields = (given: unknown): given is { readonly [name: string]: unknown } =>
  isRecord(given) && !isCollection(given) && !ArrayBuffer.isView(given);

export function throwTypeMismatch(given: unknown, expected: string): never {
  throw new ConversionError(`${dataText(given)} where the model expects ${expected}`);
}

const maxQuoteLength = 60;

/** Quotes any data briefly. */
export function dataText(given: unknown): string {
  if (given === undefined) return "nothing";
  if (typeof given === "number") return String(given);
  if (isPromise(given)) return "a promise";
  if (typeof given === "function") return "a function";
  try {
    return shorten(showJson(abridged(given, maxQuoteLength + 1)), maxQuoteLength);
  } catch {
    return "an object that is not plain data";
  }
}
