/** Finds the urgent actions that a node's code still has to take. */
import { equal, type Machine, type State, type Step } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { Actor } from "../model/adversary.ts";
import { actionsOfActor } from "../model/request-status.ts";

export const urgentStepsOf = (
  machine: Machine,
  state: State,
  actor: Actor,
  isIncluded: (action: Action) => boolean = () => true,
): readonly Step[] =>
  actionsOfActor(machine, actor, (action) => action.urgent && isIncluded(action)).flatMap(
    (filter) => machine.take(state, filter).steps,
  );

/** Whether a step sends a message or changes a compared variable. */
export const isVisibleStep = ({ model }: Machine, actor: Actor, before: State, { sent, target }: Step): boolean =>
  sent.length > 0 ||
  comparedFields(model, actor).some(
    ({ variable, owner }) => !equal(before.get(variable, owner), target.get(variable, owner)),
  );

/** Widened types can make a chain of hidden steps endless. */
const maxHiddenStates = 1000;

/** Returns an urgent action that the code has evidently not taken. It may have taken any whose effects are hidden. */
export function outstandingActionOf(machine: Machine, start: State, actor: Actor): Action | undefined {
  const reached = new Map([[machine.key(start), start]]);
  let outstanding: Action | undefined;
  for (const state of reached.values()) {
    const steps = urgentStepsOf(machine, state, actor);
    if (steps.length === 0 || reached.size > maxHiddenStates) return undefined;
    for (const step of steps)
      if (isVisibleStep(machine, actor, state, step)) outstanding ??= step.label.action;
      else reached.set(machine.key(step.target), step.target);
  }
  return outstanding;
}
