/**
 * Converts any trace to a run, with lanes, steps, messages and operations, and answers the queries that need the model.
 */

import {
  decisionsOf,
  type Explanation,
  eventsOf,
  formatTrace,
  lastState,
  messagesOn,
  stateAt,
  type Trace,
} from "../../../checker/counterexample/index.ts";
import type { ImmutableSet, Label, Machine, State, Step } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { decisionRemarks, plural } from "../../report/index.ts";
import { emptyRun, startStep, withLanes } from "./blank.ts";
import type { LiveRun, OperationData, RunData, StepData } from "./data.ts";
import { readExpression } from "./expression.ts";
import { remarksData } from "./remarks.ts";
import { alternativesIn, stateData } from "./state.ts";
import { linesOfSteps } from "./step-lines.ts";

/** Extra information for a trace that shows a finding. */
interface FindingDetails extends Pick<Explanation, "formattedTrace" | "unexplained"> {
  /** A step after the last one that fails partway. */
  readonly failing?: Label;
}

export function liveTrace(trace: Trace, machine: Machine, title: string, details: FindingDetails = {}): LiveRun {
  const { model } = machine;
  const { formattedTrace = formatTrace(trace, machine), failing, unexplained } = details;
  const failed: readonly Step[] = failing ? [{ label: failing, sent: [], target: lastState(trace) }] : [];
  const whole = { ...trace, steps: [...trace.steps, ...failed] };
  const rows = new Map(formattedTrace.rows.map((row) => [row.number, row]));
  const places = linesOfSteps(whole, model);
  const steps = whole.steps.map(({ label, target }, index): StepData => {
    const { process, action, picks = [], changes, messages, history = [] } = rows.get(index + 1)!;
    return {
      process,
      action,
      ...laneMark(label, model),
      fails: index === trace.steps.length || undefined,
      changes: [...picks, ...changes],
      messages: [...history, ...messages.map(({ text }) => text)],
      places: places[index]!,
      state: stateData(target, machine),
    };
  });
  const data: RunData = withLanes({
    ...emptyRun,
    kind: "walk",
    tone: "open",
    title,
    extent: plural(steps.length, "step"),
    lanes: lanesOf(model),
    ...byzantineLanes(model, trace.initial),
    steps: [{ ...startStep, changes: rows.get(0)?.changes ?? [], state: stateData(trace.initial, machine) }, ...steps],
    loop: trace.loop,
    messages: messagesOn(whole, machine),
    operations: operationsOn(trace, machine, unexplained),
  });
  const states = data.steps.map((_, step) => stateAt(whole, step));
  return {
    data,
    trace,
    watch(text) {
      const read = readExpression(text, machine);
      return "error" in read ? read : { values: states.map((state, step) => read.show(state, states[step - 1])) };
    },
    decisions: (step) => (step > 0 ? remarksData(decisionRemarks(decisionsOf(whole, step, machine), model.path)) : []),
    alternatives: (step) =>
      alternativesIn(stateAt(whole, step), machine, (whole.steps[step] ?? whole.steps[trace.loop ?? step])?.label),
  };
}

export const lanesOf = ({ processes }: Model): RunData["lanes"] =>
  processes.map(({ name, members }) => ({ kind: name, members }));

export const byzantineLanes = ({ byzantine }: Model, state: State): Pick<RunData, "byzantine"> =>
  byzantine ? { byzantine: [...(state.get(byzantine.variable) as ImmutableSet<string>)] } : {};

export function laneMark(
  { action: { kind, repairs }, parameters }: Label,
  model: Model,
): Pick<StepData, "kind" | "sides"> {
  switch (kind) {
    case "restart":
      return { kind: repairs ? kind : "reboot" };
    case "partition": {
      const [side, other] = parameters.map(({ value }) => value as ImmutableSet<string>);
      const kinds = model.faults.find((fault) => fault.kind === kind)?.of;
      const all = model.processes.flatMap(({ name, members }) => (kinds?.includes(name) ? members : []));
      const first = all.filter((one) => side!.has(one));
      const second = all.filter((one) => other?.has(one) ?? !side!.has(one));
      return { kind, sides: other ? [first, second] : [second, first] };
    }
    case "crash":
    case "pause":
    case "resume":
    case "heal":
      return { kind };
    default:
      return { kind: "step" };
  }
}

function operationsOn(
  trace: Trace,
  machine: Machine,
  unexplained: FindingDetails["unexplained"],
): readonly OperationData[] {
  const events = eventsOf(trace, machine);
  return events.flatMap(({ kind, invocation, step }, at) => {
    if (kind !== "invoke") return [];
    const answered = events.findIndex((event) => event.kind === "respond" && event.invocation === invocation);
    const { answer, step: end } = events[answered] ?? {};
    return {
      client: invocation.client,
      text: answer ? `${invocation.text} → ${answer.text}` : invocation.text,
      begin: step,
      end,
      order: unexplained?.order.includes(at) ? unexplained.order.indexOf(at) + 1 : undefined,
      fails: answered === unexplained?.answer || undefined,
    };
  });
}
