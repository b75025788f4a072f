/**
 * Computes the steps that match a partial description: an action, and optionally the process, parameters and envelope.
 * Only matching instances are run, so following a known trace is much cheaper than expanding each of its states.
 */
import type { Action } from "../../../language/ir/index.ts";
import { contributingValues } from "../expressions/contributing-values.ts";
import { type Evaluator, type Memo, Scope } from "../expressions/scope.ts";
import type { StoredState } from "../states/state.ts";
import type { Attempt, Refusal, Step, StepFilter } from "../states/steps.ts";
import type { Value } from "../values/values.ts";
import { labelOf, stepOf } from "./expand.ts";
import { actors, eachInstance } from "./instances.ts";
import { endings } from "./run.ts";

export function take(
  evaluator: Evaluator,
  state: StoredState,
  wanted: StepFilter,
  locals: Map<number, Value>,
  memo: Memo,
): Attempt {
  const steps: Step[] = [];
  const refusals: Refusal[] = [];
  let cut = 0;
  for (const self of actorsOf(wanted.action, wanted.self)) {
    const scope = new Scope(evaluator, state, { self, locals, memo });
    const refuse = (refusal: Omit<Refusal, "label">, instance: Parameters<typeof labelOf>[0]) =>
      refusals.push({ label: labelOf(instance), ...refusal });
    eachInstance(
      wanted.action,
      self,
      scope,
      (instance, status) => {
        if (status.kind === "cut") cut += 1;
        else if (status.kind === "failed")
          refuse(
            {
              reason: status.failure.message,
              span: status.failure.span,
              values: status.failure.values,
              failure: status.failure,
            },
            instance,
          );
        else if (status.kind === "refused") {
          const { reason, span, formula } = status;
          const values = formula && wanted.explained ? contributingValues(formula, scope) : [];
          refuse({ reason, span, values }, instance);
        } else
          endings(instance, scope, (ending) => {
            if (ending.kind === "completed") steps.push(stepOf(evaluator.universe, instance, ending.branch));
            else if (ending.kind === "cut") cut += 1;
            else if (ending.kind === "failed") {
              const { message: reason, span, values } = ending.failure;
              refuse({ reason, span, values, failure: ending.failure }, instance);
            } else if (ending.branch.blocked) refuse({ ...ending.branch.blocked, values: [] }, instance);
          });
      },
      wanted,
    );
  }
  return { steps, refusals, cut };
}

const actorsOf = (action: Action, self: string | undefined): readonly (string | undefined)[] =>
  self === undefined ? actors(action) : actors(action).filter((actor) => actor === self);
