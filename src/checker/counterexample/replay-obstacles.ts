/**
 * Tells a fix from other reasons why a saved step is not possible. A fix leaves the step in the model, and rules it out in
 * this state: a guard is false, its message was not sent, or a `pick` no longer offers its value. If the model cannot even
 * name the step, as after `action buy` has become `action purchase`, the bug may still be there.
 */

import type { Json } from "../../base/log/index.ts";
import { isFaultKind, type Model, type Type } from "../../language/ir/index.ts";
import type { Machine, State } from "../interpreter/index.ts";
import { decodeValue } from "./itf/values.ts";
import { actionsOf, choicesOf, type MatchingSteps, type SavedState } from "./replay-steps.ts";

/** Says which of the saved steps has an action that the model lacks. */
export function missingActionIn(steps: readonly SavedState[], machine: Machine): string | undefined {
  const missing = steps.find((saved) => actionsOf(machine, saved).length === 0);
  return missing && `the trace does not fit the model, which has no action ${String(missing["mbt::actionTaken"])}`;
}

/** Says why it is no sign of a fix that `matching` has no step. */
export function doubtAboutObstacle(
  machine: Machine,
  state: State,
  saved: SavedState,
  { refusal }: MatchingSteps,
): string | undefined {
  const actions = actionsOf(machine, saved);
  if (refusal) {
    const isBySettings = actions.some(
      ({ kind, conditions }) =>
        (isFaultKind(kind) || kind === "round") && conditions.some(({ blocked }) => blocked === refusal.reason),
    );
    return isBySettings ? "the limits on faults or rounds stop the steps, which is no fix" : undefined;
  }
  const name = unknownChoiceOf(saved, actions, machine, state);
  return name && `the trace does not fit the model, which does not have its ${name}`;
}

/** Names a saved process, argument or pick that its type no longer has. */
function unknownChoiceOf(
  saved: SavedState,
  actions: Model["actions"],
  machine: Machine,
  state: State,
): string | undefined {
  const chosen = (name: string): Json | undefined => (choicesOf(saved)[name] as { readonly value?: Json })?.value;
  const { from, to } = (chosen("message") ?? {}) as { readonly from?: Json; readonly to?: Json };
  const members: readonly Json[] = machine.model.processes.flatMap((kind) => kind.members);
  const process = [chosen("self"), from, to].find((name) => name !== undefined && !members.includes(name));
  if (process !== undefined) return `process ${String(process)}`;
  const { steps, failures } = machine.expand(state, actions);
  const choices: readonly { readonly name: string; readonly type: Type }[] = [
    ...actions.flatMap(({ parameters }) => parameters.map(({ local }) => local)),
    ...[...steps, ...failures].flatMap(({ label }) => label.picks),
  ];
  const unknown = choices.find(({ name, type }) => {
    const value = decodeValue(type, chosen(name));
    return chosen(name) !== undefined && (value === undefined || !machine.isOfType(type, value));
  });
  return unknown && `value of \`${unknown.name}\``;
}
