/** Formats the result of exploring async code as text and JSON. */

import { severityOf } from "../../../base/source/index.ts";
import type { ExploreBounds, ExploreOutcome } from "../../../explore/index.ts";
import type { OperationCase, OperationsOutcome } from "../../../explore/operations/index.ts";
import { isOmitted, omissionNotes, verdictMark } from "../checks/conclusion.ts";
import { formatDivergence } from "../conformance/code/divergence.ts";
import { count, duration, plural } from "../text/numbers.ts";
import { createPaint, type Paint } from "../text/paint.ts";
import { againLines, labelled } from "../text/table.ts";
import { wrap } from "../text/width.ts";
import { type ExploredSystem, explorationChecks, inconclusiveReason, judgedChecks } from "./exploration-checks.ts";
import { briefTrace, type ExploredTrace } from "./exploration-trace.ts";
import { modelNotes } from "./model-notes.ts";
import { caseLines, casesText, comparisonNotes } from "./operation-notes.ts";

export interface Exploration extends ExploredSystem {
  /** How to run the failure again: a command, or options. */
  readonly again?: string;
  /** The same for a case of `operations`. */
  readonly againOf?: (found: OperationCase) => string;
}

const caseExploration = (system: Omit<Exploration, "outcome">, found: OperationCase): Exploration => ({
  ...system,
  name: found.name,
  failing: [],
  outcome: found.outcome,
  again: found.outcome.verdict === "violated" ? system.againOf?.(found) : undefined,
});

/** Equal for failures that a report shows only once, such as those of `prepare`. */
function failureKeyOf(outcome: ExploreOutcome): string | undefined {
  if (outcome.verdict === "violated") return JSON.stringify(outcome.counterexample.violation);
  if (outcome.verdict === "error") return outcome.message;
  return outcome.verdict === "inconclusive" && outcome.repeating ? outcome.reason : undefined;
}

/** The cases whose traces a report shows. */
export function failingCases(
  system: Omit<Exploration, "outcome">,
  cases: readonly OperationCase[],
): readonly Exploration[] {
  const keys = cases.map(({ outcome }) => failureKeyOf(outcome));
  return cases
    .filter((_, at) => keys[at] !== undefined && keys.indexOf(keys[at]) === at)
    .map((found) => caseExploration(system, found));
}

/**
 * The wording of the result without layout, shared by the terminal and the web UI. The first note holds the statistics.
 */
export function explorationContent(exploration: Exploration) {
  const { name, outcome } = exploration;
  const bounds = boundsOf(outcome.bounds);
  const { operations } = outcome;
  const isFailure = outcome.verdict === "violated" || outcome.verdict === "error";
  const notes = [
    statisticsOf(outcome),
    ...(outcome.statuses ? [`response statuses: ${outcome.statuses.join(", ")}`] : []),
    ...(outcome.unusedServers ? [`servers never used: ${outcome.unusedServers.join(", ")}`] : []),
    ...(outcome.verdict === "inconclusive" ? [outcome.advice] : []),
    ...(outcome.verdict === "holds" && outcome.model ? modelNotes(outcome.model) : []),
    ...(operations && outcome.verdict !== "error" ? comparisonNotes(operations) : []),
    ...(isFailure ? [] : assumptionNotes(exploration)),
    // The note on an inferred quorum is also an assumption.
    ...omissionNotes(explorationChecks(exploration)).filter((note) => !outcome.assumptions.includes(note)),
  ];
  const { delays } = outcome.bounds;
  const verdict =
    warnedVerdictOf(exploration, bounds) ??
    (operations && casesVerdictOf(outcome, operations, bounds)) ??
    verdictOf(outcome, bounds);
  const isFinding = outcome.verdict === "holds" && isSample(outcome) && !exploration.failing?.length;
  return {
    verdict: `${name}${isFinding ? ":" : ""} ${verdict}`,
    bounds: delays === undefined ? bounds : `${bounds}, delays ≤ ${delays}`,
    notes,
  };
}

/** Whether a search tries only some of the schedules. Only a search of all of them says "holds". */
export const isSample = ({ mode }: ExploreOutcome): boolean => mode === "bounded" || mode === "random";

const sampleText = ({ mode, statistics: { runs = 0, schedules = 0 } }: ExploreOutcome): string =>
  `found no failure in ${mode === "random" ? plural(runs, "random schedule") : plural(schedules, "schedule")}`;

const underText = ({ assumptions }: ExploreOutcome): string =>
  assumptions.length > 0 ? `, under ${plural(assumptions.length, "assumption")}` : "";

const delaysText = ({ bounds: { delays } }: ExploreOutcome): string =>
  delays === undefined ? "" : `with at most ${plural(delays, "delay")}, `;

/** Undefined unless only warnings keep the search from passing. */
function warnedVerdictOf({ outcome, failing = [] }: Exploration, bounds: string): string | undefined {
  if (outcome.verdict !== "holds" || failing.length === 0) return undefined;
  const warnings = failing.filter((one) => severityOf(one) === "warning").length;
  const cause = warnings > 0 ? plural(warnings, "warning") : "advice, and the check is strict";
  return `does not pass: the search found no failure ${delaysText(outcome)}${bounds}, but there ${warnings > 1 ? "are" : "is"} ${cause}`;
}

function casesVerdictOf(outcome: ExploreOutcome, operations: OperationsOutcome, bounds: string): string | undefined {
  const { verdict, mode } = outcome;
  // A retry has faults of its own.
  const kinds = new Set([...operations.cases, ...operations.unexplored].map(({ kind }) => kind));
  const pairFaults = kinds.size > 1 ? `${bounds} in the pairs` : bounds;
  const faults = kinds.has("pair") ? pairFaults : "with one crash or lost answer";
  const scope = mode === "random" ? faults : `${delaysText(outcome)}${faults}`;
  const total = operations.cases.length + operations.unexplored.length;
  const failed = operations.cases.filter((found) => found.outcome.verdict === "violated").length;
  if (mode === "replay") return undefined;
  if (verdict === "violated")
    return `fails in ${count(failed)} of ${kinds.size > 1 ? plural(total, "case") : casesText(operations)}, ${mode === "random" ? "in random runs, " : ""}${scope}`;
  return verdict === "holds"
    ? `${isSample(outcome) ? `${sampleText(outcome)} of` : "holds for"} ${casesText(operations)}, ${scope}${underText(outcome)}`
    : undefined;
}

function verdictOf(outcome: ExploreOutcome, bounds: string): string {
  if (outcome.verdict === "error") return "has no verdict";
  if (outcome.verdict === "inconclusive") return `is inconclusive ${bounds}: ${inconclusiveReason(outcome)}`;
  if (outcome.verdict === "violated") return `fails ${bounds}`;
  if (outcome.mode === "replay") return "passes the saved trace";
  return `${isSample(outcome) ? sampleText(outcome) : "holds"} ${delaysText(outcome)}${bounds}${underText(outcome)}`;
}

/** For example, `for crash ≤ 1, fail ≤ 2`. */
function boundsOf({ faults, faultsUntil, maxPause, stalls, until, ordered }: ExploreBounds): string {
  const budgets = Object.entries(faults).flatMap(([fault, budget]) => (budget > 0 ? `${fault} ≤ ${budget}` : []));
  return [
    budgets.length > 0 ? `for ${budgets.join(", ")}` : "without faults",
    ...(faultsUntil === undefined ? [] : [`no fault after ${count(faultsUntil)} ms`]),
    ...(maxPause === undefined ? [] : [`pauses of up to ${count(maxPause)} ms`]),
    ...(stalls.length > 0 ? [`stalls of ${stalls.map(count).join(" or ")} ms`] : []),
    ...(until === undefined ? [] : [`time ≤ ${count(until)} ms`]),
    ...(ordered ? ["ordered connections"] : []),
  ].join(", ");
}

const statisticsOf = ({
  statistics: { runs, schedules, priorityRuns, starts, serverRequests, states, transitions, depth },
  mode,
  seconds,
}: ExploreOutcome): string =>
  [
    ...(runs === undefined ? [] : [plural(runs, "run")]),
    ...(schedules === undefined ? [] : [plural(schedules, "schedule")]),
    ...(mode === "exhaustive"
      ? [plural(states, "state"), plural(transitions, "transition")]
      : [plural(transitions, "step")]),
    `depth ${count(depth)}`,
    ...(starts === undefined ? [] : [plural(starts, "start")]),
    ...(serverRequests === undefined ? [] : [plural(serverRequests, "server request")]),
    ...(priorityRuns === undefined ? [] : [plural(priorityRuns, "random run")]),
    duration(seconds),
  ].join(" · ");

/** One omission stands for the assumptions that do not depend on the code. */
const assumptionNotes = ({
  outcome: { assumptions, standardAssumptions = [] },
  isVerbose,
}: Exploration): readonly string[] =>
  assumptions.filter((text) => isVerbose || !standardAssumptions.includes(text)).map((text) => `assumption: ${text}`);

/** The remarks below the steps, by label. */
export function traceRemarks({ end, reasons, source }: ExploredTrace, { showPath, again }: Exploration) {
  return {
    end,
    why: reasons,
    at: source ? [`${showPath(source.file)}:${source.line}`] : [],
    again: again ? [again] : [],
  };
}

/** A statement needs a long line. */
const statementTableWidth = 130;
/** In a narrower table, statements and their changes are hard to read side by side if they wrap. */
const minStatementColumnsWidth = 110;

/** Unless `isTerminal`, a table of statements may exceed `width`. */
export function explorationText(exploration: Exploration, paint: Paint, width: number, isTerminal = false): string {
  const { operations } = exploration.outcome;
  const failing = operations ? failingCases(exploration, operations.cases) : [exploration];
  const failures = failing.flatMap((one) => failureText(one, paint, width, isTerminal) ?? []);
  return [...failures, verdictText(exploration, paint, width)].join("\n\n");
}

/** The full report behind one of its checks, without colours. */
export function explorationDetails(exploration: Exploration, index: number): string {
  const found = exploration.outcome.operations?.cases[index];
  return explorationText(found ? caseExploration(exploration, found) : exploration, createPaint(false), 100);
}

/** The part of `explorationText` that shows the trace of one search. */
export function failureText(
  exploration: Exploration,
  paint: Paint,
  width: number,
  isTerminal: boolean,
): string | undefined {
  const { outcome, showPath } = exploration;
  const trace = briefTrace(outcome, showPath);
  const traceWidth = trace?.servers.size && !isTerminal ? Math.max(width, statementTableWidth) : width;
  return trace && traceLines(trace, exploration, paint, traceWidth).join("\n");
}

/** The part that follows the traces. */
export function verdictText(exploration: Exploration, paint: Paint, width: number): string {
  const { outcome } = exploration;
  const { verdict, notes } = explorationContent(exploration);
  const checks = explorationChecks(exploration);
  const mark = verdictMark(judgedChecks(exploration), paint);
  const indented = (text: string, style: (line: string) => string) =>
    wrap(text, width - 2, "  ").map((line) => `  ${style(line)}`);
  return [
    ...wrap(verdict, width - 2).map((line, at) => `${at === 0 ? mark : " "} ${line}`),
    ...(outcome.operations
      ? caseLines(
          checks.filter((check) => !isOmitted(check)),
          paint,
          width,
        )
      : []),
    ...notes.flatMap((note) => indented(note, paint.faint)),
    ...outcome.remarks.flatMap(({ severity, message, accept }) => [
      ...indented(`${severity}: ${message}`, severity === "warning" ? paint.warning : paint.faint),
      // It is pasted, so it stays on one line.
      ...(accept ? [`    to accept it, add  ${accept}`] : []),
    ]),
  ].join("\n");
}

function traceLines(trace: ExploredTrace, exploration: Exploration, paint: Paint, width: number): readonly string[] {
  const options = {
    origin: trace.origin,
    firstRow: trace.startUp,
    isUndecided: exploration.outcome.verdict !== "violated",
    actionsHeading: "source",
    eventWidth: trace.servers.size > 0 ? Math.floor(width / 2.2) : undefined,
    avoidsBreaks: trace.servers.size > 0 && width < minStatementColumnsWidth ? "between words" : "within words",
  } as const;
  const { again, ...others } = traceRemarks(trace, exploration);
  const remarks = [
    ...Object.entries(others).flatMap(([label, lines]) =>
      lines.flatMap((line, at) => labelled(at === 0 ? label : "", line, width, paint.strong)),
    ),
    ...againLines(again[0], paint),
  ];
  if (options.isUndecided && trace.rows.length === 0) return [paint.warning(`? ${trace.title}`), ...remarks];
  return [...formatDivergence(trace, options, paint, width), ...remarks];
}

/** An entry of `explored` in the JSON document: the outcome as the library returns it, with full values. */
export const explorationJson = ({ name, file, outcome, again }: Exploration): object => ({
  name,
  file,
  ...outcome,
  seconds: Math.round(outcome.seconds * 1000) / 1000,
  again,
});
