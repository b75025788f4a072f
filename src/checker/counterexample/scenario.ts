/**
 * Runs a scenario (`run NAME { … }`). It tracks a set of candidate states, starting with the initial states. Each line
 * replaces them with the targets of the matching steps, and each `expect` must hold in every candidate. A failure
 * reports the line, what blocks the step, and which steps were enabled instead.
 */

import { type Diagnostic, positionAt, spanText } from "../../base/source/index.ts";
import {
  allowingDuplicatesAndReplies,
  type Run,
  type RunStep,
  type RunTarget,
  readsOld,
} from "../../language/ir/index.ts";
import {
  createMachine,
  exceedsCapacity,
  ImmutableSet,
  isEvaluatorLimit,
  type Machine,
  type State,
  type Value,
} from "../interpreter/index.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";
import { explain } from "./explain.ts";
import { namedFullNetworks } from "./full-networks.ts";
import { distanceFrom, matches, matchesEnvelope, matchesSoFar, namesPartition } from "./match.ts";
import { type Arrival, ScenarioPaths } from "./scenario-paths.ts";
import {
  type FailedStep,
  type ScenarioChecks,
  type ScenarioViolation,
  type Unevaluated,
  unevaluatedOf,
  violationsOf,
} from "./scenario-violations.ts";
import { oneLine } from "./text/expressions.ts";
import { actionText, actor, messageText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export interface RunResult {
  readonly run: Pick<Run, "name" | "span">;
  /** Set if it has other settings than the result that reports it: `incident in bug with { N = 3 }`. */
  readonly heading?: string;
  /** Why the scenario fails. Absent if it passes. */
  readonly failure?: Diagnostic;
  /** Set if it fails only at a limit of the evaluator, or on the number of candidate states. */
  readonly isAtLimit?: boolean;
  /** Set if a step fails because a network or a collection is full. */
  readonly isAtCapacity?: boolean;
  /** Set if it is undecided, because a bound cuts a step that it names, or because of one of its `unevaluated` checks. */
  readonly isCut?: boolean;
  /** Set if all its lines can be followed, but a bound cuts other steps that one of them matches. */
  readonly partialCut?: Diagnostic;
  /** Set if it fails because of this one of its `violations`. */
  readonly unexpected?: ScenarioViolation["kind"];
  /** One trace that follows the scenario to its end, or to a state in which it fails. It has the first violation. */
  readonly trace?: Trace;
  /** What the steps violate, by the number of the step. Present only if that was asked for. */
  readonly violations?: readonly ScenarioViolation[];
  /** Present with `violations` if all its lines can be followed. */
  readonly unevaluated?: readonly Unevaluated[];
}

type Problem = Omit<Diagnostic, "rule"> & Pick<RunResult, "isAtLimit" | "isAtCapacity" | "isCut">;

/** A scenario with more candidate states than this is rejected as too vague. */
const maxCandidates = 20_000;

/** Runs a scenario. It may have more duplicates than a search of the model makes. */
export function runScenario(machine: Machine, run: Run, checks?: ScenarioChecks): RunResult {
  const duplicates = run.steps.filter(
    (step) =>
      step.kind !== "expect" &&
      step.kind !== "disabled" &&
      step.target.actions.some(({ kind }) => kind === "duplication"),
  );
  const model = allowingDuplicatesAndReplies(machine.model, duplicates.length);
  if (model === machine.model) return follow(machine, run, checks);
  // An overflow that a search can find must not vanish in the further room.
  const asSearched = follow(machine, run, checks);
  return asSearched.isAtCapacity ? asSearched : follow(createMachine(model), run, checks);
}

function follow(machine: Machine, run: Run, checks: ScenarioChecks | undefined): RunResult {
  const paths = new ScenarioPaths(machine);
  const fail = (
    { isAtLimit, isAtCapacity, isCut, ...diagnostic }: Problem,
    state?: State,
    failed?: FailedStep,
  ): RunResult => ({
    run,
    trace: state && paths.traceTo(state),
    failure: { rule: "scenario", ...diagnostic },
    violations: checks && state && violationsOf(paths, checks, failed),
    ...(isAtLimit && { isAtLimit }),
    ...(isAtCapacity && { isAtCapacity }),
    ...(isCut && { isCut }),
  });
  const initial = machine.initialStates();
  const error = initial.failures[0];
  if (error)
    return fail({
      span: error.span,
      message: `run ${run.name}: model error in the initial state: ${error.message}`,
      isAtLimit: isEvaluatorLimit(error),
    });
  let candidates = paths.start(initial.states);
  /** The first line that a bound lets match only some of its steps. The others might have failed a later line. */
  let partlyCut: RunTarget | undefined;
  for (const step of run.steps) {
    if (step.kind === "expect" && step.isFilter) {
      const states = paths.reached;
      const results = states.map((state) => machine.evaluate(step.condition, state, paths.before(state)));
      const kept = states.filter((_, at) => "value" in results[at]! && results[at].value);
      const wrong =
        states[results.findIndex((result) => "failure" in result)] ?? (kept.length === 0 ? states[0] : undefined);
      if (wrong) return fail(checkExpect(machine, run, step, wrong, paths.before(wrong), 1)!, wrong);
      candidates = paths.keep(kept);
      continue;
    }
    if (step.kind === "expect") {
      for (const state of readsOld(step.condition) ? paths.reached : candidates) {
        const failure = checkExpect(machine, run, step, state, paths.before(state), candidates.length);
        if (failure) return fail(failure, state);
      }
      continue;
    }
    const next: Arrival[] = [];
    let cutIn: State | undefined;
    for (const state of candidates) {
      const invalid = argumentError(machine, run, step.target, state);
      if (invalid) return fail(invalid, state);
      const expansion = machine.expand(state, step.target.actions, instancesOf(machine, step.target, state));
      const found = expansion.steps.filter((item) => matches(machine, step.target, item.label, state));
      // A step is not known to be disabled if it fails before the choices that the line names.
      const isNamed = step.kind === "disabled" ? matchesSoFar : matches;
      const failed = expansion.failures.find((item) => isNamed(machine, step.target, item.label, state));
      if (failed)
        return fail(
          {
            span: step.span,
            message: `run ${run.name}: this step fails: ${failed.failure.message}`,
            isAtLimit: isEvaluatorLimit(failed.failure),
            isAtCapacity: exceedsCapacity(failed.failure),
          },
          state,
          { ...failed, from: state },
        );
      if (step.kind === "disabled" && found.length > 0) {
        return fail(
          {
            span: step.span,
            message: `run ${run.name}: ${text(step.target)} is enabled here, but was expected to be disabled`,
          },
          state,
        );
      }
      if (expansion.cuts.some((label) => matchesSoFar(machine, step.target, label, state))) cutIn ??= state;
      for (const item of found) next.push({ from: state, step: item });
    }
    if (next.length === 0 && cutIn) return fail(cutProblem(run, step.target), cutIn);
    if (cutIn) partlyCut ??= step.target;
    if (step.kind === "disabled") continue;
    if (next.length === 0 && partlyCut) return fail(cutProblem(run, partlyCut, true), candidates[0]);
    if (next.length === 0 && checks?.needsNoReason)
      return fail({ message: cannotHappen(run, step.target) }, candidates[0]);
    if (next.length === 0) return fail(disabledStepError(paths, run, step.target, candidates), candidates[0]);
    candidates = paths.extend(next);
    if (candidates.length > maxCandidates) {
      return fail({
        span: step.span,
        message: `run ${run.name}: more than ${maxCandidates} states are possible after this step`,
        hint: "specify the members, parameters and picks of the steps",
        isAtLimit: true,
      });
    }
  }
  const violations = checks && violationsOf(paths, checks);
  const shown = violations?.[0]?.finding?.trace;
  const trace = shown ? paths.completed(shown) : candidates[0] && paths.traceTo(candidates[0]);
  const unevaluated = checks && !checks.needsNoReason ? unevaluatedOf(paths, checks) : undefined;
  if (!partlyCut) return { run, trace, violations, unevaluated };
  const { isCut: _, ...problem } = cutProblem(run, partlyCut, true);
  return { run, trace, violations, unevaluated, partialCut: { rule: "scenario", ...problem } };
}

const cutProblem = (run: Run, target: RunTarget, isPartial = false): Problem => ({
  span: target.span,
  message: isPartial
    ? `run ${run.name}: a bound cuts some of the steps that ${text(target)} matches, so those were not followed`
    : `run ${run.name}: a bound cuts ${text(target)} here, so the system may still take this step`,
  hint: `a bound limits only the search: raise it, as in \`run ${run.name} with { … }\`, or ${isPartial ? "name the step's arguments and picks" : "write a guard if the system must not take the step"}`,
  isCut: true,
});

/** Reports the first value of a line that causes a model error. Such a line would match no step. */
function argumentError(
  machine: Machine,
  run: Run,
  { self, arguments: given, picks, envelope }: RunTarget,
  state: State,
): Problem | undefined {
  const named = [...picks, ...(envelope?.fields ?? [])].map(({ value }) => value);
  const failing = [self, ...given, ...named, envelope?.from, envelope?.to].find(
    (part) => part && machine.value(part, state) === undefined,
  );
  const result = failing && machine.evaluate(failing, state);
  if (!failing || !result || !("failure" in result)) return undefined;
  return {
    span: failing.span,
    message: `run ${run.name}: this value cannot be evaluated: ${result.failure.message}`,
    isAtLimit: isEvaluatorLimit(result.failure),
  };
}

/** Leaves out instances that cannot match the line. Their guards may be expensive, and forged messages are many. */
function instancesOf(machine: Machine, target: RunTarget, state: State): Parameters<Machine["expand"]>[2] {
  const parameters = integerArguments(machine, target, state);
  if (!target.envelope) return { parameters, self: target.self && machine.value(target.self, state) };
  const distance = distanceFrom(machine, target.envelope, state);
  return { parameters, envelope: (one) => distance(one) === 0 };
}

/** The integers that a line gives for the parameters of its action. Their ranges then need not be enumerated. */
function integerArguments(machine: Machine, { actions, arguments: given }: RunTarget, state: State) {
  const names = actions.length === 1 ? actions[0]!.parameters.map(({ local }) => local.name) : [];
  return new Map(
    given.flatMap((argument, at) => {
      const [name, value] = [names[at], machine.value(argument, state)];
      return name && name !== "_" && typeof value === "number" ? [[name, value] as const] : [];
    }),
  );
}

const text = (target: RunTarget) => `\`${oneLine(spanText(target.span))}\``;

function checkExpect(
  machine: Machine,
  run: Run,
  step: RunStep & { kind: "expect" },
  state: State,
  old: State | undefined,
  candidates: number,
): Problem | undefined {
  const { condition } = step;
  const result = machine.evaluate(condition, state, old);
  if ("failure" in result)
    return {
      span: step.span,
      message: `run ${run.name}: this expectation cannot be evaluated: ${result.failure.message}`,
      isAtLimit: isEvaluatorLimit(result.failure),
    };
  if (result.value) return undefined;
  const reason = explain(machine, condition, state, old);
  const values = reason?.values.length ? reason.values.join(", ") : undefined;
  return {
    span: step.span,
    message: `run ${run.name}: this expectation does not hold${candidates > 1 ? ` in one of ${candidates} possible states` : ""}`,
    expected: oneLine(spanText(condition.span)),
    found: reason ? [reason.facts.join(" ∧ "), ...(values ? [values] : [])].join(", where ") : undefined,
  };
}

const cannotHappen = (run: Run, target: RunTarget): string => `run ${run.name}: ${text(target)} cannot happen here`;

/** Builds the diagnostic for a step that is not enabled: why not, and which steps are. */
function disabledStepError(paths: ScenarioPaths, run: Run, target: RunTarget, candidates: readonly State[]): Problem {
  const { machine } = paths;
  const show = valueFormatter(machine);
  const enabled = new Set<string>();
  for (const state of candidates) {
    for (const { label } of machine.expand(state).steps) {
      const sender = label.envelope ? ` from ${label.envelope.from}` : "";
      enabled.add(
        label.self === undefined ? actionText(label, show) : `${actor(label)}.${actionText(label, show)}${sender}`,
      );
    }
  }
  const listed = [...enabled].slice(0, 8).join(", ");
  const [state] = candidates;
  const reason = state && blockingReason(machine, target, paths.traceTo(state));
  return {
    span: target.span,
    message: `${cannotHappen(run, target)}${reason === undefined ? "" : `: ${reason}`}`,
    found:
      enabled.size === 0
        ? "nothing is enabled"
        : `enabled: ${listed}${enabled.size > 8 ? ` and ${enabled.size - 8} more` : ""}`,
  };
}

/** Explains why the wanted step is not enabled: its message is not in flight, or a guard blocks it. */
function blockingReason(machine: Machine, target: RunTarget, trace: Trace): string | undefined {
  const state = lastState(trace);
  const { envelope: wanted } = target;
  const to = wanted?.to && machine.value(wanted.to, state);
  const missing = wanted && missingMessageReason(machine, wanted, to, state);
  if (missing !== undefined) return droppedMessageReason(machine, wanted!, trace) ?? missing;
  const self = target.self ? machine.value(target.self, state) : to;
  const partition = target.actions.find(({ kind }) => kind === "partition");
  const sides = partition ? target.arguments.map((side) => machine.value(side, state)) : [];
  if (sides.length > (partition?.parameters.length ?? 0) && leavesSomeOut(machine, sides))
    return "a partition has two sides, and every process is on one of them, unless the fault has `partial: True`";
  const blocked = machine
    .blocked(state, 2000)
    .find(
      ({ action, self: actor, envelope, parameters }) =>
        target.actions.includes(action) &&
        (parameters.length === 0 || namesPartition(sides, { action, parameters })) &&
        (self === undefined || actor === undefined || actor === self) &&
        (!wanted || !envelope || matchesEnvelope(machine, wanted, envelope, state)),
    );
  if (!blocked) return undefined;
  const { source, start } = blocked.span;
  // The guard of a variant may be in the file of its base model.
  const where = source.path === machine.model.path ? "line " : `${source.path}:`;
  return `${blocked.reason} (${where}${positionAt(source, start).line})`;
}

/** Whether a process that partitions affect is on none of the `sides`. */
function leavesSomeOut({ model }: Machine, sides: readonly (Value | undefined)[]): boolean {
  const { of } = model.faults.find(({ kind }) => kind === "partition")!;
  const affected = model.processes.flatMap(({ name, members }) => (of.includes(name) ? members : []));
  return affected.some((member) => !sides.some((side) => ImmutableSet.isSet(side) && side.has(member)));
}

/** Names the last step whose message of the wanted kind a full network has dropped. */
function droppedMessageReason(
  machine: Machine,
  wanted: NonNullable<RunTarget["envelope"]>,
  trace: Trace,
): string | undefined {
  const at = trace.steps.findLastIndex(({ sent }) =>
    sent.some(({ envelope, dropped }) => dropped && matchesEnvelope(machine, wanted, envelope, lastState(trace))),
  );
  if (at < 0) return undefined;
  const [network] = namedFullNetworks(machine.model, new Set([wanted.message.network]));
  return `step ${at + 1} sent this message, but the network was full and dropped it (${network!.bound})`;
}

/** Reports that the wanted message is not in flight, and names the closest one. Undefined if it is in flight. */
function missingMessageReason(
  machine: Machine,
  wanted: NonNullable<RunTarget["envelope"]>,
  to: Value | undefined,
  state: State,
): string | undefined {
  const { message } = wanted;
  const inFlight = state
    .envelopes(message.network)
    .map(({ envelope }) => envelope)
    .filter((envelope) => envelope.message === message && (to === undefined || envelope.to === to));
  const distances = inFlight.map(distanceFrom(machine, wanted, state));
  const minDistance = Math.min(...distances);
  if (minDistance === 0) return undefined;
  const nearest = inFlight[distances.indexOf(minDistance)];
  if (!nearest) return `no ${message.name}${to === undefined ? "" : ` to ${machine.show(to)}`} is in flight`;
  return `no such message is in flight; the closest is ${messageText(nearest, valueFormatter(machine))} from ${nearest.from} to ${nearest.to}`;
}
