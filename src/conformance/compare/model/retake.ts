/**
 * Takes a step of one machine again on another, whose model has the same actions but other bounds or more variables.
 */
import {
  type Attempt,
  type Envelope,
  equal,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../../../checker/interpreter/index.ts";
import { largePicksOf } from "../../../traces/matching/index.ts";
import { widenedEnvelope } from "./widened-values.ts";

/** Attempts the action instance that `label` names. The result has a step for each outcome of its `pick`s. */
export function retake(machine: Machine, state: State, label: Label): Attempt {
  const { action, self, parameters, envelope } = label;
  const wanted = envelope && widenedEnvelope(machine.model, envelope);
  return machine.take(state, {
    action: machine.model.actions.find(({ id }) => id === action.id)!,
    self,
    parameters: new Map(parameters.map(({ name, value }) => [name, value])),
    envelope: wanted && ((other) => isSameEnvelope(other, wanted, envelope)),
    forgeries: wanted && [wanted],
    candidates: largePicksOf(label),
  });
}

/** Whether a step made the same choices as `label`. Which messages a full network drops is not a choice of the model. */
export function hasSamePicks({ label: { picks }, sent }: Step, label: Label): boolean {
  const own = sent.some(({ dropped }) => dropped) ? picks.filter(({ name }) => name !== "dropped") : picks;
  return own.length === label.picks.length && own.every(({ value }, at) => equal(value, label.picks[at]!.value));
}

/** `wanted` is `original` in the types of the other machine. A map may have more keys in either of them. */
const isSameEnvelope = (other: Envelope, wanted: Envelope, original: Envelope): boolean =>
  other.message === wanted.message &&
  other.from === wanted.from &&
  other.to === wanted.to &&
  equal(widenedEnvelope({ messages: [original.message] }, other).fields, wanted.fields);
