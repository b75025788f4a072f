/** Describes one state for the web UI: its values, its enabled steps, and what blocks the others. */

import {
  actionText,
  actor,
  type BlockedAction,
  blockedActions,
  inFlightTexts,
  messageText,
  valueFormatter,
  valuesByOwner,
} from "../../../checker/counterexample/index.ts";
import type { Label, Machine, State } from "../../../checker/interpreter/index.ts";
import { count } from "../../report/index.ts";
import type { Alternatives, BlockedData, StateData } from "./data.ts";
import { lineRange } from "./line-ranges.ts";

export const stateData = (state: State, machine: Machine): StateData => ({
  groups: valuesByOwner(state, machine).map(({ owner, values }) => ({
    owner,
    values: values.map(({ name, value }) => ({ name, value })),
  })),
  inFlight: inFlightTexts(state, machine),
});

/** Formats a step so that it is distinct from the others of its state: `b2 on Copy{version: 1} from primary`. */
export function stepText(label: Label, machine: Machine): string {
  const show = valueFormatter(machine);
  const { action, envelope, forged } = label;
  const message = envelope && `${forged ? "forged " : ""}${messageText(envelope, show)} from ${envelope.from}`;
  const name = !message
    ? action.name
    : action.receives
      ? `on ${message}`
      : `${action.name} ${message} to ${envelope.to}`;
  return `${actor(label)} ${actionText({ ...label, action: { ...action, name } }, show)}`.replace(/^– /, "");
}

export const blockedData = ({ span, isFault: _, ...blocked }: BlockedAction): BlockedData => ({
  ...blocked,
  place: lineRange(span),
});

/** The maximum number of alternative steps listed. One Byzantine sender alone can have thousands. */
const maxAlternativeSteps = 60;

export function alternativesIn(state: State, machine: Machine, taken?: Label): Alternatives {
  const others = new Set(machine.expand(state).steps.map(({ label }) => stepText(label, machine)));
  if (taken) others.delete(stepText(taken, machine));
  const more = others.size > maxAlternativeSteps ? [`… and ${count(others.size - maxAlternativeSteps)} more`] : [];
  return {
    instead: [...[...others].slice(0, maxAlternativeSteps), ...more],
    blocked: blockedActions(state, machine).map(blockedData),
  };
}
