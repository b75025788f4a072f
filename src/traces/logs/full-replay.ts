/**
 * Takes the steps of a log search again in the full model, which has the ghosts and assertions that the search omits.
 * Searching with ghosts would make states differ that the log cannot tell apart.
 */

import { assert } from "../../base/support/index.ts";
import {
  type Envelope,
  equal,
  type Failure,
  type State,
  type Step,
  type Value,
} from "../../checker/interpreter/index.ts";
import type { Action, Variable } from "../../language/ir/index.ts";
import { largePicksOf, type ObservingMachine } from "../matching/index.ts";
import { isSameEnvelope } from "./implementation-steps.ts";
import { limitedMachine } from "./limited-machine.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { unchangedActions } from "./model/lean-model.ts";
import { initialStatesInBounds, isBoundsError, OutOfBounds } from "./model/out-of-bounds.ts";

/** A global variable, or a variable of one process. */
export interface Slot {
  readonly variable: Variable;
  readonly owner: string | undefined;
  readonly isSearched: boolean;
}

export class FullReplay {
  readonly slots: readonly Slot[];
  readonly machine: ObservingMachine;
  /** The actions that need no replay, because the search has executed all their statements. */
  readonly #unchanged: ReadonlySet<Action>;
  readonly #genuineErrors: ReadonlySet<string>;
  readonly #whole: FittedModel["whole"];

  constructor({ whole, lean }: FittedModel, checkpoint: (() => void) | undefined, genuineErrors: ReadonlySet<string>) {
    this.slots = whole.variables.flatMap((variable) => {
      const isSearched = variable.storage !== "ghost" && lean.variables.includes(variable);
      return (variable.process?.members ?? [undefined]).map((owner) => ({ variable, owner, isSearched }));
    });
    this.machine = limitedMachine(whole, checkpoint);
    this.#unchanged = unchangedActions(whole, lean);
    this.#genuineErrors = genuineErrors;
    this.#whole = whole;
  }

  /** The initial state that corresponds to `lean`, an initial state of the search. */
  start(lean: State): State | undefined {
    const searched = this.slots.filter(({ isSearched }) => isSearched);
    const targets = searched.map((slot) => ({ ...slot, value: lean.get(slot.variable, slot.owner) }));
    const initialStates = () => this.machine.choices.initialStates(targets);
    return initialStatesInBounds({ initialStates }, this.#genuineErrors).find((state) =>
      targets.every(({ variable, owner, value }) => equal(value, state.get(variable, owner))),
    );
  }

  /** Takes a step of the search in a full state. Throws `OutOfBounds` if that needs a larger model. */
  take(state: State, step: Step): { readonly target: State } | { readonly failure: Failure } {
    const { action, self, parameters, picks, envelope } = step.label;
    if (this.#unchanged.has(action)) return { target: this.#completed(step, state) };
    const own = this.#whole.actions.find((one) => one.id === action.id);
    assert(own, "the full model has every action of the model without ghosts");
    const attempt = this.machine.take(state, {
      action: own,
      self,
      parameters: new Map(parameters.map(({ name, value }) => [name, value])),
      envelope: envelope && ((other: Envelope) => isSameEnvelope(other, envelope)),
      sought: envelope,
      forgeries: envelope && [envelope],
      candidates: largePicksOf(step.label),
    });
    const next = attempt.steps.find(({ label }) => samePicks(label.picks, picks));
    if (next) return { target: this.#completed(step, next.target) };
    const failure = attempt.refusals.find((refusal) => refusal.failure)?.failure;
    assert(failure, "the full model cannot replay a step of the model without ghosts");
    if (isBoundsError(failure, this.#genuineErrors)) throw new OutOfBounds(failure);
    return { failure };
  }

  /** The target of a step of the search, with the variables that the search omits taken from `rest`. */
  #completed(step: Step, rest: State): State {
    const values = this.slots.map(({ variable, owner, isSearched }) =>
      (isSearched ? step.target : rest).get(variable, owner),
    );
    const parcels = this.#whole.networks.map(({ id }) => step.target.envelopes(id));
    return this.machine.assemble(values, parcels);
  }
}

const samePicks = (
  one: readonly { readonly name: string; readonly value: Value }[],
  other: readonly { readonly name: string; readonly value: Value }[],
): boolean =>
  one.length === other.length &&
  one.every(({ name, value }, at) => name === other[at]?.name && equal(value, other[at].value));
