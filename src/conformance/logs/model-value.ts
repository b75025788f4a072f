/**
 * Converts a logged value or an implementation's value to a model value, guided by the model's type. The input is plain
 * data (numbers, strings, arrays, objects) or, from an implementation, library collections. The caller decides what
 * names refer to. Sizes and ranges are not checked: an out-of-range value simply equals no value in the model.
 */

import { closest, unreachable } from "../../base/source/index.ts";
import {
  bagValue,
  ImmutableMap,
  ImmutableSet,
  isCollection,
  List,
  mapValue,
  none,
  some,
  type Value,
  variant,
} from "../../checker/interpreter/index.ts";
import { cardinality, type SymmetricType, type Type } from "../../language/ir/index.ts";
import { showJson } from "../input/index.ts";

/** Thrown if a value does not fit its type. Callers catch it and add the value's location. */
export class Misread extends Error {
  override readonly name = "ConversionError";
}

export interface Meanings {
  /** Returns the process that a name refers to. */
  process(name: string): string;
  /** Returns the member of a symmetric type that a value refers to. */
  member(type: SymmetricType, given: unknown): string;
  /** Whether a missing field of an option type is read as `None`. */
  readonly absentIsNone: boolean;
}

export function modelValue(type: Type, given: unknown, meanings: Meanings): Value {
  switch (type.kind) {
    case "bool":
      return typeof given === "boolean" ? given : misread(given, "true or false");
    case "int":
      // Adding 0 normalizes -0.
      return Number.isSafeInteger(given) ? (given as number) + 0 : misread(given, "an integer");
    case "process": {
      const name = typeof given === "string" ? meanings.process(given) : undefined;
      if (name !== undefined && type.kinds.some(({ members }) => members.includes(name))) return name;
      return misread(given, type.kinds.flatMap(({ members }) => members).join(", "));
    }
    case "symmetric":
      return meanings.member(type, given);
    case "variant":
      return readCase(type, given, meanings);
    case "option":
      if (given === undefined || given === null) return none;
      if (type.item.kind === "option" && isRecord(given) && Array.isArray(given.Some))
        return some(modelValue(type.item, given.Some[0], meanings));
      return some(modelValue(type.item, given, meanings));
    case "record":
      return ImmutableMap(
        readFields(type.fields, given, meanings).map((value, at) => [type.fields[at]?.name ?? "", value]),
      );
    case "tuple": {
      const items = itemsOf(given, `a list of length ${type.items.length}`);
      if (items.length !== type.items.length) return misread(given, `a list of length ${type.items.length}`);
      return List(type.items.map((item, at) => modelValue(item, items[at], meanings)));
    }
    case "seq":
      return List(readItems(type.item, given, meanings));
    case "set":
      return ImmutableSet(readItems(type.item, given, meanings));
    case "bag":
      return bagValue(ImmutableMap(List(readItems(type.item, given, meanings)).countBy((item) => item)));
    case "map":
      return mapValue(blankOf(type).concat(readEntries(type, given, meanings)));
    case "never":
      return misread(given, "nothing");
    default:
      return unreachable(type);
  }
}

const blanks = new WeakMap<Type, ImmutableMap<Value, Value>>();

/**
 * Returns the default entries of a map. A map from numbers or names to options may omit keys whose value is `None`,
 * because an implementation does not know which keys the model's bounds allow.
 */
export function blankOf(type: Extract<Type, { kind: "map" }>): ImmutableMap<Value, Value> {
  const blank =
    blanks.get(type) ??
    ImmutableMap<Value, Value>(type.value.kind === "option" ? keysOf(type.key).map((key) => [key, none]) : []);
  blanks.set(type, blank);
  return blank;
}

function keysOf(type: Type): readonly Value[] {
  if (type.kind === "int") return Array.from({ length: cardinality(type) }, (_, at) => type.low + at);
  if (type.kind === "process") return type.kinds.flatMap(({ members }) => members);
  return type.kind === "symmetric" ? type.members : [];
}

/** Reads exactly these fields. An unknown field is an error, so that no data is dropped silently. */
export function readFields(
  fields: readonly { readonly name: string; readonly type: Type }[],
  given: unknown,
  meanings: Meanings,
): readonly Value[] {
  if (!isRecord(given)) return misread(given, "an object");
  const strange = Object.keys(given).find((name) => !fields.some((field) => field.name === name));
  if (strange !== undefined) throw new Misread(unknownField(strange, fields));
  return fields.map(({ name, type }) => {
    if (given[name] === undefined && !(type.kind === "option" && meanings.absentIsNone))
      throw new Misread(`\`${name}\` is missing`);
    return modelValue(type, given[name], meanings);
  });
}

function unknownField(strange: string, fields: readonly { readonly name: string }[]): string {
  const names = fields.map(({ name }) => name);
  const problem = `there is no field \`${strange}\``;
  const meant = closest(strange, names);
  if (meant !== undefined) return `${problem}: did you mean \`${meant}\`?`;
  return names.length === 0 ? problem : `${problem}; the fields are ${names.map((name) => `\`${name}\``).join(", ")}`;
}

export const readItems = (item: Type, given: unknown, meanings: Meanings): readonly Value[] =>
  itemsOf(given, "a list").map((part) => modelValue(item, part, meanings));

export function readEntries(
  type: Extract<Type, { kind: "map" }>,
  given: unknown,
  meanings: Meanings,
): readonly [Value, Value][] {
  return entriesOf(type.key, given).map(([key, item]) => [
    modelValue(type.key, key, meanings),
    modelValue(type.value, item, meanings),
  ]);
}

function readCase(type: Extract<Type, { kind: "variant" }>, given: unknown, meanings: Meanings): Value {
  const name = typeof given === "string" ? given : isRecord(given) ? Object.keys(given)[0] : undefined;
  const index = type.cases.findIndex((one) => one.name === name);
  const found = type.cases[index];
  if (name === undefined || !found) return misread(given, type.cases.map((one) => one.name).join(", "));
  const passed = isRecord(given) ? given[name] : [];
  if (!Array.isArray(passed) || passed.length !== found.fields.length)
    return misread(given, `${name} with ${found.fields.length} arguments`);
  return variant(
    name,
    index,
    found.fields.map((field, at) => modelValue(field.type, passed[at], meanings)),
  );
}

function itemsOf(given: unknown, expected: string): readonly unknown[] {
  if (Array.isArray(given)) return given;
  return isCollection(given) || given instanceof Set ? [...given.values()] : misread(given, expected);
}

function entriesOf(key: Type, given: unknown): readonly (readonly [unknown, unknown])[] {
  if (isCollection(given) || given instanceof Map) return [...given.entries()] as (readonly [unknown, unknown])[];
  if (!isRecord(given)) return misread(given, "an object");
  const pairs = given["#map"];
  if (pairs === undefined) return Object.entries(given).map(([name, item]) => [keyOf(key, name), item]);
  if (!Array.isArray(pairs)) return misread(given, "a list of pairs");
  return pairs.map((pair: unknown) => {
    if (!Array.isArray(pair) || pair.length !== 2) return misread(pair, "[key, value]");
    return [pair[0], pair[1]];
  });
}

/** Parses an object key, which is always a string. */
function keyOf(type: Type, key: string): unknown {
  if (type.kind === "int") return Number(key);
  if (type.kind === "bool") return key === "true" ? true : key === "false" ? false : key;
  return key;
}

const isRecord = (given: unknown): given is { readonly [name: string]: unknown } =>
  typeof given === "object" && given !== null && !Array.isArray(given) && !isCollection(given);

export function misread(given: unknown, expected: string): never {
  const text = given === undefined ? "nothing" : showJson(given);
  throw new Misread(`found ${text.length > 60 ? `${text.slice(0, 59)}…` : text} where the model expects ${expected}`);
}
