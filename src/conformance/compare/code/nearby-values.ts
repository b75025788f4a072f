/** Samples a type that is too large to enumerate. */

import {
  ImmutableMap,
  ImmutableSet,
  List,
  none,
  some,
  type Value,
  type Variant,
  variant,
} from "../../../checker/interpreter/index.ts";
import type { Field, Type } from "../../../language/ir/index.ts";

/** Returns a few values of a type: the ends of a range, each name and case, and small collections. None of a map or bag. */
export function examplesOf(type: Type): readonly Value[] {
  switch (type.kind) {
    case "bool":
      return [false, true];
    case "int":
      return [type.low, 0, 1, type.high].filter((value) => isIn(type, value));
    case "symmetric":
      return type.members;
    case "process":
      return type.kinds.flatMap(({ members }) => members);
    case "option":
      return [none, ...examplesOf(type.item).map(some)];
    case "variant":
      return type.cases.flatMap(({ name, fields }, at) =>
        firstRow(typesOf(fields)).map((row) => variant(name, at, row)),
      );
    case "record":
      return firstRow(typesOf(type.fields)).map((row) =>
        ImmutableMap(type.fields.map(({ name }, at) => [name, row[at]!])),
      );
    case "tuple":
      return firstRow(type.items).map((row) => List(row));
    case "set":
      return [ImmutableSet<Value>()];
    case "seq":
      return [List<Value>()];
    default:
      return [];
  }
}

/** Returns values of the type that differ from `value` in one part, such as an integer that is greater by one. */
export function neighboursOf(type: Type, value: Value): readonly Value[] {
  switch (type.kind) {
    case "int":
      return [(value as number) - 1, (value as number) + 1].filter((other) => isIn(type, other));
    case "option":
    case "variant": {
      const { tag, index, arguments: given } = value as Variant;
      const types = type.kind === "option" ? [type.item] : typesOf(type.cases[index]!.fields);
      return [
        ...examplesOf(type),
        ...withOneChanged(given, (at) => types[at]!).map((row) => variant(tag, index, [...row])),
      ];
    }
    case "record": {
      const record = value as ImmutableMap<string, Value>;
      return type.fields.flatMap((field) =>
        neighboursOf(field.type, record.get(field.name)!).map((other) => record.set(field.name, other)),
      );
    }
    case "tuple":
      return withOneChanged(value as List<Value>, (at) => type.items[at]!);
    case "seq": {
      const list = value as List<Value>;
      const longer = list.size < type.max ? examplesOf(type.item).map((item) => list.push(item)) : [];
      return [list.pop(), ...longer, ...withOneChanged(list, () => type.item)];
    }
    case "set": {
      const set = value as ImmutableSet<Value>;
      const items = [...examplesOf(type.item), ...[...set].flatMap((item) => neighboursOf(type.item, item))];
      const larger = set.size === type.max ? [] : items.map((item) => set.add(item));
      return [...[...set].map((item) => set.delete(item)), ...larger];
    }
    default:
      return examplesOf(type);
  }
}

const isIn = ({ low, high }: Extract<Type, { kind: "int" }>, value: number): boolean =>
  Number.isSafeInteger(value) && low <= value && value <= high;

const typesOf = (fields: readonly Field[]): readonly Type[] => fields.map(({ type }) => type);

/** Returns one row with the first example of each type, or no row if a type has none. */
function firstRow(types: readonly Type[]): readonly (readonly Value[])[] {
  const row = types.flatMap((type) => examplesOf(type).slice(0, 1));
  return row.length === types.length ? [row] : [];
}

const withOneChanged = (list: List<Value>, typeAt: (at: number) => Type): readonly List<Value>[] =>
  [...list].flatMap((item, at) => neighboursOf(typeAt(at), item).map((other) => list.set(at, other)));
