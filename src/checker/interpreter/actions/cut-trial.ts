/** Tells a step that a bound cuts from one that would block anyway (see `CutTrial`). */
import { cutTrialOf, type TrialSlice } from "../../../language/ir/index.ts";
import { Scope } from "../expressions/scope.ts";
import { type Branch, haveSameValues } from "../states/state.ts";
import type { Instance, Visit } from "./instances.ts";
import { type Ending, endings } from "./run.ts";

export const idleRedelivery = "delivering its messages again changes nothing";

/** Passes an instance whose `bound` is false to `visit` as refused, if its body would block. */
export const withTriedCuts =
  (visit: Visit): Visit =>
  (instance, status, scope) => {
    const isTried = status.kind === "cut" && cutTrialOf(scope.universe.model, instance.action).afterBound;
    const blocked = isTried ? blockWithoutBounds(instance, scope, !scope.evaluator.isTrial) : undefined;
    visit(instance, blocked ? { kind: "refused", ...blocked } : status, scope);
  };

/** Like `endings`, but a branch that is cut ends as blocked if the body would block without the bounds. */
export function triedEndings(instance: Instance, scope: Scope, visit: (ending: Ending) => void): void {
  endings(instance, scope, (ending) => {
    const isTried = ending.kind === "cut" && cutTrialOf(scope.universe.model, instance.action).afterBranch;
    const blocked = isTried ? blockWithoutBounds(instance, scope, false) : undefined;
    if (blocked) ending.branch.blocked = blocked;
    visit(blocked ? { kind: "blocked", branch: ending.branch } : ending);
  });
}

/** With `asksForChange`, a redelivery that would change nothing blocks too. */
function blockWithoutBounds(instance: Instance, scope: Scope, asksForChange: boolean): Branch["blocked"] {
  const { slices, effects } = cutTrialOf(scope.universe.model, instance.action);
  for (const slice of slices) {
    const blocked = blockOfSlice(slice, instance, scope, false);
    if (blocked) return blocked;
  }
  return effects && asksForChange ? blockOfSlice(effects, instance, scope, true) : undefined;
}

/** Returns what blocks the first branch of the slice, if all of them block. */
function blockOfSlice(cutTrial: TrialSlice, instance: Instance, scope: Scope, needsChange: boolean): Branch["blocked"] {
  const quiet = { observer: undefined, onExecute: undefined, candidates: undefined };
  const trying = new Scope({ ...scope.evaluator, ...quiet, isTrial: true, cutTrial }, scope.view, scope);
  let blocked: Branch["blocked"];
  let goesOn = false;
  const visit = ({ kind, branch }: Ending): void => {
    if (kind === "blocked") blocked ??= branch.blocked;
    else if (kind === "completed" && needsChange && haveSameValues(scope.view, branch))
      blocked ??= { reason: idleRedelivery, span: instance.action.span };
    else goesOn = true;
  };
  endings(instance, trying, visit, () => goesOn);
  return goesOn ? undefined : blocked;
}
