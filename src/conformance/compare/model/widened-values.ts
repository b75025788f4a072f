/** Converts values and messages to the types of a model with larger bounds. A map gains keys with their default values. */
import { cached } from "../../../base/support/index.ts";
import {
  type Envelope,
  type ImmutableMap,
  type List,
  type MapValue,
  mapValue,
  type Value,
  type Variant,
  variant,
} from "../../../checker/interpreter/index.ts";
import type { Model, Type } from "../../../language/ir/index.ts";
import { defaultEntries, typesIn } from "../../../traces/logs/index.ts";

const withMaps = new WeakMap<Type, boolean>();

export function widened(type: Type, value: Value): Value {
  if (!cached(withMaps, type, () => typesIn(type).some(({ kind }) => kind === "map"))) return value;
  switch (type.kind) {
    case "map": {
      const [own, added] = [value as MapValue, defaultEntries(type)];
      const entries = own.entries.map((item) => widened(type.value, item));
      return mapValue(added.entries.concat(entries), added.rest ?? own.rest);
    }
    case "record":
      return type.fields.reduce(
        (all, one) => all.update(one.name, (part) => widened(one.type, part!)),
        value as ImmutableMap<string, Value>,
      );
    case "tuple":
      return (value as List<Value>).map((item, at) => widened(type.items[at]!, item));
    case "seq":
    case "set":
      return (value as List<Value>).map((item) => widened(type.item, item));
    case "option":
    case "variant": {
      const { tag, index, arguments: items } = value as Variant;
      const typeAt = (at: number): Type => (type.kind === "option" ? type.item : type.cases[index]!.fields[at]!.type);
      return variant(
        tag,
        index,
        items.toArray().map((item, at) => widened(typeAt(at), item)),
      );
    }
    default:
      return value;
  }
}

export function widenedEnvelope<Sent extends Envelope>({ messages }: Pick<Model, "messages">, envelope: Sent): Sent {
  const message = messages.find(({ name }) => name === envelope.message.name)!;
  return { ...envelope, message, fields: envelope.fields.map((value, at) => widened(message.fields[at]!.type, value)) };
}
