/** Converts states, messages and effects to the same model with larger bounds. */

import { type Machine, type State, storedEnvelopes } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { Actor } from "../model/adversary.ts";
import { widened, widenedEnvelope } from "../model/widened-values.ts";
import { comparedFields } from "./compared-fields.ts";
import type { StepEffects } from "./node.ts";

export { widenedEnvelope };

/** `model` is the one to which the state belongs. It may have more variables, for a fault whose budget is 0 in the other. */
export function widenedState(larger: Machine, state: State, model: Model): State {
  const values = larger.model.variables.map((wider) => {
    const variable = model.variables.find(
      ({ name, role, process }) => name === wider.name && role === wider.role && process?.name === wider.process?.name,
    )!;
    return (variable.process?.members ?? [undefined]).map((member) => widened(wider.type, state.get(variable, member)));
  });
  const envelopes = model.networks.map(({ id }) =>
    storedEnvelopes(state, id).map((one) => ({ ...widenedEnvelope(larger.model, one), isDuplicate: one.isDuplicate })),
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
