/**
 * Converts states, messages and effects to the same model with larger bounds. A map to options may gain keys, whose
 * values are `None`.
 */

import {
  type Envelope,
  type Machine,
  type MapValue,
  mapValue,
  type State,
  type Value,
} from "../../../checker/interpreter/index.ts";
import type { Model, Type } from "../../../language/ir/index.ts";
import { defaultEntries } from "../../logs/index.ts";
import type { Actor } from "../model/adversary.ts";
import { comparedFields } from "./compared-fields.ts";
import type { StepEffects } from "./node.ts";

const widened = (type: Type, value: Value): Value =>
  type.kind === "map" && type.value.kind === "option"
    ? mapValue(defaultEntries(type).concat((value as MapValue).entries))
    : value;

export function widenedEnvelope<Sent extends Envelope>({ messages }: Pick<Model, "messages">, envelope: Sent): Sent {
  const message = messages.find(({ name }) => name === envelope.message.name)!;
  return { ...envelope, message, fields: envelope.fields.map((value, at) => widened(message.fields[at]!.type, value)) };
}

/** `model` is the smaller model, to which the state belongs. */
export function widenedState(larger: Machine, state: State, model: Model): State {
  const values = model.variables.map((variable, at) => {
    const type = larger.model.variables[at]?.type ?? variable.type;
    return (variable.process?.members ?? [undefined]).map((member) => widened(type, state.get(variable, member)));
  });
  const envelopes = model.networks.map(({ id }) =>
    state
      .envelopes(id)
      .flatMap(({ envelope, count }) => Array.from({ length: count }, () => widenedEnvelope(larger.model, envelope))),
  );
  return larger.stateWith(values, envelopes);
}

export function widenedEffects(larger: Model, actor: Actor, { after, sent, ...effects }: StepEffects): StepEffects {
  const fields = comparedFields(larger, actor);
  const all = (values: typeof after.shown) =>
    values.map((value, at) => value && widened(fields[at]!.variable.type, value));
  return {
    ...effects,
    after: { ...after, shown: all(after.shown), kept: all(after.kept) },
    sent: sent.map((envelope) => widenedEnvelope(larger, envelope)),
  };
}
