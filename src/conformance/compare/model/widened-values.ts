/** Converts values and messages to the types of a model with larger bounds. A map to options gains keys with `None`. */
import { type Envelope, type MapValue, mapValue, type Value } from "../../../checker/interpreter/index.ts";
import type { Model, Type } from "../../../language/ir/index.ts";
import { defaultEntries } from "../../../traces/logs/index.ts";

export const widened = (type: Type, value: Value): Value =>
  type.kind === "map" && type.value.kind === "option"
    ? mapValue(defaultEntries(type).concat((value as MapValue).entries))
    : value;

export function widenedEnvelope<Sent extends Envelope>({ messages }: Pick<Model, "messages">, envelope: Sent): Sent {
  const message = messages.find(({ name }) => name === envelope.message.name)!;
  return { ...envelope, message, fields: envelope.fields.map((value, at) => widened(message.fields[at]!.type, value)) };
}
