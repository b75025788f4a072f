/**
 * Computes the steps that match a partial description: an action, and optionally the process, parameters and envelope.
 * Only matching instances are run, so following a known trace is much cheaper than expanding each of its states.
 */
import type { Action, Expr } from "../../../language/ir/index.ts";
import { itemsOf } from "../expressions/bind.ts";
import { contributingValues } from "../expressions/contributing-values.ts";
import { contains } from "../expressions/membership.ts";
import { type Evaluator, evaluateNumber, type Memo, Scope } from "../expressions/scope.ts";
import type { StoredState } from "../states/state.ts";
import type { Attempt, ChoiceDomain, Obstacle, Refusal, Step, StepFilter } from "../states/steps.ts";
import type { Value } from "../values/values.ts";
import { labelOf, stepOf } from "./expand.ts";
import { actors, eachInstance, falseConjunct } from "./instances.ts";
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
  const cuts: Obstacle[] = [];
  const { candidates } = wanted;
  const choosing: Evaluator = candidates
    ? { ...evaluator, candidates: (binder, scope) => candidates(binder, choiceDomain(binder.domain, scope)) }
    : evaluator;
  for (const self of actorsOf(wanted.action, wanted.self)) {
    const scope = new Scope(choosing, state, { self, locals, memo });
    const refuse = (refusal: Omit<Refusal, "label">, instance: Parameters<typeof labelOf>[0]) =>
      refusals.push({ label: labelOf(instance), ...refusal });
    eachInstance(
      wanted.action,
      self,
      scope,
      (instance, status) => {
        if (status.kind === "cut") cuts.push({ formula: falseConjunct(wanted.action, scope) });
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
          refuse({ reason, span, values, formula }, instance);
        } else
          endings(instance, scope, (ending) => {
            if (ending.kind === "completed") steps.push(stepOf(evaluator.universe, instance, ending.branch));
            else if (ending.kind === "cut")
              cuts.push({ network: ending.branch.full, formula: ending.branch.exhausted });
            else if (ending.kind === "failed") {
              const { message: reason, span, values } = ending.failure;
              refuse({ reason, span, values, failure: ending.failure }, instance);
            } else if (ending.branch.blocked)
              refuse({ ...ending.branch.blocked, values: [], network: ending.branch.full }, instance);
          });
      },
      wanted,
    );
  }
  return { steps, refusals, cut: cuts.length, cuts };
}

const choiceDomain = (domain: Expr, scope: Scope): ChoiceDomain => ({
  has: (value) => contains(domain, value, scope),
  hasBeyond: (value, isOpen) =>
    domain.kind !== "range" ||
    ((isOpen("low") || evaluateNumber(domain.low, scope) <= (value as number)) &&
      (isOpen("high") || (value as number) <= evaluateNumber(domain.high, scope))),
  items: () => itemsOf(domain, scope),
});

const actorsOf = (action: Action, self: string | undefined): readonly (string | undefined)[] =>
  self === undefined ? actors(action) : actors(action).filter((actor) => actor === self);
