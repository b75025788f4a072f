/** Enumerates the initial states of a model: every combination of initial values that satisfies `initially`. */

import { assert, type Span, spanText } from "../../base/source/index.ts";
import type { Variable } from "../../language/ir/index.ts";
import { itemsOf } from "./expressions/bind.ts";
import { requireFit, store } from "./expressions/checked.ts";
import { type Evaluator, evaluate, holds, Scope } from "./expressions/scope.ts";
import { type Choices, forEachBranch } from "./states/choices.ts";
import { ModelFailure } from "./states/failure.ts";
import { Branch, StoredState } from "./states/state.ts";
import type { Failure, State } from "./states/steps.ts";
import type { Value } from "./values/values.ts";

const progressInterval = 1024;

/** Returns the initial states. `onProgress` is called periodically with the number found so far. */
export function initialStates(
  evaluator: Evaluator,
  onProgress?: (count: number) => void,
): { states: readonly State[]; failures: readonly Failure[] } {
  const states: State[] = [];
  const rejections = new RejectionTracker();
  const failures: Failure[] = [];
  let tried = 0;
  forEachBranch((choices) => {
    if (++tried % progressInterval === 0) onProgress?.(states.length);
    try {
      const state = buildInitialState(evaluator, choices, rejections);
      if (state) states.push(state);
    } catch (problem) {
      if (!(problem instanceof ModelFailure)) throw problem;
      failures.push(problem.failure);
    }
  });
  if (states.length === 0 && failures.length === 0) failures.push(rejections.failure());
  return { states, failures };
}

/** Tracks why a model has no initial state, by recording the furthest condition that rejected a candidate. */
class RejectionTracker {
  #position = -1;
  #span: Span | undefined;
  #message = "";

  /**
   * Records a rejection. Conditions are checked in a fixed order, so if no candidate passes, the furthest one rejected
   * all that reached it.
   */
  record(position: number, span: Span, message: string): void {
    if (position <= this.#position) return;
    this.#position = position;
    this.#span = span;
    this.#message = message;
  }

  failure(): Failure {
    assert(this.#span, "a model without initial states must have a recorded reason");
    return { kind: "error", rule: "no-initial-state", message: this.#message, span: this.#span, values: [] };
  }
}

/**
 * Builds one initial state. Each variable's initializer sees the variables before it. Undefined if the candidate is
 * rejected.
 */
function buildInitialState(evaluator: Evaluator, choices: Choices, rejections: RejectionTracker): State | undefined {
  const { universe } = evaluator;
  const { model } = universe;
  const empty = { slots: new Array<Value>(universe.slotCount), networks: model.networks.map(() => []) };
  const branch = new Branch(empty, choices);
  for (const [position, variable] of model.initializationOrder.entries()) {
    for (const self of variable.process?.members ?? [undefined]) {
      const value = initialValue(variable, new Scope(evaluator, branch, { self }), choices);
      if (value === undefined) {
        const { span } = variable.initial.value;
        rejections.record(position, span, `\`${variable.name}\` has no initial value, because this set is empty`);
        return undefined;
      }
      branch.slots[universe.slot(variable, self)] = value;
    }
  }
  const state = new StoredState(universe, branch.slots, branch.networks);
  const scope = new Scope(evaluator, state, { memo: new Map() });
  const refusing = model.initially.findIndex((formula) => !holds(formula, scope));
  const formula = model.initially[refusing];
  if (!formula) return state;
  const alone = refusing === 0 ? "" : " together with the conditions before it";
  const message = `the model has no initial state: no state satisfies \`initially ${spanText(formula.span)}\`${alone}`;
  rejections.record(model.initializationOrder.length + refusing, formula.span, message);
  return undefined;
}

function initialValue({ name, type, initial }: Variable, scope: Scope, choices: Choices): Value | undefined {
  const { mode, value: expr } = initial;
  if (mode === "value") return expr.kind === "checked" ? store(expr, name, scope) : evaluate(expr, scope);
  const item = choices.among(() => itemsOf(expr, scope));
  if (item === undefined) return undefined;
  requireFit(item, { kind: "checked", operand: expr, type, span: expr.span }, name, scope);
  return item;
}
