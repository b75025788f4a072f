/**
 * Formats values in the syntax of the language. `Machine.show` cannot distinguish tuples from sequences, so values
 * whose type contains a tuple are formatted by type instead.
 */

import { unreachable } from "../../../base/support/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import {
  ImmutableMap,
  ImmutableSet,
  List,
  type Machine,
  type MapValue,
  type Value,
  type Variant,
} from "../../interpreter/index.ts";

/** Formats a value, using its type if given. */
export type Show = (value: Value, type?: Type) => string;

export function valueFormatter(machine: Machine): Show {
  const show: Show = (value, type) =>
    type && containsKind("tuple", type) ? byType(value, type, show) : machine.show(value);
  return show;
}

/**
 * Returns a formatter that writes values as valid expressions. For example, a map is written `{ [s1]: 1, [s2]: 0 }`.
 */
export function literalFormatter(machine: Machine): Show {
  const write: Show = (value, type) => {
    if (!type || !(["map", "tuple", "bag"] as const).some((kind) => containsKind(kind, type)))
      return machine.show(value);
    if (type.kind !== "map" && type.kind !== "bag") return byType(value, type, write);
    const entries = [...(value as MapValue).entries];
    if (type.kind === "bag")
      return `{${entries
        .flatMap(([item, times]) => Array(times as number).fill(write(item, type.item)))
        .sort()
        .join(", ")}}`;
    return `{ ${entries
      .map(([key, item]) => `[${write(key, type.key)}]: ${write(item, type.value)}`)
      .sort()
      .join(", ")} }`;
  };
  return write;
}

const containsKindCache = {
  tuple: new WeakMap<Type, boolean>(),
  map: new WeakMap<Type, boolean>(),
  bag: new WeakMap<Type, boolean>(),
};

function containsKind(kind: keyof typeof containsKindCache, type: Type): boolean {
  let answer = containsKindCache[kind].get(type);
  if (answer === undefined) {
    answer = type.kind === kind || childTypes(type).some((part) => containsKind(kind, part));
    containsKindCache[kind].set(type, answer);
  }
  return answer;
}

function childTypes(type: Type): readonly Type[] {
  switch (type.kind) {
    case "record":
      return type.fields.map((field) => field.type);
    case "tuple":
      return type.items;
    case "option":
    case "set":
    case "seq":
    case "bag":
      return [type.item];
    case "map":
      return [type.key, type.value];
    case "variant":
      return type.cases.flatMap((item) => item.fields.map((field) => field.type));
    case "bool":
    case "int":
    case "symmetric":
    case "process":
    case "never":
      return [];
    default:
      return unreachable(type);
  }
}

function byType(value: Value, type: Type, show: Show): string {
  const list = (items: readonly Value[], types: readonly Type[]) =>
    items.map((item, index) => show(item, types[index] ?? types[0])).join(", ");
  switch (type.kind) {
    case "tuple":
      return List.isList(value) ? `(${list([...(value as List<Value>)], type.items)})` : show(value);
    case "seq":
      return List.isList(value) ? `[${list([...(value as List<Value>)], [type.item])}]` : show(value);
    case "set":
      return ImmutableSet.isSet(value)
        ? `{${[...(value as ImmutableSet<Value>)]
            .map((item) => show(item, type.item))
            .sort()
            .join(", ")}}`
        : show(value);
    case "record":
      if (!ImmutableMap.isMap(value)) return show(value);
      return `{${type.fields.map((field) => `${field.name}: ${show((value as ImmutableMap<string, Value>).get(field.name)!, field.type)}`).join(", ")}}`;
    case "option":
    case "variant": {
      const { tag, arguments: items } = value as Variant;
      const fields =
        type.kind === "option"
          ? [type.item]
          : (type.cases.find((item) => item.name === tag)?.fields.map((field) => field.type) ?? []);
      return items.size === 0 ? tag : `${tag}(${list([...items], fields)})`;
    }
    case "map":
    case "bag": {
      const [key, item]: readonly [Type, Type | undefined] =
        type.kind === "map" ? [type.key, type.value] : [type.item, undefined];
      return `{${[...(value as MapValue).entries]
        .map(([from, to]) => `${show(from, key)}: ${show(to, item)}`)
        .sort()
        .join(", ")}}`;
    }
    case "bool":
    case "int":
    case "symmetric":
    case "process":
    case "never":
      return show(value);
    default:
      return unreachable(type);
  }
}
