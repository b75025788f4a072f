/** Restricts the matches of a node that has exact matching. */
import type { Machine, State } from "../../../checker/interpreter/index.ts";
import { exactRule, type MatchProblem } from "../../../traces/matching/index.ts";
import type { NodeCall, StepEffects } from "../code/node.ts";
import type { Explained } from "../model/adversary.ts";
import { attemptsOf, isDisabled } from "../model/request-status.ts";
import { urgentStepsOf } from "./urgent-steps.ts";

type Problem = MatchProblem<Explained>;

/** A request allows its own action and urgent ones. Any other input allows no request, unless `inputs` also lists that as the node's own. */
export function exactProblem(
  problem: Problem,
  { node, input }: NodeCall,
  { interrupted, isSilent }: StepEffects,
): Problem {
  const { requests } = node;
  const request = requests.namedBy(input);
  const isOwnInput = (): boolean =>
    !requests.isBoot(input) &&
    ((node.ownInputs() ?? []) as readonly (typeof input)[]).some(
      ({ type, from }) => type === input.type && node.isCalled(from),
    );
  const rowsOf: Problem["rowsOf"] = (action) => {
    if (action.name === request?.action) {
      const row = request.argumentsOf(action);
      return typeof row === "string" ? [] : [row];
    }
    if (request) return action.urgent && !requests.isForClients(action) ? undefined : [];
    const isNamed = action.name === input.type && isOwnInput();
    return requests.isForClients(action) && !isNamed ? [] : problem.rowsOf?.(action);
  };
  if (!request) return { ...problem, rowsOf };
  // Testing the action may enumerate a large choice, which is needless if nothing else can explain the step.
  const mayOmit = isSilent || problem.actions.all.some(({ action }) => action.urgent);
  const isOptional = (state: State): boolean =>
    interrupted !== undefined || (mayOmit && isDisabled(attemptsOf(problem.machine, state, node, request)));
  return { ...problem, rowsOf, rule: exactRule(request.action, isOptional) };
}

/**
 * Keeps the matches that have taken all urgent actions, unless the code may still take them on a timer. If there are no
 * such matches, it keeps all, and the search reports the action in the next state.
 */
export function settledMatches(
  machine: Machine,
  found: readonly Explained[],
  { node }: NodeCall,
  { after }: StepEffects,
): readonly Explained[] {
  const { requests } = node;
  if (found.length < 2 || after.timers.length > 0 || requests.hasOwnInputs) return found;
  const settled = found.filter(
    ({ state }) => urgentStepsOf(machine, state, node, (action) => !requests.isForClients(action)).length === 0,
  );
  return settled.length > 0 ? settled : found;
}
