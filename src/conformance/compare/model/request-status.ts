/** Tells what the model does with a client's request in one state. */
import type { Attempt, Machine, State, StepFilter } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import type { Row } from "../../../traces/matching/index.ts";
import type { Actor } from "./adversary.ts";

/** A client's request that is named after an action. */
export interface NamedRequest {
  readonly action: string;
  /** Returns the values for the action's parameters, or the name of one whose value has the wrong type. */
  argumentsOf(action: Action): Row | string;
}

/** Returns the node's actions that pass a test, each with the process that takes it. */
export const actionsOfActor = (
  { model }: Machine,
  { parts }: Actor,
  test: (action: Action) => boolean,
): readonly { readonly action: Action; readonly self: string }[] =>
  parts.flatMap(({ name: self, kind }) =>
    model.actions.filter((one) => one.process?.name === kind.name && test(one)).map((action) => ({ action, self })),
  );

/** Tries the requested action. There are several attempts if several roles of the node have an action of that name. */
export function attemptsOf(
  machine: Machine,
  state: State,
  actor: Actor,
  request: NamedRequest,
  options?: Pick<StepFilter, "explained">,
): readonly (Attempt & { readonly action: Action })[] {
  const named = actionsOfActor(machine, actor, ({ kind, name }) => kind === "action" && name === request.action);
  return named.flatMap(({ action, self }) => {
    const parameters = request.argumentsOf(action);
    if (typeof parameters === "string") return [];
    return { ...machine.take(state, { action, self, parameters, ...options }), action };
  });
}

/** Whether a guard or a domain refuses the request, as opposed to a bound or an error. */
export const isDisabled = (attempts: readonly Attempt[]): boolean =>
  attempts.every(({ steps, cut, refusals }) => steps.length + cut === 0 && !refusals.some(({ failure }) => failure));

export const isEnabled = (attempts: readonly Attempt[]): boolean => attempts.some(({ steps }) => steps.length > 0);
