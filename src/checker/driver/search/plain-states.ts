/**
 * Converts states between the interpreter and the compiled engine, so that each can inspect states that the other
 * reached. The common form uses plain values, which are neither Immutable collections nor engine cells.
 */

import { assert, cached, unreachable } from "../../../base/support/index.ts";
import type { Model, Type } from "../../../language/ir/index.ts";
import type { Layout, PlainCase, PlainState, PlainValue } from "../../engine/index.ts";
import {
  bagValue,
  ImmutableMap,
  List,
  type Machine,
  type MapValue,
  mapValue,
  none,
  recordValue,
  type State,
  setValue,
  some,
  storedEnvelopes,
  type Value,
  type Variant,
  variant,
} from "../../interpreter/index.ts";

/** Converts an interpreter state to plain values. */
export function toPlain(layout: Layout, state: State): PlainState {
  const { model } = layout;
  return {
    variables: model.variables.map((variable) =>
      (variable.process?.members ?? [undefined]).map((member) =>
        plainOf(layout, variable.type, state.get(variable, member)),
      ),
    ),
    networks: model.networks.map(({ id }) =>
      storedEnvelopes(state, id).map(({ message, from, to, fields, isDuplicate }) => ({
        message,
        from,
        to,
        fields: message.fields.map(({ type }, at) => plainOf(layout, type, itemAt(fields, at))),
        ...(isDuplicate && { isDuplicate }),
      })),
    ),
  };
}

function itemAt(list: List<Value>, at: number): Value {
  const value = list.get(at);
  assert(value !== undefined, "a list item is missing");
  return value;
}

const rowFinders = new WeakMap<Layout, Map<Type, (key: Value) => number>>();

/** Returns the function from a map's key to its row. It remembers compound keys, which most maps of a type share. */
function rowFinder(layout: Layout, type: Type): (key: Value) => number {
  const finders = cached(rowFinders, layout, () => new Map());
  return cached(finders, type, () => {
    const known = new WeakMap<object, number>();
    const rowOf = (key: Value) => layout.ordinal(type, plainOf(layout, type, key));
    return (key: Value) => (typeof key === "object" ? cached(known, key, () => rowOf(key)) : rowOf(key));
  });
}

function plainOf(layout: Layout, type: Type, value: Value): PlainValue {
  const inner = (part: Type, of: Value): PlainValue => plainOf(layout, part, of);
  switch (type.kind) {
    case "bool":
    case "int":
    case "symmetric":
    case "process":
      return value as boolean | number | string;
    case "never":
      return false;
    case "variant": {
      const { index, arguments: items } = value as Variant;
      const fields = type.cases[index]?.fields ?? [];
      return { case: index, arguments: fields.map((field, at) => inner(field.type, itemAt(items, at))) };
    }
    case "option": {
      const { index, arguments: items } = value as Variant;
      return { case: index, arguments: items.toArray().map((item) => inner(type.item, item)) } satisfies PlainCase;
    }
    case "record":
      return type.fields.map((field) => {
        const part = (value as ImmutableMap<string, Value>).get(field.name);
        assert(part !== undefined, `no field ${field.name}`);
        return inner(field.type, part);
      });
    case "tuple":
      return type.items.map((item, at) => inner(item, itemAt(value as List<Value>, at)));
    case "seq":
      return (value as List<Value>).toArray().map((item) => inner(type.item, item));
    case "set":
      return [...(value as Iterable<Value>)].map((item) => inner(type.item, item));
    case "bag":
      return [...(value as MapValue).entries].flatMap(([item, count]) =>
        Array.from({ length: count as number }, () => inner(type.item, item)),
      );
    case "map": {
      const rows = new Array<PlainValue | undefined>(layout.ordinals(type.key)).fill(undefined);
      const rowOf = rowFinder(layout, type.key);
      (value as MapValue).entries.forEach((item, key) => {
        rows[rowOf(key)] = inner(type.value, item);
      });
      return rows.map((row, ordinal) => {
        if (row !== undefined) return row;
        assert(!layout.isValid(type.key, layout.valueOf(type.key, ordinal)), "a map has every key of its type");
        return layout.zero(type.value);
      });
    }
    default:
      return unreachable(type);
  }
}

/** Converts a plain state to an interpreter state. */
export function fromPlain(layout: Layout, machine: Machine, state: PlainState): State {
  const values = layout.model.variables.map((variable, at) =>
    (state.variables[at] ?? []).map((value) => valueFrom(layout, variable.type, value)),
  );
  const envelopes = state.networks.map((network) =>
    network.map(({ message, from, to, fields, isDuplicate }) => ({
      message,
      from,
      to,
      isDuplicate,
      fields: List(message.fields.map(({ type }, at) => valueFrom(layout, type, fields[at] ?? false))),
    })),
  );
  return machine.stateWith(values, envelopes);
}

function valueFrom(layout: Layout, type: Type, value: PlainValue): Value {
  const inner = (part: Type, of: PlainValue | undefined): Value => valueFrom(layout, part, of ?? false);
  const list = value as readonly PlainValue[];
  switch (type.kind) {
    case "bool":
    case "int":
    case "symmetric":
    case "process":
      return value as boolean | number | string;
    case "never":
      return false;
    case "variant": {
      const { case: at, arguments: items } = value as PlainCase;
      const found = type.cases[at];
      assert(found, "the case must belong to the type");
      return variant(
        found.name,
        at,
        found.fields.map((field, position) => inner(field.type, items[position])),
      );
    }
    case "option": {
      const { case: at, arguments: items } = value as PlainCase;
      return at === 0 ? none : some(inner(type.item, items[0]));
    }
    case "record":
      return recordValue(type.fields, (field, at) => inner(field.type, list[at]));
    case "tuple":
      return List(type.items.map((item, at) => inner(item, list[at])));
    case "seq":
      return List(list.map((item) => inner(type.item, item)));
    case "set":
      return setValue(list.map((item) => inner(type.item, item)));
    case "bag":
      return bagValue(
        ImmutableMap<Value, Value>().withMutations((counts) => {
          for (const item of list) {
            const one = inner(type.item, item);
            counts.set(one, ((counts.get(one) as number | undefined) ?? 0) + 1);
          }
        }),
      );
    case "map": {
      const rows = list.flatMap((item, ordinal): [Value, Value][] => {
        const key = layout.valueOf(type.key, ordinal);
        return layout.isValid(type.key, key) ? [[inner(type.key, key), inner(type.value, item)]] : [];
      });
      return mapValue(ImmutableMap(rows));
    }
    default:
      return unreachable(type);
  }
}

/** Describes the first difference between two plain states, or returns undefined if they are equal. */
export function firstDifference(model: Model, left: PlainState, right: PlainState): string | undefined {
  for (const [at, variable] of model.variables.entries()) {
    for (const [member, value] of (left.variables[at] ?? []).entries()) {
      const [a, b] = [JSON.stringify(value), JSON.stringify(right.variables[at]?.[member])];
      const owner = variable.process ? `${variable.process.members[member]}.` : "";
      if (a !== b) return `${owner}${variable.name}: ${a} and ${b}`;
    }
  }
  for (const network of model.networks) {
    const show = (state: PlainState): string =>
      (state.networks[network.id] ?? [])
        .map(
          ({ message, from, to, fields, isDuplicate }) =>
            `${message.name}${JSON.stringify(fields)} ${from}>${to}${isDuplicate ? " (duplicate)" : ""}`,
        )
        .join("; ");
    if (show(left) !== show(right)) return `network ${network.id}: ${show(left)} and ${show(right)}`;
  }
  return undefined;
}
