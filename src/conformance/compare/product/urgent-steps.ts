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
