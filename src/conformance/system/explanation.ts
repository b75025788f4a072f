/** Explains a failed run of a system: its calls, the values that differ, and the line of the model that decides them. */

import type { Span } from "../../base/source/index.ts";
import { actionText, actor, differences, valueFormatter } from "../../checker/counterexample/index.ts";
import { equal, type Machine, type Slot, type State, type Value } from "../../checker/interpreter/index.ts";
import { blameVariable, type DivergenceExplanation, lineOf } from "../compare/index.ts";
import type { System } from "../protocol/definition/index.ts";
import { slotsOf } from "./binding.ts";
import { type Call, callText } from "./calls.ts";
import type { Cause, FailedRun } from "./driver.ts";
import { callErrorText } from "./guarded-call.ts";
import { declaredVariables, needsOwner } from "./model-interface.ts";
import { agrees, type Observation, type Observed, Unreadable } from "./observation.ts";
import type { Candidate, Outcome, Positions } from "./positions.ts";
import type { ShrunkRun } from "./shrink.ts";

export interface SystemFailure {
  readonly rule: "rejected-code" | "safety" | "assertion" | "model-error";
  readonly explanation: DivergenceExplanation;
  /** The part of the model that the run contradicts. */
  readonly span: Span | undefined;
  /** How often the calls were made again, and how often they failed again. */
  readonly repeats: number;
  readonly failures: number;
  /** The model at the start and after each call. The last state has the values that the system showed. */
  readonly path: readonly Candidate[];
  readonly machine: Machine;
}

type Note = DivergenceExplanation["notes"][number];

/** The explanation of the last call. */
interface Ending extends Pick<SystemFailure, "rule" | "span"> {
  readonly title: string;
  readonly notes: readonly Note[];
  readonly candidate: Candidate;
  readonly differences?: DivergenceExplanation["differences"];
}

interface Mismatch extends Slot {
  readonly observed: Observed;
  readonly expected: Value;
}

const uncaughtNote =
  "its cause may be an earlier call or run, or other code in this process; with `settle`, each call waits for its own errors";

export function explainFailure(shrunk: ShrunkRun, positions: Positions, system: System): SystemFailure {
  const { run, repeats, failures } = shrunk;
  const { rule, span, title, notes, candidate, differences = [] } = endingOf(run, positions, system);
  const path: Candidate[] = [];
  for (let at = candidate; at.previous; at = at.previous) path.unshift(at);
  const rows = run.calls.map(({ call }, at) =>
    rowOf(call, path[at + 1]!, at + 1, positions, at + 1 === run.calls.length ? run.cause : undefined),
  );
  const stopNotes = run.stopError ? [{ label: "also", text: run.stopError }] : [];
  const all = [...notes, ...repetitionNotes(shrunk), ...stopNotes];
  const explanation: DivergenceExplanation = { kind: "model", title, rows, notes: all, differences };
  return { rule, span, repeats, failures, path, machine: positions.machine, explanation };
}

function repetitionNotes({ repeats, failures, isFinished }: ShrunkRun): readonly Note[] {
  const result =
    failures === 0
      ? `the failure did not repeat in ${repeats} further runs of these calls`
      : `the failure repeated in only ${failures} of ${repeats} further runs of these calls`;
  const causes = "it may depend on timing, on random values, or on what an earlier run left behind";
  return [
    ...(failures < repeats ? [{ label: "flaky", text: `${result}; ${causes}` }] : []),
    ...(isFinished ? [] : [{ label: "note", text: "shrinking was cut short, so fewer calls may fail too" }]),
  ];
}

function endingOf({ calls, cause }: FailedRun, positions: Positions, system: System): Ending {
  const { machine } = positions;
  const last = calls.at(-1);
  if (cause.kind === "difference") return differenceEnding(cause, last?.call, positions, system);
  const why = (text: string, span: Span): Note => ({ label: "why", text: `${text} (${lineOf(span, machine.model)})` });
  if (cause.kind === "property") {
    const { kind, name, span } = cause.property;
    const notes = [why("the system follows the model, but the model violates this property at this size", span)];
    return { rule: "safety", span, title: `${kind} ${name} violated`, notes, candidate: cause.candidate };
  }
  const previous = (last?.from ?? positions.initial[0]!).candidates[0]!;
  const steps = last ? positions.take(previous.state, last.call).steps.slice(0, 1) : [];
  const candidate = last ? { state: previous.state, steps, previous } : previous;
  const name = last ? callText(last.call, machine) : "start";
  if (cause.kind === "model") {
    const { kind, message, span } = cause.failure;
    const hint = { label: "hint", text: "fix the model, or exclude the step with `bound`" };
    const rule = kind === "assertion" ? "assertion" : "model-error";
    return { rule, span, title: `the model fails at ${name}`, notes: [why(message, span), hint], candidate };
  }
  const title =
    cause.kind === "handler"
      ? callErrorText(`the handler of ${name}`, cause.result, system)
      : `after ${name}, ${callErrorText("`shows`", cause.result, system)}`;
  const notes = "uncaught" in cause.result ? [{ label: "note", text: uncaughtNote }] : [];
  if (!last || steps.length > 0 || cause.kind === "shows" || !("error" in cause.result))
    return { rule: "rejected-code", span: last?.call.handled.action.span, title, notes, candidate };
  const { text, span } = refusalOf(last.call, previous.state, positions);
  const hint = `if this is how the system refuses a call, handle that in the handler; if the call must not be made, list \`${last.call.handled.action.name}\` in \`assumeValid\``;
  return { rule: "rejected-code", span, title, notes: [why(text, span), { label: "hint", text: hint }], candidate };
}

function refusalOf(call: Call, state: State, positions: Positions): { readonly text: string; readonly span: Span } {
  const { action } = call.handled;
  const [refusal] = positions.take(state, call).refusals;
  const isOutside = refusal && !refusal.formula && refusal.label.parameters.length < call.args.length;
  const reason = isOutside ? "an argument is outside its domain" : (refusal?.reason ?? "no branch completes");
  return { text: `${action.name} is disabled: ${reason.replace(/\s+/g, " ")}`, span: refusal?.span ?? action.span };
}

function differenceEnding(
  { observation, expected }: Extract<Cause, { kind: "difference" }>,
  call: Call | undefined,
  positions: Positions,
  { settle }: System,
): Ending {
  const { machine, binding } = positions;
  const show = valueFormatter(machine);
  const { outcome, mismatches } = expected
    .map((outcome) => ({ outcome, mismatches: mismatchesOf(observation, outcome, call, positions) }))
    .reduce((best, one) => (one.mismatches.length < best.mismatches.length ? one : best));
  const nearest = outcome.candidates[0]!;
  const isEnabled = nearest.steps.length > 0;
  const { text, span } = reasonFor(mismatches[0]!, nearest, call, positions);
  const name = call && callText(call, machine);
  const title = !call
    ? "the system does not start in an initial state of the model"
    : !observation.view
      ? `the system gives a wrong answer to ${name}`
      : isEnabled
        ? `after ${name}, the system differs from the model`
        : `${name} is disabled, but the system changes`;
  const unreadable = mismatches.flatMap((one) =>
    one.observed instanceof Unreadable ? `${slotName(one, machine)}: ${one.observed.reason}` : [],
  );
  const remarks = [
    ...unreadable,
    ...(expected.length > 1 ? [`the model allows ${expected.length} outcomes, of which the nearest is shown`] : []),
    ...(settle && isEnabled && observation.view ? [`the system had ${settle} ms to settle`] : []),
    ...(call || unreadable.length > 0
      ? []
      : ["`start` must create a new system for each run, without the data of earlier runs"]),
  ];
  const state: State = {
    get(variable, owner) {
      if (variable.role !== "field") return nearest.state.get(variable, owner);
      const at = binding.compared.findIndex((one) => one.variable === variable && one.owner === owner);
      const observed = variable === call?.handled.answer ? observation.answer : observation.view?.[at];
      return modelValue(observed) ?? nearest.previous!.state.get(variable, owner);
    },
    envelopes: () => [],
  };
  return {
    ...{ rule: "rejected-code", span, title },
    candidate: { ...nearest, state, answer: modelValue(observation.answer) },
    notes: [
      { label: "why", text: `${text} (${lineOf(span, machine.model)})` },
      ...remarks.map((text) => ({ label: "note", text })),
    ],
    differences: mismatches.map((one) => {
      const [{ observed }, { type }] = [one, one.variable];
      const code = observed instanceof Unreadable ? observed.text : show(observed!, type);
      return { what: slotName(one, machine), code, model: show(one.expected, type) };
    }),
  };
}

const modelValue = (observed: Observed): Value | undefined => (observed instanceof Unreadable ? undefined : observed);

const slotName = ({ variable, owner }: Slot, { model }: Machine): string =>
  owner !== undefined && needsOwner(variable, declaredVariables(model)) ? `${owner}.${variable.name}` : variable.name;

function mismatchesOf(
  { view, answer }: Observation,
  outcome: Outcome,
  call: Call | undefined,
  { binding }: Positions,
): readonly Mismatch[] {
  if (!view)
    return [{ variable: call!.handled.answer!, owner: undefined, observed: answer, expected: outcome.answer! }];
  return binding.compared.flatMap((slot, at) =>
    agrees(view[at], outcome.view[at]) ? [] : [{ ...slot, observed: view[at], expected: outcome.view[at]! }],
  );
}

function reasonFor(
  { variable, observed }: Mismatch,
  { steps, previous }: Candidate,
  call: Call | undefined,
  positions: Positions,
): { readonly text: string; readonly span: Span } {
  if (call && steps.length === 0) return refusalOf(call, previous!.state, positions);
  const blame = blameVariable(positions.machine, previous!.state, steps, variable, modelValue(observed));
  if (blame?.obstacle)
    return { text: `the model skips ${blame.text}, because ${blame.obstacle.text}`, span: blame.obstacle.span };
  if (blame) return { text: `${blame.within} sets ${variable.name} by ${blame.text}`, span: blame.span };
  if (!call) return { text: `the model gives ${variable.name} another initial value`, span: variable.span };
  const { name, span } = call.handled.action;
  return { text: `${name} does not change ${variable.name} in this way`, span };
}

/** The changes of uncompared variables are only the model's, and are marked so. `cause` is set for the last call. */
function rowOf(
  call: Call,
  { state, steps, previous, answer }: Candidate,
  number: number,
  { machine, binding }: Positions,
  cause: Cause | undefined,
): DivergenceExplanation["rows"][number] {
  const show = valueFormatter(machine);
  const changesOf = (slot: Slot): readonly string[] => {
    const [before, after] = [previous!.state, state].map((one) => one.get(slot.variable, slot.owner)) as [Value, Value];
    return equal(before, after) ? [] : differences(slot.variable.type, before, after, slotName(slot, machine), show);
  };
  const { action } = call.handled;
  const taken = steps.map(({ label }) => actionText(label, show));
  return {
    number,
    who:
      action.kind === "action" && !action.process
        ? "system"
        : actor({ action, self: call.self, parameters: [], picks: [], forged: false }),
    what: callText(call, machine),
    actions: cause?.kind === "model" ? ["fails"] : taken.length > 0 ? taken : ["disabled"],
    changes: [
      ...(answer === undefined ? [] : [`answers ${show(answer, call.handled.answer!.type)}`]),
      ...binding.compared.flatMap(changesOf),
      ...binding.uncompared.flatMap(slotsOf).flatMap((slot) => changesOf(slot).map((text) => `${text} (model)`)),
    ],
    sent: [],
  };
}
