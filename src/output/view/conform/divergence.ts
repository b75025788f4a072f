/**
 * Converts a divergence between code and model to a run for the web UI. The messages are those of the code. The states
 * are the model's while the two agree, and the last step shows the values of the code.
 */

import { ModelTraffic, sameEnvelope } from "../../../checker/counterexample/index.ts";
import type { Envelope, ImmutableSet, Machine, State, Step } from "../../../checker/interpreter/index.ts";
import {
  comparedFields,
  type Divergence,
  type DivergenceExplanation,
  formatFaultFreeRun,
  type ProductEvent,
} from "../../../conformance/compare/index.ts";
import { memoryValues } from "../../../conformance/simulation/index.ts";
import type { CodeWarning } from "../../../instrumentation/interception/index.ts";
import {
  type ComparisonResult,
  designOmissions,
  divergenceExtent,
  type SearchesResult,
  searchAlone,
  shownTraceOf,
  summarizeComparison,
  systemOrigin,
} from "../../report/conformance/index.ts";
import { type Checked, outcomeCell, type VerdictSummary, verdictTone } from "../../report/index.ts";
import { emptyResult, emptyRun, emptyStep, startStep, withLanes } from "../run/blank.ts";
import { labelledLines } from "../run/counterexamples.ts";
import type { MessageData, ResultData, RunData, StepData } from "../run/data.ts";
import { stateData } from "../run/state.ts";
import { linesOfSteps } from "../run/step-lines.ts";
import { summaryData } from "../run/summary.ts";
import { byzantineLanes, laneMark, lanesOf } from "../run/trace-run.ts";
import { remarksOf, stepOf } from "./explanation.ts";
import { systemRun } from "./system.ts";
import { affordableAlternatives, stepsWithAlternatives } from "./work-budget.ts";

export function comparisonData(result: ComparisonResult): ResultData {
  const { code, model, checks, again, statistics, search, system } = result;
  const explanation = shownTraceOf(result);
  const runs = system?.failure
    ? [systemRun(system.failure, again, systemOrigin(system))]
    : explanation?.course
      ? [divergenceRun(explanation, again)]
      : [];
  const name = search?.isOneOfSeveral ? `${code}, search ${search.name}` : code;
  // Each search has a page of its own, so it repeats the omissions that text has only in the total.
  const shared = search?.isOneOfSeveral && !result.explanation ? designOmissions(result, checks[0]!) : [];
  return {
    ...codeVerdict(
      summarizeComparison(searchAlone(result), { verbose: true }),
      [...checks, ...shared],
      statistics.warnings,
    ),
    name,
    path: model.path,
    runs,
  };
}

/** The total of several named searches, each of which has a result of its own. */
export function searchesData(total: SearchesResult): ResultData {
  const { code, model } = total.decisive;
  const verdict = codeVerdict(summarizeComparison(total, { verbose: true }), total.ownChecks);
  return { ...verdict, name: `${code}, all searches`, path: model.path, runs: [] };
}

export const codeVerdict = (
  summary: VerdictSummary,
  checks: readonly Checked[],
  warnings: readonly CodeWarning[] = [],
) => ({
  ...emptyResult,
  ...summaryData(summary),
  warnings: warnings.map(({ message, hint }) => ({ message, hint })),
  asked: checks.map((check) => ({
    name: check.name,
    tone: verdictTone([check]),
    answer: outcomeCell(check),
  })),
});

/** The data behind one row of the counterexample. `after` is absent for the step at which code and model diverge. */
interface Move {
  readonly event: ProductEvent;
  readonly steps: readonly Step[];
  readonly before: State;
  readonly after?: State;
}

/** Builds the run. `origin` says where the trace came from, and defaults to `shortest`. */
export function divergenceRun(explanation: DivergenceExplanation, again?: string, origin?: string): RunData {
  const { title, rows } = explanation;
  const { divergence, machine, lastSteps } = explanation.course!();
  const { model } = machine;
  const last = divergence.pair.states[0]!;
  const moves: Move[] = divergence.event ? [{ event: divergence.event, steps: lastSteps, before: last }] : [];
  for (let at = divergence.pair; at.from; at = at.from.pair)
    moves.unshift({ ...at.from, before: at.from.pair.states[0]!, after: at.states[0] });
  const traffic = new ModelTraffic(machine);
  function alternativesAfter(step: number) {
    if (moves.length - step >= stepsWithAlternatives) return undefined;
    const next = moves[step];
    return affordableAlternatives(next?.before ?? last, machine, next?.after && next.steps[0]?.label);
  }
  const steps = rows.map((row, at): StepData => {
    const move = moves[at]!;
    followMessages(move, at + 1, traffic, machine);
    return {
      ...stepOf(row, !move.after),
      ...markOf(move, machine),
      ...colocatedField(move.event),
      fails: !move.after || undefined,
      places: linesOfSteps({ model, initial: move.before, steps: move.steps }, model).flat(),
      state: stateData(move.after ?? stateOfCode(move, machine), machine),
      alternatives: alternativesAfter(at + 1),
    };
  });
  const run: RunData = {
    ...emptyRun,
    title,
    extent: divergenceExtent(explanation, origin),
    place: steps.find(({ fails }) => fails)?.places[0],
    lanes: lanesOf(model),
    ...byzantineLanes(model, last),
    steps: [
      { ...startStep, state: stateData(moves[0]?.before ?? last, machine), alternatives: alternativesAfter(0) },
      ...steps,
    ],
    messages: traffic.messages(),
    remarks: remarksOf(explanation, again),
  };
  return withLanes(divergence.livelock ? withLivelock(run, divergence.livelock) : run);
}

function colocatedField(event: ProductEvent): Pick<StepData, "colocated"> {
  const parts = event.kind === "code" || event.kind === "crash" ? event.node.parts : [];
  return parts.length > 1 ? { colocated: parts.map(({ name }) => name) } : {};
}

function markOf({ event, steps }: Move, { model }: Machine): Pick<StepData, "kind" | "sides"> {
  const marks = steps.map(({ label }) => laneMark(label, model));
  const mark = event.kind === "round" ? undefined : marks.findLast(({ kind }) => kind !== "step");
  // Show the crash separately, even if the model crashes and restarts in one step.
  if (event.kind === "crash" || (event.kind === "code" && event.effects?.interrupted)) return { kind: "crash" };
  return event.kind === "code" && event.opening === "restart" ? { kind: "restart" } : (mark ?? { kind: "step" });
}

/** Returns the effects of an event for each node that took part. */
function effectsOf(event: ProductEvent) {
  if (event.kind === "round") return event.shares;
  return event.kind === "code" && event.effects ? [{ node: event.node, effects: event.effects }] : [];
}

function followMessages(
  { event, steps, before }: Move,
  number: number,
  traffic: ModelTraffic,
  { model }: Machine,
): void {
  if (event.kind === "model") {
    for (const [at, step] of steps.entries()) traffic.follow(step, steps[at - 1]?.target ?? before, number);
    return;
  }
  const byzantineNodes = model.byzantine && (before.get(model.byzantine.variable) as ImmutableSet<string>);
  const isForged = ({ from }: Envelope) => byzantineNodes?.has(from) === true;
  if (event.kind === "round") {
    traffic.endRound(before, number);
    for (const envelope of event.received.filter(isForged)) traffic.receive(envelope, number, true);
  } else if (event.kind === "code" && event.received) traffic.receive(event.received, number, isForged(event.received));
  const dropped = steps.flatMap(({ sent }) => sent.filter((one) => one.dropped));
  for (const envelope of effectsOf(event).flatMap(({ effects }) => effects.sent))
    traffic.post(
      envelope,
      number,
      dropped.some((one) => sameEnvelope(one.envelope, envelope)),
    );
}

function stateOfCode({ event, before }: Move, { model }: Machine): State {
  const shown = effectsOf(event).flatMap(({ node, effects }) =>
    comparedFields(model, node).map((field, at) => ({ ...field, value: effects.after.shown[at] })),
  );
  return {
    get: (variable, owner) =>
      shown.find((one) => one.variable === variable && one.owner === owner)?.value ?? before.get(variable, owner),
    envelopes: () => [],
  };
}

const maxFaultFreeSteps = 60;

/**
 * Appends the fault-free steps in which the code fails to reach its goal. They use the code's own variable names,
 * because the model does not follow them.
 */
function withLivelock(run: RunData, livelock: NonNullable<Divergence["livelock"]>): RunData {
  // A separate row marks the end of faults, and stands in for the omitted steps.
  const faultFreeStart = run.steps.length;
  const { start, rows, end } = formatFaultFreeRun(livelock, faultFreeStart - 1, maxFaultFreeSteps);
  const { state } = run.steps.at(-1)!;
  const steps = [
    ...run.steps,
    { ...emptyStep, label: "", process: "–", action: "then", changes: start.split("; "), state },
  ];
  const messages = run.messages.map(
    (one): MessageData =>
      livelock.silence > 0 && one.fate === "in flight" ? { ...one, end: faultFreeStart, fate: "lost" } : one,
  );
  const memories = new Map<string, unknown>();
  for (const [at, { before, input, call, losesMessages }] of livelock.steps.entries()) {
    const node = before.node.name;
    memories.set(node, call.after.memory);
    const row = rows.find(({ number }) => number === faultFreeStart + at);
    if (row) {
      const groups = [...memories].map(([owner, memory]) => ({ owner, values: memoryValues(memory) }));
      const kind = input.type === "restart" && input.from === node ? "restart" : "step";
      steps.push({
        ...stepOf(row),
        colocated: before.node.parts.map(({ name }) => name),
        kind,
        label: String(row.number),
        state: { groups, inFlight: [] },
      });
    }
    const step = steps.length - 1;
    const taken = messages.findIndex(
      ({ from, to, name, fate }) =>
        fate === "in flight" && from === input.from && to === (input.to ?? node) && name === input.type,
    );
    if (taken >= 0) messages[taken] = { ...messages[taken]!, end: step, fate: "received" };
    for (const {
      input: { type, from },
      receiver: to,
    } of call.sent) {
      const message = { from, to, name: type, text: type, origin: "sent", begin: step } as const;
      messages.push(losesMessages ? { ...message, end: step, fate: "lost" } : { ...message, fate: "in flight" });
    }
  }
  return {
    ...run,
    steps,
    messages: messages.filter(({ begin, end }) => begin !== faultFreeStart || end !== faultFreeStart),
    remarks: [...labelledLines({ end }), ...run.remarks],
  };
}
