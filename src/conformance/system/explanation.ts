/** Explains a failed run of a system: its calls, the values that differ, and the line of the model that decides them. */

import type { Span } from "../../base/source/index.ts";
import { valueFormatter } from "../../checker/counterexample/index.ts";
import type { Machine, Slot, State, Value } from "../../checker/interpreter/index.ts";
import { variablesOf } from "../../traces/matching/index.ts";
import { blameVariable, type DivergenceExplanation, lineOf } from "../compare/index.ts";
import { isProgramSystem, type System } from "../protocol/definition/index.ts";
import { ImplementationError } from "../protocol/runtime/index.ts";
import { slotsOf } from "./binding.ts";
import { type Call, callText, isOverlap, isSuccession, membersOf } from "./calls.ts";
import type { Cause, FailedRun, RunStep } from "./driver.ts";
import { hasFault } from "./faults.ts";
import { callErrorText } from "./guarded-call.ts";
import { qualifiedName, slotName } from "./model-interface.ts";
import { agrees, eventsText, type Observation, type Observed, observedText, Unreadable } from "./observation.ts";
import { orderReasons } from "./order-explanation.ts";
import type { Outcome, Positions } from "./positions.ts";
import { hasOverlap, isUncaught, type ShrunkRun } from "./shrink.ts";
import { rowsOf } from "./trace-rows.ts";
import { type Candidate, continuing, pathTo } from "./transitions.ts";
import { unknownOutcomeRule } from "./unknown-outcomes.ts";

export interface SystemFailure {
  readonly rule: "rejected-code" | "safety" | "assertion" | "model-error";
  readonly explanation: DivergenceExplanation;
  /** The part of the model that the run contradicts. */
  readonly span: Span | undefined;
  /** How often the calls were made again, and how often they failed again. */
  readonly repeats: number;
  readonly failures: number;
  /** Whether the failure needs calls that overlap. */
  readonly isRace: boolean;
  /** Advice that ends with the line which turns off a default that the failure needs. The last notes say the same. */
  readonly optOuts: readonly string[];
  /** The model at the start and after each step. The last state has the values that the system showed. */
  readonly path: readonly Candidate[];
  readonly machine: Machine;
}

type Difference = Extract<Cause, { kind: "difference" }>;
type Note = DivergenceExplanation["notes"][number];

/** The explanation of the last call. */
interface Ending extends Pick<SystemFailure, "rule" | "span"> {
  readonly title: string;
  readonly notes: readonly Note[];
  readonly candidate: Candidate;
  readonly differences?: DivergenceExplanation["differences"];
  readonly details?: DivergenceExplanation["details"];
}

interface Mismatch extends Slot {
  readonly observed: Observed;
  readonly code: string;
  readonly model: string;
}

const uncaughtNote =
  "its cause may be an earlier call or run, or other code in this process; with `settle`, each call waits for its own errors";

const successionHint = {
  label: "hint",
  text: "b was called as soon as a had returned; look for work that a starts but does not await",
};

const pendingNote =
  "the previous run ended with a call of unknown outcome, which may have taken effect in this one; give each run its own data";
/** The second part of each applies only to a run with a fault. */
const overlapHints = {
  error: [
    "if a correct system may ask for a retry, retry in the handler",
    "if the fault leaves the outcome open, accept the error in `unknown`",
  ],
  hang: [
    "this may be a deadlock, or handlers that share a connection",
    "a call that a fault may block needs a time limit of its own, and `unknown`",
  ],
};

export const optOutLines = {
  skipShows: "if `shows` must follow every call, write `skipShows: false`",
  overlap: "if calls never overlap, write `overlap: false`",
  faultDuringCall: "if no fault can strike during a call, and calls never overlap, write `overlap: false`",
};

interface FailureContext {
  readonly positions: Positions;
  readonly system: System;
  /** The entries of `accept`. */
  readonly accepted: readonly string[];
  readonly isReplay: boolean;
  /** Whether calls have overlapped in any run of the check. */
  readonly hasOverlapped: boolean;
}

export function explainFailure(shrunk: ShrunkRun, context: FailureContext): SystemFailure {
  const { positions, system } = context;
  const { run, repeats, failures } = shrunk;
  const { rule, span, title, notes, candidate, differences = [], ...ending } = endingOf(run, positions, system);
  const details = ending.details ?? outputLines(run);
  const [path, isRace] = [pathTo(candidate), hasOverlap(run)];
  // A race that does not repeat cannot be shrunk, and only the end of its long run is worth reading.
  const skipped = isRace && repeats > 0 && failures === 0 ? run.calls.findLastIndex(({ call }) => isOverlap(call)) : 0;
  const rows = run.calls.flatMap((step, at) =>
    at < skipped
      ? []
      : rowsOf(step, path[at + 1]!, at + 1, positions, at + 1 === run.calls.length ? run.cause : undefined),
  );
  const optOuts = rule === "rejected-code" ? optOutsOf(shrunk, context) : [];
  const all = [
    ...(skipped > 0
      ? [{ label: "before", text: `after step ${skipped}, ${stateText(path[skipped]!, positions)}` }]
      : []),
    ...notes,
    ...(run.skipsFirstShows ? [{ label: "note", text: "`shows` is not called after `start`" }] : []),
    ...earlierDamageNotes(run, positions),
    ...repetitionNotes(shrunk),
    ...[...new Set([run.stopError, run.runningCall, ...(shrunk.problems ?? [])])].flatMap((text) =>
      text ? { label: "also", text } : [],
    ),
    ...optOuts.map((text) => ({ label: "option", text })),
  ];
  const explanation: DivergenceExplanation = {
    kind: "model",
    title,
    rows,
    notes: all,
    differences,
    ...(details && { details }),
  };
  return { rule, span, repeats, failures, isRace, optOuts, path, machine: positions.machine, explanation };
}

/** What a server prints explains an error, but hardly a wrong value. */
const outputLines = ({ cause, output }: FailedRun): readonly string[] | undefined =>
  output[0] !== undefined && (cause.kind === "exit" || cause.kind === "unknown" || "result" in cause)
    ? ["the server's last output", ...output.map((line) => `  ${line}`)]
    : undefined;

/** Shrinking has removed each overlap and each skipped `shows` that the failure does not need. No default chooses saved calls. */
function optOutsOf(
  { run, repeats, failures, isFinished }: ShrunkRun,
  { system, accepted, isReplay, hasOverlapped }: FailureContext,
): readonly string[] {
  const hasSuccession = run.calls.some(({ call }) => isSuccession(call));
  // An unhandled error that does not always repeat may come from an overlap of an earlier run.
  const isStray = hasOverlapped && isUncaught(run) && failures < repeats;
  // Without `skipShows`, a succession is what shrinking has left of an overlap.
  const needsOverlap = !system.overlap && (hasOverlap(run) || isStray || (hasSuccession && system.skipShows === false));
  // Nearly every run that could not be shrunk has a skipped `shows`, so its overlap is the likelier cause.
  const isSkipSuspect = (isFinished && failures > 0 && !isStray) || !needsOverlap;
  const needsSkip =
    isSkipSuspect &&
    system.skipShows === undefined &&
    (run.skipsFirstShows || hasSuccession || run.calls.some((one) => one.isUnshown));
  const names = [...new Set([...accepted, unknownOutcomeRule])].map((name) => JSON.stringify(name));
  const strikesDuringCall = run.calls.some((step) => isOverlap(step.call) && hasFault(step));
  return [
    !isReplay && needsSkip && optOutLines.skipShows,
    !isReplay && needsOverlap && (strikesDuringCall ? optOutLines.faultDuringCall : optOutLines.overlap),
    run.cause.kind === "unknown" &&
      `if that is expected, then beside \`system\` write \`accept: [${names.join(", ")}]\``,
  ].filter((text) => text !== false);
}

function stateText({ state }: Candidate, { machine, binding }: Positions): string {
  const slots = [...binding.compared, ...binding.uncompared.flatMap(slotsOf)];
  const textOf = ({ variable, owner }: Slot): string =>
    valueFormatter(machine)(state.get(variable, owner), variable.type);
  return slots.map((slot) => `${slotName(slot, machine.model)} = ${textOf(slot)}`).join(", ");
}

/** A `delete` that forgets to lower a private count fails only at the later `set` that evicts too early. */
function earlierDamageNotes({ calls, cause }: FailedRun, { binding }: Positions): readonly Note[] {
  if (cause.kind !== "difference" || calls.length < 2) return [];
  const actions = [...membersOf(calls.at(-1)!.call).map(({ handled }) => handled.action), ...binding.automatic];
  const read = new Set(actions.flatMap((action) => [...variablesOf(action)]));
  const names = binding.uncompared.filter((variable) => read.has(variable)).map(qualifiedName);
  if (names.length === 0) return [];
  return [{ label: "note", text: `an earlier call may have left a wrong value in the uncompared ${names.join(", ")}` }];
}

/** One observation of a race is a failure, however rarely it repeats, so it is never called flaky. */
function repetitionNotes({ run, repeats, failures, isFinished }: ShrunkRun): readonly Note[] {
  const further = `${repeats} further run${repeats === 1 ? "" : "s"} of these calls`;
  const result =
    failures === 0 ? `the failure did not repeat in ${further}` : `the failure repeated in ${failures} of ${further}`;
  const race =
    failures === 0
      ? `${result}, so a saved test may miss it`
      : `${result}${isFinished ? ", but not when they were made one at a time" : ""}`;
  const flaky = `${result.replace("repeated in", "repeated in only")}; it may depend on timing, on random values, or on what an earlier run left behind`;
  const isUnrepeated = repeats > 0 && failures === 0;
  return [
    ...(hasOverlap(run) && repeats > 0 ? [{ label: "race", text: race }] : []),
    ...(!hasOverlap(run) && failures < repeats ? [{ label: "flaky", text: flaky }] : []),
    ...(run.followsPending && run.cause.kind !== "unknown" && (isUnrepeated || failures < repeats)
      ? [{ label: "note", text: pendingNote }]
      : []),
    ...(isFinished ? [] : [{ label: "note", text: "shrinking was cut short, so fewer calls may fail too" }]),
  ];
}

function endingOf({ calls, cause }: FailedRun, positions: Positions, system: System): Ending {
  const { machine, transitions } = positions;
  const last = calls.at(-1);
  if (cause.kind === "difference")
    return cause.ends
      ? orderEnding(cause, last!, positions, system)
      : differenceEnding(cause, last?.call, positions, system);
  const why = (text: string, span: Span): Note => ({ label: "why", text: `${text} (${lineOf(span, machine.model)})` });
  if (cause.kind === "property") {
    const { kind, name, span } = cause.property;
    const notes = [why("the system follows the model, but the model violates this property at this size", span)];
    return { rule: "safety", span, title: `${kind} ${name} violated`, notes, candidate: cause.candidate };
  }
  if (cause.kind === "unknown") {
    const open = cause.outlastsFault
      ? [cause.outlastsFault]
      : last!.made.flatMap(({ call, isUnknown }) => (isUnknown ? call : []));
    return {
      rule: "rejected-code",
      span: open[0]!.handled.action.span,
      title: `the outcome of ${namesOf(open, machine)} ${cause.outlastsFault ? "stays unknown, although every fault is over" : "is repeatedly unknown, without any fault"}`,
      notes: [
        {
          label: "hint",
          text: cause.outlastsFault
            ? "the call was repeated for the whole `timeout`; look for a lock that the fault has left behind, or raise `timeout`"
            : "this may be a deadlock, or an error that `unknown` should not accept",
        },
      ],
      candidate: cause.candidate,
    };
  }
  const previous = (last?.from ?? positions.initial[0]!).candidates[0]!;
  const isAlone = last && !last.call.partners;
  const [step] = isAlone ? transitions.take(previous.state, last.call).steps : [];
  const effects = isAlone ? [{ call: last.made[0]?.call ?? last.call, step, answer: undefined }] : [];
  const candidate = last ? { ...continuing(previous), steps: step ? [step] : [], effects } : previous;
  const name = last ? namesOf(membersOf(last.call), machine) : "start";
  if (cause.kind === "model") {
    const { kind, message, span } = cause.failure;
    const ghost = positions.binding.events?.name;
    const isOfEvents = ghost !== undefined && cause.failure.rule === "capacity" && message.includes(ghost);
    const text = isOfEvents
      ? `the model keeps ${ghost} between steps, so begin with \`${ghost} := []\` before you append to it`
      : "fix the model, or exclude the step with `bound`";
    const hint = { label: "hint", text };
    const rule = kind === "assertion" ? "assertion" : "model-error";
    return { rule, span, title: `the model fails at ${name}`, notes: [why(message, span), hint], candidate };
  }
  if (cause.kind === "exit")
    return {
      rule: "rejected-code",
      span: last!.call.handled.action.span,
      title: `at ${name}, ${cause.text}`,
      notes: [],
      candidate,
    };
  const { result } = cause;
  const blamed = last?.made.filter(({ end, error, isUnknown }) => ("error" in result ? error && !isUnknown : !end));
  const culprits = blamed?.[0] ? blamed.slice(0, "error" in result ? 1 : undefined).map(({ call }) => call) : undefined;
  const isProgram = isProgramSystem(system);
  const failure = isProgram && "error" in result && result.error instanceof ImplementationError && result.error;
  const subject = isProgram
    ? `the call ${name}`
    : `the handler${(culprits?.length ?? 1) > 1 ? "s" : ""} of ${culprits ? namesOf(culprits, machine) : name}`;
  const title = failure
    ? `at ${name}, ${failure.message}`
    : cause.kind === "handler"
      ? callErrorText(subject, result, system)
      : `after ${name}, ${callErrorText("`shows`", result, system)}`;
  const ending = {
    rule: "rejected-code",
    span: (culprits?.[0] ?? last?.call)?.handled.action.span,
    title,
    candidate,
    ...(failure && { details: failure.details }),
  } as const;
  if ("uncaught" in result) return { ...ending, notes: [{ label: "note", text: uncaughtNote }] };
  if (!last || cause.kind === "shows") return { ...ending, notes: [] };
  if (isSuccession(last.call)) return { ...ending, notes: [successionHint] };
  if (!isAlone) {
    const hints = overlapHints["error" in result ? "error" : "hang"].slice(0, calls.some(hasFault) ? 2 : 1);
    return { ...ending, notes: [{ label: "hint", text: hints.join("; ") }] };
  }
  if (step || !("error" in result)) return { ...ending, notes: [] };
  const { text, span } = refusalOf(last.call, previous.state, positions);
  const hint = `if this is how the system refuses a call, handle that in the ${isProgram ? "program" : "handler"}; if the call must not be made, list \`${last.call.handled.action.name}\` in \`assumeValid\``;
  return { ...ending, span, notes: [why(text, span), { label: "hint", text: hint }] };
}

function namesOf(calls: readonly Call[], machine: Machine): string {
  const names = calls.map((call) => callText(call, machine));
  return [names.slice(0, -1).join(", "), names.at(-1)].filter(Boolean).join(" and ");
}

function orderEnding(
  { observation, ends }: Difference,
  { call, from, made }: RunStep,
  positions: Positions,
  { settle }: System,
): Ending {
  const calls = made.map(({ call }) => call);
  const names = namesOf(calls, positions.machine);
  const previous = from.candidates[0]!;
  return {
    rule: "rejected-code",
    span: calls[0]!.handled.action.span,
    title: isSuccession(call)
      ? `at ${names} in direct succession, the system differs from the model`
      : calls.length > 1
        ? `no order of ${names} explains what the system did`
        : `at ${names}, the system differs from the model, whatever the unknown outcomes were`,
    notes: [
      ...orderReasons(ends!, made, observation, positions, settle).map((text) => ({ label: "order", text })),
      ...(isSuccession(call) ? [successionHint] : []),
    ],
    candidate: {
      ...continuing(previous),
      state: shownState(observation, undefined, previous.state, previous.state, positions),
    },
  };
}

/** The state that the system showed. What it does not show is as in `before`, except for the flags and timers of `after`. */
const shownState = (
  { view, answer }: Observation,
  call: Call | undefined,
  before: State,
  after: State,
  { binding }: Positions,
): State => ({
  get(variable, owner) {
    if (variable.role !== "field") return after.get(variable, owner);
    const at = binding.compared.findIndex((one) => one.variable === variable && one.owner === owner);
    return modelValue(variable === call?.handled.answer ? answer : view?.[at]) ?? before.get(variable, owner);
  },
  envelopes: () => [],
});

function refusalOf(call: Call, state: State, positions: Positions): { readonly text: string; readonly span: Span } {
  const { action } = call.handled;
  const [refusal] = positions.transitions.take(state, call).refusals;
  const isOutside = refusal && !refusal.formula && refusal.label.parameters.length < call.args.length;
  const reason = isOutside ? "an argument is outside its domain" : (refusal?.reason ?? "no branch completes");
  return { text: `${action.name} is disabled: ${reason.replace(/\s+/g, " ")}`, span: refusal?.span ?? action.span };
}

function differenceEnding(
  { observation, expected }: Difference,
  call: Call | undefined,
  positions: Positions,
  system: System,
): Ending {
  const [{ machine }, { settle }] = [positions, system];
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
      : mismatches[0]!.variable === positions.binding.events
        ? `at ${name}, the system emits other events than the model`
        : isEnabled
          ? `after ${name}, the system differs from the model`
          : `${name} is disabled, but the system changes`;
  const unreadable = mismatches.flatMap((one) =>
    one.observed instanceof Unreadable ? `${slotName(one, machine.model)}: ${one.observed.reason}` : [],
  );
  const isOfEvents = mismatches[0]!.variable === positions.binding.events;
  const remarks = [
    ...unreadable,
    ...(expected.length > 1 ? [`the model allows ${expected.length} outcomes, of which the nearest is shown`] : []),
    ...(settle && isEnabled && observation.view ? [`the system had ${settle} ms to settle`] : []),
    ...(isOfEvents && !settle && call && !isProgramSystem(system)
      ? ["if the system emits after its call has returned, set `settle`"]
      : []),
    ...(isOfEvents && !call ? ["what the system emits during `start` is compared too"] : []),
    ...(call || isOfEvents || unreadable.length > 0
      ? []
      : ["`start` must create a new system for each run, without the data of earlier runs"]),
  ];
  const state = shownState(observation, call, nearest.previous!.state, nearest.state, positions);
  return {
    ...{ rule: "rejected-code", span, title },
    candidate: { ...nearest, state },
    notes: [
      { label: "why", text: `${text} (${lineOf(span, machine.model)})` },
      ...remarks.map((text) => ({ label: "note", text })),
    ],
    differences: mismatches.map((one) => ({ what: slotName(one, machine.model), code: one.code, model: one.model })),
  };
}

const modelValue = (observed: Observed): Value | undefined => (observed instanceof Unreadable ? undefined : observed);

function mismatchesOf(
  { view, answer, events = [] }: Observation,
  outcome: Outcome,
  call: Call | undefined,
  { binding, machine, transitions }: Positions,
): readonly Mismatch[] {
  const mismatch = (slot: Slot, observed: Observed, expected: Value | undefined): Mismatch => {
    const [code, model] = [observed, expected].map((one) => observedText(one, slot.variable.type, machine)) as [
      string,
      string,
    ];
    return { ...slot, observed, code, model };
  };
  if (!view) return [mismatch({ variable: call!.handled.answer!, owner: undefined }, answer, outcome.answer)];
  const shown = binding.compared.flatMap((slot, at) =>
    agrees(view[at], outcome.view[at]) ? [] : mismatch(slot, view[at], outcome.view[at]),
  );
  if (transitions.areEvents(events, outcome.events)) return shown;
  const [code, model] = [events, outcome.events].map((some) => eventsText(some, binding, machine)) as [string, string];
  const observed = events.find((one) => one instanceof Unreadable);
  return [...shown, { variable: binding.events!, owner: undefined, observed, code, model }];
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
  if (variable === positions.binding.events)
    return {
      text: `no step of the model assigns ${variable.name} here`,
      span: call?.handled.action.span ?? variable.span,
    };
  if (!call) return { text: `the model gives ${variable.name} another initial value`, span: variable.span };
  const { name, span } = call.handled.action;
  return { text: `${name} does not change ${variable.name} in this way`, span };
}
