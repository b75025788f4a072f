/**
 * A trace as rows for people: who, what, what changed, which messages; and states as lists of values. The layout on a
 * terminal or in a page is report's business.
 */

import type { Variable } from "../../language/ir/index.ts";
import {
  type Envelope,
  ImmutableSet,
  type Label,
  type Machine,
  type MapValue,
  type State,
  type Step,
  type Value,
} from "../interpreter/index.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { eventsOf } from "./client-events.ts";
import { isVariant, stateChanges, timerText } from "./text/changes.ts";
import { actionText, actor, arrow, type Dispatch, dispatches, messageText } from "./text/label.ts";
import { shower } from "./text/show.ts";

export interface Row {
  /** The step's number from 1; 0 for the initial state. */
  readonly number: number;
  readonly process: string;
  readonly action: string;
  readonly changes: readonly string[];
  readonly messages: readonly Dispatch[];
  /** What clients ask for and are told in it. */
  readonly history?: readonly string[];
  /** The state after the step. */
  readonly state: Snapshot;
}

/** A whole state: values by owner, and what is in flight. */
export interface Snapshot {
  /** `owner` is empty for variables of the model itself. */
  readonly groups: readonly { readonly owner: string; readonly values: readonly string[] }[];
  readonly inFlight: readonly string[];
}

export interface Story {
  /** Row 0, the choices of the initial state, is there only when there were any. */
  readonly rows: readonly Row[];
  readonly final: Snapshot;
  readonly loop?: number;
}

export function tell(trace: Trace, machine: Machine): Story {
  const show = shower(machine);
  const choices = initialChoices(trace, machine);
  const rows: Row[] = [];
  if (choices.length > 0) {
    rows.push({
      number: 0,
      process: "",
      action: "start",
      changes: choices,
      messages: [],
      state: snapshot(trace.initial, machine),
    });
  }
  const events = eventsOf(trace, machine);
  trace.steps.forEach((step, index) => {
    const before = stateAt(trace, index);
    rows.push({
      number: index + 1,
      process: actor(step.label),
      action: actionText(step.label, show),
      changes: stateChanges(trace.model, before, step.target, step.label.self, show),
      messages: dispatches(step.label, step.sent, show),
      history: events.filter((event) => event.step === index + 1).map(({ text }) => text),
      state: snapshot(step.target, machine),
    });
  });
  return { rows, final: snapshot(stateAt(trace, trace.steps.length), machine), loop: trace.loop };
}

/** The row of a step that failed in the middle: it changed nothing. */
export function failedRow(number: number, label: Label, state: State, machine: Machine): Row {
  const show = shower(machine);
  return {
    number,
    process: actor(label),
    action: actionText(label, show),
    changes: [],
    messages: dispatches(label, [], show),
    state: snapshot(state, machine),
  };
}

/** What was chosen at the start: variables declared with `in S`, and who is byzantine. */
function initialChoices(trace: Trace, machine: Machine): readonly string[] {
  const lines: string[] = [];
  for (const variable of trace.model.variables) {
    if (variable.initial.mode !== "choice") continue;
    for (const owner of variable.process?.members ?? [undefined]) {
      const text = shownValue(variable, trace.initial.get(variable, owner), machine)?.text;
      if (text !== undefined) lines.push(owner === undefined ? text : `${owner}.${text}`);
    }
  }
  return lines;
}

export const snapshot = (state: State, machine: Machine): Snapshot => ({
  groups: valuesByOwner(state, machine).map(({ owner, values }) => ({ owner, values: values.map(({ text }) => text) })),
  inFlight: inFlightTexts(state, machine),
});

/** `vote = Working`, and its two parts; `down` has only a name. */
interface ShownValue {
  readonly text: string;
  readonly name: string;
  readonly value?: string;
}

/** The model's own first, then each process; hidden bookkeeping only where it says something. */
export function valuesByOwner(
  state: State,
  machine: Machine,
): readonly { readonly owner: string; readonly values: readonly ShownValue[] }[] {
  const { processes, variables } = machine.model;
  return [undefined, ...processes]
    .flatMap((kind) =>
      (kind?.members ?? [undefined]).map((owner) => ({
        owner: owner ?? "",
        values: variables
          .filter(({ process }) => process === kind)
          .flatMap((variable) => shownValue(variable, state.get(variable, owner), machine) ?? []),
      })),
    )
    .filter(({ values }) => values.length > 0);
}

const flag = (name: string): ShownValue => ({ text: name, name });
const named = (name: string, sign: string, value: string): ShownValue => ({ text: name + sign + value, name, value });

/** Undefined for hidden variables in their ordinary position. */
function shownValue(variable: Variable, value: Value, machine: Machine): ShownValue | undefined {
  const members = (name: string, set: Value) =>
    ImmutableSet.isSet(set) && set.isEmpty() ? undefined : named(name, ": ", machine.show(set));
  switch (variable.role) {
    case "budget":
    case "over":
    case "monitor":
      return undefined;
    case "pending":
      // Of a process, or of all clients where they are none.
      if (typeof value === "boolean") return value ? flag("waits for an answer") : undefined;
      return members("not answered", ImmutableSet((value as MapValue).entries.filter((isOpen) => isOpen).keys()));
    case "up":
      return value === true ? undefined : flag("down");
    case "paused":
      return value === true ? flag("paused") : undefined;
    case "side":
      return members("cut off", value);
    case "byzantine":
      return members("byzantine", value);
    case "timer":
      return named(variable.name, " ", timerText(value, shower(machine)));
    case "control": {
      const at = named("at", " ", isVariant(value) ? value.tag : machine.show(value));
      const tasks = machine.model.variables.filter((one) => one.role === "control" && one.process === variable.process);
      return tasks.length > 1 ? { ...at, name: `${variable.name} at` } : at;
    }
    default:
      return named(variable.name, " = ", shower(machine)(value, variable.type));
  }
}

/** Messages in flight; the receivers of the same message share an arrow. */
export function inFlightTexts(state: State, machine: Machine): readonly string[] {
  const show = shower(machine);
  const groups = new Map<string, { envelope: Envelope; count: number; receivers: string[] }>();
  for (const network of machine.model.networks) {
    for (const { envelope, count } of state.envelopes(network.id)) {
      const content = `${network.id} ${envelope.from} ${messageText(envelope, show)} ${count}`;
      const group = groups.get(content);
      if (group) group.receivers.push(envelope.to);
      else groups.set(content, { envelope, count, receivers: [envelope.to] });
    }
  }
  return [...groups.values()].map(({ envelope, count, receivers }) => {
    const text = arrow(envelope, receivers, show);
    return count > 1 ? `${text} × ${count}` : text;
  });
}

/** How often the steps go from one process to another: what reordering makes small. */
export function switches(steps: readonly Step[]): number {
  let count = 0;
  for (let index = 1; index < steps.length; index++) {
    const before = steps[index - 1];
    const after = steps[index];
    if (before && after && actor(before.label) !== actor(after.label)) count++;
  }
  return count;
}
