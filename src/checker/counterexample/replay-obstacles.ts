/**
 * Tells a fix from other reasons why a saved step is not possible. A fix leaves the step in the model, and rules it out in
 * this state: a guard is false, its message was not sent, or a `pick` no longer offers its value. If the model cannot even
 * name the step, as after `action buy` has become `action purchase`, the bug may still be there.
 */

import type { Json } from "../../base/log/index.ts";
import { type Action, isFaultKind, type Model, type Type } from "../../language/ir/index.ts";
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
  const { messages, faults } = machine.model;
  const { message } = (chosenIn(saved, "message") ?? {}) as { readonly message?: string };
  // The actions of faults, such as `lose`, keep their names when a message is renamed.
  if (message !== undefined && !messages.some(({ name }) => name === message))
    return `the trace does not fit the model, which has no message ${message}`;
  // Only the receiver's own guard rules out a forgery. Otherwise the fault or the message's types have changed.
  if (chosenIn(saved, "forged") && !refusal?.label.forged)
    return "the model cannot forge this message, which is no fix";
  const isBySettings = ({ kind, conditions }: Action): boolean =>
    (isFaultKind(kind) || kind === "round") &&
    (conditions.some(({ blocked }) => refusal && blocked === refusal.reason) ||
      (message !== undefined && faults.some((fault) => fault.kind === kind && !fault.of.includes(message))));
  if (actions.some(isBySettings)) return "the limits on faults or rounds stop the steps, which is no fix";
  const name = refusal ? undefined : unknownChoiceOf(saved, actions, machine, state);
  return name && `the trace does not fit the model, which does not have its ${name}`;
}

const chosenIn = (saved: SavedState, name: string): Json | undefined =>
  (choicesOf(saved)[name] as { readonly value?: Json })?.value;

/** Names a saved process, argument or pick that its type no longer has. */
function unknownChoiceOf(
  saved: SavedState,
  actions: Model["actions"],
  machine: Machine,
  state: State,
): string | undefined {
  const chosen = (name: string): Json | undefined => chosenIn(saved, name);
  const { from, to } = (chosen("message") ?? {}) as { readonly from?: Json; readonly to?: Json };
  const members: readonly Json[] = machine.model.processes.flatMap((kind) => kind.members);
  const process = [chosen("self"), from, to].find((name) => name !== undefined && !members.includes(name));
  if (process !== undefined) return `process ${String(process)}`;
  const { steps, failures } = machine.expand(state, actions);
  const isUnknown = (name: string, type: Type, mustFit: boolean): boolean => {
    const value = decodeValue(type, chosen(name));
    return chosen(name) !== undefined && (value === undefined || (mustFit && !machine.isOfType(type, value)));
  };
  // The type of a pick narrows with its set, so `pick v in 1..2` is a fix of `pick v in 1..3`.
  const unknown =
    actions
      .flatMap(({ parameters }) => parameters.map(({ local }) => local))
      .find(({ name, type }) => isUnknown(name, type, true)) ??
    [...steps, ...failures].flatMap(({ label }) => label.picks).find(({ name, type }) => isUnknown(name, type, false));
  return unknown && `value of \`${unknown.name}\``;
}
