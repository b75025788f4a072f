/**
 * Converts the result of a log check to web UI data: the last model steps that explain the log, each with its line
 * number, followed by the events that the model cannot explain.
 */

import { markLate, messageText, stateAt, valueFormatter } from "../../../checker/counterexample/index.ts";
import type { Machine } from "../../../checker/interpreter/index.ts";
import type { Property } from "../../../language/ir/index.ts";
import { showJson } from "../../../traces/input/index.ts";
import type { BlockedEvent, Conformance, Prefix, SearchNode } from "../../../traces/logs/index.ts";
import { variablesOf } from "../../../traces/matching/index.ts";
import type { Warning } from "../../report/index.ts";
import { type Checked, count, outcomeCell, plural, verdictTone } from "../../report/index.ts";
import {
  type ConformanceReport,
  itemName,
  logChecks,
  logFailureContent,
  loggedNameLines,
  reasonLines,
  summarizeLog,
  warningsOfLog,
} from "../../report/traces/index.ts";
import { emptyResult, emptyStep } from "../run/blank.ts";
import { labelledLines } from "../run/counterexamples.ts";
import type { CheckData, DiagnosticData, RemarkData, ResultData, RunData, StateData, StepData } from "../run/data.ts";
import { withFormula } from "../run/formula.ts";
import { diagnosticData, lineRange } from "../run/line-ranges.ts";
import { summaryData } from "../run/summary.ts";
import { liveTrace } from "../run/trace-run.ts";
import { affordableAlternatives, stepsWithAlternatives, withinBudget } from "./work-budget.ts";

export const maxMovesShown = 100;
/** The maximum number of in-flight messages shown. A set network holds every message ever sent. */
const maxInFlight = 40;

export function logData(report: ConformanceReport): ResultData {
  const { conformance } = report;
  const { tone, verdict, figures, notes } = summaryData(summarizeLog(report, { verbose: true }));
  const { broken, unfinished, explained, remedies } = logFailureContent(conformance);
  const { recent, rejection, damage, attempt, origins } = conformance;
  const checks = logChecks(report);
  /** The tone of the first check alone, which is whether the log conforms. */
  const own = verdictTone(checks.slice(0, 1));
  const runs: RunData[] = [];
  const [firstViolation] = broken;
  const [prefix] = rejection?.prefixes ?? [];
  if (prefix) {
    const line = conformance.result.verdict === "rejected" && prefix.blocked[0]?.item.line;
    const run = rejectedRun(
      prefix,
      conformance,
      line ? `no step of the model explains ${origins.lineName(line)}` : verdict,
    );
    runs.push({
      ...run,
      tone: own,
      remarks: [...run.remarks, ...labelledLines({ why: unfinished, explained, hint: remedies })],
    });
  }
  if (recent.length > 0 && firstViolation) {
    const run = runAlong(
      recent,
      conformance,
      `${firstViolation.what} ${firstViolation.how}`,
      conformance.path.broken?.property,
    );
    runs.push({ ...run, tone: "bad", place: lineRange(firstViolation.span) });
  } else if (recent.length > 0 && !prefix)
    runs.push({ ...runAlong(recent, conformance, verdict), kind: "witness", tone });
  return {
    ...emptyResult,
    name: origins.name,
    path: attempt.machine.model.path,
    tone,
    verdict,
    figures,
    notes: [...broken.map(({ what, how }) => ({ text: `${what} ${how}`, tone: "bad" as const })), ...notes],
    asked: checks.map(checkData),
    warnings: [
      ...warningsOfLog(report).map(warningData),
      ...damage.map(({ span, ...rest }) =>
        diagnosticData({
          ...rest,
          message: `${span ? `${origins.isMerged ? `${span.source.path}:` : "line "}${lineRange(span).first}: ` : ""}${rest.message}`,
        }),
      ),
    ],
    runs,
  };
}

export const warningData = ({ message, accept }: Warning): DiagnosticData => ({ severity: "warning", message, accept });

export function checkData(check: Checked): CheckData {
  const { name, place } = check;
  const answer = outcomeCell(check);
  return { name, tone: verdictTone([check]), answer, ...(place && "source" in place && { place: lineRange(place) }) };
}

function rejectedRun(prefix: Prefix, conformance: Conformance, title: string): RunData {
  const { machine } = conformance.attempt;
  const modelPath = [...pathTo(prefix.from, conformance.recent), ...prefix.onward];
  const run = runAlong(modelPath, conformance, title);
  const [steps, messages] = [[...run.steps], [...run.messages]];
  const { state, alternatives } = steps.at(-1)!;
  const skipped = prefix.explained - modelPath.at(-1)!.explained;
  if (skipped > 0)
    steps.push({ ...emptyStep, label: "…", process: "–", action: `${plural(skipped, "event")} not shown`, state });
  for (const blocked of prefix.blocked) {
    const { item, mismatches, refusals, nearest } = blocked;
    const end = steps.push({ ...refusedStep(blocked, conformance), state, ...(skipped === 0 && { alternatives }) }) - 1;
    const envelope = (mismatches[0]?.steps[0] ?? refusals[0])?.label.envelope;
    if (!envelope || nearest || item.kind !== "event" || !item.event.msg?.received) continue;
    const text = messageText(envelope, valueFormatter(machine));
    const at = messages.findIndex(
      (one) => one.fate === "in flight" && one.from === envelope.from && one.to === envelope.to && one.text === text,
    );
    if (at >= 0) messages[at] = { ...messages[at]!, end, fate: "received" };
  }
  const remarks = prefix.blocked.flatMap((blocked) => reasonsAgainst(blocked, conformance));
  return { ...run, place: remarks[0]?.place, steps, messages: markLate(messages), remarks };
}

function reasonsAgainst(
  blocked: BlockedEvent,
  { attempt: { machine, values }, origins }: Conformance,
): readonly RemarkData[] {
  const { item, node, source, mismatches } = blocked;
  const reasons = reasonLines({ ...blocked, mismatches: [] }, machine, Number.POSITIVE_INFINITY);
  const differ = mismatches[0]?.differences.map(
    ({ name, when, logged, model }) =>
      `${name}${when === "before" ? ", before" : ""}: ${logged} in the log, ${model} in the model`,
  );
  const names = loggedNameLines([...reasons, ...(differ ?? [])], values.loggedNames());
  const lines = [
    `${origins.lineName(item.line)}: ${itemName(item, node)}`,
    ...[...reasons, ...names].map((line) => line.trim()),
  ];
  return [{ label: "fails", lines, place: source && lineRange(source) }, ...labelledLines({ differ })];
}

/**
 * Reconstructs the end of the path to `last`. A search node links back only as far as the part of the path that is
 * already certain.
 */
function pathTo(last: SearchNode, certain: readonly SearchNode[]): readonly SearchNode[] {
  const modelPath = [last];
  for (let at = last.before; at && modelPath.length <= maxMovesShown; at = at.before) modelPath.unshift(at);
  return [...certain.slice(0, Math.max(0, certain.indexOf(modelPath[0]!))), ...modelPath].slice(-maxMovesShown - 1);
}

function runAlong(
  [first, ...rest]: readonly SearchNode[],
  { attempt: { machine }, origins }: Conformance,
  title: string,
  broken?: Property,
): RunData {
  const { state: initial, depth, explained } = first!;
  const taken = rest.flatMap(({ via }) =>
    (via?.steps ?? []).map((step) => ({ step, line: via?.item && origins.placeOf(via.item.line).line })),
  );
  const trace = { model: machine.model, initial, steps: taken.map(({ step }) => step) };
  const plain = liveTrace(trace, machine, title).data;
  const data =
    (broken &&
      canEvaluate(broken, machine) &&
      withinBudget(machine, () => withFormula(plain, trace, broken, machine))) ||
    plain;
  return {
    ...data,
    kind: "finding",
    extent: `steps labelled by log line${explained > 0 ? `, first ${plural(explained, "event")} omitted` : ""}`,
    steps: data.steps.map((step, at) => ({
      ...step,
      ...(at > 0 ? { label: String(taken[at - 1]!.line ?? "–") } : depth > 0 && { changes: [] }),
      state: abridged(step.state),
      ...(taken.length - at < stepsWithAlternatives && {
        alternatives: affordableAlternatives(stateAt(trace, at), machine, trace.steps[at]?.label),
      }),
    })),
  };
}

/**
 * Whether a property can be evaluated in the states along a log. They omit variables that no step depends on, such as
 * ghosts.
 */
const canEvaluate = ({ formula, abstraction }: Property, { model }: Machine): boolean =>
  !abstraction && [...variablesOf(formula)].every((variable) => model.variables.includes(variable));

function abridged({ groups, inFlight }: StateData): StateData {
  const more = inFlight.length - maxInFlight;
  return { groups, inFlight: more > 0 ? [...inFlight.slice(0, maxInFlight), `… and ${count(more)} more`] : inFlight };
}

/** Builds the step for an event that the model rejects, using only what the log records. */
function refusedStep({ node, item, source }: BlockedEvent, { attempt, origins }: Conformance): StepData {
  const step = {
    ...emptyStep,
    label: String(origins.placeOf(item.line).line),
    process: attempt.moves.context.matcher.member(node),
    fails: true,
    places: source ? [lineRange(source)] : [],
  };
  if (item.kind !== "event") return { ...step, action: item.kind === "gap" ? "gap" : item.fault.fault };
  const { action, input, set = {}, msg: { received, sent = [] } = {} } = item.event;
  const text = ({ message, fields }: (typeof sent)[number]) =>
    `${message}${showJson(fields ?? {}).replace(/^\{\}$/, "")}`;
  return {
    ...step,
    action: [action ?? input ?? (received ? `on ${received.message}` : "a step")].flat().join(", "),
    changes: Object.entries(set).map(([name, value]) => `${name} := ${showJson(value)}`),
    messages: [
      ...(received ? [`received ${text(received)} from ${received.from}`] : []),
      ...sent.map((one) => `${one.from} ─${text(one)}→ ${one.to}`),
    ],
  };
}
