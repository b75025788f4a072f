/**
 * Tests from within an expression whether actions are enabled. It is used for `enabled(a)`, and for ticks, which wait
 * for urgent actions.
 */
import type { Action } from "../../../language/ir/index.ts";
import { Scope } from "../expressions/scope.ts";
import { ModelFailure } from "../states/failure.ts";
import type { Failure } from "../states/steps.ts";
import { triedEndings, withTriedCuts } from "./cut-trial.ts";
import { actors, eachInstance } from "./instances.ts";

/**
 * Whether some branch of one of these actions completes, for `self` or, if that is undefined, for any process. A step
 * that a bound cuts counts as enabled. If none does but some branch fails, the question fails in the same way.
 */
export function someCompletes(
  actions: readonly Action[],
  self: string | undefined,
  { evaluator, view, memo }: Scope,
): boolean {
  const trying = { ...evaluator, isTrial: true, candidates: undefined, cutTrial: undefined };
  let found = false;
  let failure: Failure | undefined;
  for (const action of actions) {
    for (const actor of actors(action)) {
      if (self !== undefined && actor !== undefined && actor !== self) continue;
      // Use fresh locals, because the calling expression may be inside a define that the action also uses.
      const scope = new Scope(trying, view, { self: actor, memo });
      eachInstance(
        action,
        actor,
        scope,
        withTriedCuts((instance, status) => {
          if (found || status.kind === "cut") found = true;
          else if (status.kind === "failed") failure ??= inTrialOf(action, status.failure);
          else if (status.kind === "ready") {
            triedEndings(instance, scope, (ending) => {
              if (ending.kind === "failed") failure ??= inTrialOf(action, ending.failure);
              else if (ending.kind !== "blocked") found = true;
            });
          }
        }),
      );
      if (found) return true;
    }
  }
  if (failure) throw new ModelFailure(failure);
  return false;
}

/** Names the action, because its step is in no trace. */
function inTrialOf({ name, process, urgent }: Action, failure: Failure): Failure {
  const action = `${urgent ? "the urgent action " : ""}\`${process ? `${process.name}.` : ""}${name}\``;
  return { ...failure, message: `${failure.message}, while evaluating whether ${action} is enabled` };
}

export function someUrgent(scope: Scope): boolean {
  return someCompletes(
    scope.universe.model.actions.filter(({ urgent }) => urgent),
    undefined,
    scope,
  ); // prettier-ignore
}
