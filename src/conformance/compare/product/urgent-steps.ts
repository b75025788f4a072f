/** Finds the urgent actions that a node's code still has to take. */
import { equal, type Machine, type State, type Step } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import { summaryOf } from "../../../traces/matching/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { CodeNode } from "../code/node.ts";
import type { Actor } from "../model/adversary.ts";
import { actionsOfActor } from "../model/request-status.ts";
import type { ModelSide } from "./model-side.ts";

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
export function outstandingActionOf(model: ModelSide, start: State, node: CodeNode): Action | undefined {
  const { machine } = model;
  const { requests } = node;
  // By default, the code may decline a request, and need not repeat a send forever.
  const isRequired = (action: Action): boolean =>
    requests.isExact || (!requests.isForClients(action) && summaryOf(action).writes.size > 0);
  const reached = new Map([[machine.key(start), start]]);
  let outstanding: Action | undefined;
  for (const state of reached.values()) {
    const steps = urgentStepsOf(machine, state, node, isRequired).filter(
      ({ target }) => model.satisfiesConstraints(target) && machine.key(target) !== machine.key(state),
    );
    if (steps.length === 0 || reached.size > maxHiddenStates) return undefined;
    for (const step of steps)
      if (isVisibleStep(machine, node, state, step)) outstanding ??= step.label.action;
      else reached.set(machine.key(step.target), step.target);
  }
  return outstanding;
}
