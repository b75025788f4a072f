/** A witness is the claim that a run is a behaviour of a model: a start, and then one move at a time. It has no states. */
import type { Parcel, Slot, State, Step, Value } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";

/** The initial values that the model leaves open. */
export type WitnessStart = readonly (Slot & { readonly value: Value })[];

export interface WitnessStep extends Pick<Step, "label" | "sent"> {
  /** For a fault of a message: its network afterwards. That tells apart the equal messages of a queue. */
  readonly queue?: readonly Parcel[] | undefined;
}

/** What the run shows about one variable. */
export interface Fact extends Slot {
  readonly when: "before" | "after";
  /** Returns the value, given the one before the move. Undefined if it is a delta that does not apply to that. */
  valueFrom(before: Value): Value | undefined;
}

/** The steps that explain one event, and what the event shows. */
export interface WitnessMove {
  readonly steps: readonly WitnessStep[];
  readonly facts: readonly Fact[];
}

export const witnessStart = ({ variables }: Model, state: State): WitnessStart =>
  variables
    .filter(({ initial }) => initial.mode !== "value")
    .flatMap((variable) =>
      (variable.process?.members ?? [undefined]).map((owner) => ({
        variable,
        owner,
        value: state.get(variable, owner),
      })),
    );

export const witnessStep = ({ label, sent, target }: Step): WitnessStep => ({
  label,
  sent,
  queue: label.envelope && !label.action.receives ? target.envelopes(label.envelope.message.network) : undefined,
});
