/**
 * Formats a trace as rows (process, action, changes and messages), and states as lists of values. Layout for the
 * terminal or the web UI is left to the reports.
 */

import { unreachable } from "../../base/support/index.ts";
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
import { lastState, stateAt, type Trace } from "./behaviours/trace.ts";
import { eventsOf } from "./client-events.ts";
import { type CountedForgery, forgeriesOfStep, forgeryText } from "./counted-forgeries.ts";
import { sameEnvelope } from "./match.ts";
import { sendingSteps } from "./sending-steps.ts";
import { isVariant, partitionText, stateChanges, timerText } from "./text/changes.ts";
import { actionText, actor, arrow, type Dispatch, dispatches, messageText, pickTexts } from "./text/label.ts";
import { type Show, valueFormatter } from "./text/show.ts";

export interface Row {
  /** The 1-based number of the step, or 0 for the initial state. */
  readonly number: number;
  readonly process: string;
  readonly action: string;
  /** Such as `picks q = s2`. A table shows them before the changes. */
  readonly picks?: readonly string[];
  readonly changes: readonly string[];
  readonly messages: readonly Dispatch[];
  /** The forged messages that the step relied on through `sent`. They are also among `messages`. */
  readonly counted?: readonly CountedForgery[];
  /** The client invocations and responses in this step. */
  readonly history?: readonly string[];
  /** The state after the step. */
  readonly state: Snapshot;
}

/** A whole state: its values grouped by owner, and the in-flight messages. */
export interface Snapshot {
  /** `owner` is empty for global variables. */
  readonly groups: readonly { readonly owner: string; readonly values: readonly string[] }[];
  readonly inFlight: readonly string[];
}

export interface FormattedTrace {
  /** Row 0 shows the choices made in the initial state, and is present only if there were any. */
  readonly rows: readonly Row[];
  readonly final: Snapshot;
  readonly loop?: number;
}

/** `sends` is the result of `countedSends`, for a trace that is shown with its own step numbers. */
export function formatTrace(
  trace: Trace,
  machine: Machine,
  sends?: ReadonlyMap<number, readonly number[]>,
): FormattedTrace {
  const show = valueFormatter(machine);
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
  const sentIn = sendingSteps(trace, machine);
  trace.steps.forEach((step, index) => {
    const before = stateAt(trace, index);
    rows.push({
      number: index + 1,
      ...labelFields(step.label, show),
      changes: stateChanges(trace.model, before, step.target, step.label.self, show),
      ...messageFields(
        withRedelivery(
          dispatches(step, show, (envelope) => sentIn(envelope, index + 1)),
          step.label,
          trace,
          index,
        ),
        forgeriesOfStep(step.label, before, machine),
        sends?.get(index + 1),
      ),
      history: events.filter((event) => event.step === index + 1).map(({ text }) => text),
      state: snapshot(step.target, machine),
    });
  });
  return { rows, final: snapshot(stateAt(trace, trace.steps.length), machine), loop: trace.loop };
}

/** The row of a step after `trace` that failed partway, and so changed nothing. */
export function failedRow(label: Label, trace: Trace, machine: Machine, sends?: readonly number[]): Row {
  const show = valueFormatter(machine);
  const state = lastState(trace);
  const messages = withRedelivery(dispatches({ label, sent: [] }, show), label, trace, trace.steps.length);
  return {
    number: trace.steps.length + 1,
    ...labelFields(label, show),
    changes: [],
    ...messageFields(messages, forgeriesOfStep(label, state, machine), sends),
    state: snapshot(state, machine),
  };
}

const labelFields = (label: Label, show: Show): Pick<Row, "process" | "action" | "picks"> => ({
  process: actor(label),
  action: actionText({ ...label, picks: [] }, show),
  ...(label.picks.length > 0 && { picks: pickTexts(label, show).map((text) => `picks ${text}`) }),
});

/** Says why a step can receive a message that one of the `count` steps before it has received. */
function withRedelivery(
  messages: readonly Dispatch[],
  label: Label,
  { model, steps }: Trace,
  count: number,
): readonly Dispatch[] {
  const { envelope } = label;
  const receives = (one: Label): boolean =>
    one.action.kind === "handler" && !one.forged && sameEnvelope(one.envelope, envelope);
  if (!envelope || model.networks[envelope.message.network]?.discipline !== "set" || !receives(label)) return messages;
  const first = steps.slice(0, count).findIndex((step) => receives(step.label));
  if (first < 0) return messages;
  const text = `as in step ${first + 1} (a network set keeps messages)`;
  return afterReceived(messages, [{ kind: "repeated", text }]);
}

const afterReceived = (messages: readonly Dispatch[], added: readonly Dispatch[]): readonly Dispatch[] =>
  messages.toSpliced(messages.findLastIndex(({ kind }) => kind === "received" || kind === "repeated") + 1, 0, ...added);

/** Puts the counted forgeries after the message that a step received, and before those that it sent. */
function messageFields(
  messages: readonly Dispatch[],
  counted: readonly CountedForgery[],
  sends: readonly number[] = [],
): Pick<Row, "messages" | "counted"> {
  if (counted.length === 0) return { messages };
  const added = counted.map((one): Dispatch => ({ kind: "counted", text: `counts forged ${forgeryText(one)}` }));
  if (sends.length > 0)
    added.push({ kind: "counted", text: `with honest ${sends.map((step) => `#${step}`).join(", ")}` });
  return { messages: afterReceived(messages, added), counted };
}

/** Lists the choices made in the initial state: variables declared with `in S`, and the Byzantine nodes. */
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

/** Formats a state, without the variables in `omitted`. */
export const snapshot = (state: State, machine: Machine, omitted?: ReadonlySet<Variable>): Snapshot => ({
  groups: valuesByOwner(state, machine, omitted).map(({ owner, values }) => ({
    owner,
    values: values.map(({ text }) => text),
  })),
  inFlight: inFlightTexts(state, machine),
});

/** A formatted variable, such as `vote = Working`, with its name and value. A flag such as `down` has only a name. */
interface ShownValue {
  readonly text: string;
  readonly name: string;
  readonly value?: string;
}

/**
 * Groups a state's values: global variables first, then each process. Hidden variables appear only if they have an
 * unusual value.
 */
export function valuesByOwner(
  state: State,
  machine: Machine,
  omitted?: ReadonlySet<Variable>,
): readonly { readonly owner: string; readonly values: readonly ShownValue[] }[] {
  const { processes, variables } = machine.model;
  return [undefined, ...processes]
    .flatMap((kind) =>
      (kind?.members ?? [undefined]).map((owner) => ({
        owner: owner ?? "",
        values: variables
          .filter((variable) => variable.process === kind && !omitted?.has(variable))
          .flatMap((variable) => shownValue(variable, state.get(variable, owner), machine) ?? []),
      })),
    )
    .filter(({ values }) => values.length > 0);
}

const flag = (name: string): ShownValue => ({ text: name, name });
const named = (name: string, separator: string, value: string): ShownValue => ({
  text: name + separator + value,
  name,
  value,
});

/** Formats a variable. Undefined for a hidden variable that has its usual value. */
function shownValue(variable: Variable, value: Value, machine: Machine): ShownValue | undefined {
  const members = (name: string, set: Value) =>
    ImmutableSet.isSet(set) && set.isEmpty() ? undefined : named(name, ": ", machine.show(set));
  switch (variable.role) {
    case "budget":
    case "over":
    case "monitor":
    case "drawn":
      return undefined;
    case "incarnation":
      return value === 0 ? undefined : named(variable.name, " ", machine.show(value));
    case "forged":
      if ((value as ImmutableSet<Value>).isEmpty()) return undefined;
      return named(variable.name, " = ", valueFormatter(machine)(value, variable.type));
    case "known":
      return members(variable.name.replace(".", " knows "), value);
    case "pending":
      // A Boolean if the client is a process; otherwise a map over all clients.
      if (typeof value === "boolean") return value ? flag("awaiting response") : undefined;
      return members("awaiting response", ImmutableSet((value as MapValue).entries.filter((isOpen) => isOpen).keys()));
    case "up":
      return value === true ? undefined : flag("down");
    case "paused":
      return value === true ? flag("paused") : undefined;
    case "side": {
      const [name, text] = partitionText(variable, value, (one) => machine.show(one));
      return (value as ImmutableSet<Value>).isEmpty() ? undefined : named(name, ": ", text);
    }
    case "byzantine":
      return members("byzantine", value);
    case "timer":
      return named(variable.name, " ", timerText(value, valueFormatter(machine)));
    case "control": {
      const at = named("at", " ", isVariant(value) ? value.tag : machine.show(value));
      const tasks = machine.model.variables.filter((one) => one.role === "control" && one.process === variable.process);
      return tasks.length > 1 ? { ...at, name: `${variable.name} at` } : at;
    }
    case "field":
    case "round":
      return named(variable.name, " = ", valueFormatter(machine)(value, variable.type));
    default:
      return unreachable(variable.role);
  }
}

/** Formats the in-flight messages. Receivers of the same message share one arrow. */
export function inFlightTexts(state: State, machine: Machine, networks = machine.model.networks): readonly string[] {
  const show = valueFormatter(machine);
  const groups: { content: string; envelope: Envelope; count: number; receivers: string[] }[] = [];
  for (const network of networks) {
    for (const { envelope, count } of state.envelopes(network.id)) {
      const content = `${network.id} ${envelope.from} ${messageText(envelope, show)} ${count}`;
      const group = groups.findLast((one) => one.content === content);
      // In a queue, a copy with another message before it keeps its place.
      if (group && (group === groups.at(-1) || !group.receivers.includes(envelope.to)))
        group.receivers.push(envelope.to);
      else groups.push({ content, envelope, count, receivers: [envelope.to] });
    }
  }
  return groups.map(({ envelope, count, receivers }) => {
    const text = arrow(envelope, receivers, show);
    return count > 1 ? `${text} × ${count}` : text;
  });
}

/** Counts how often consecutive steps belong to different processes. Reordering tries to minimize this. */
export function processSwitches(steps: readonly Step[]): number {
  let count = 0;
  for (let index = 1; index < steps.length; index++) {
    const before = steps[index - 1];
    const after = steps[index];
    if (before && after && actor(before.label) !== actor(after.label)) count++;
  }
  return count;
}
