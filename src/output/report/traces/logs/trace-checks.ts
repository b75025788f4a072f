/**
 * Builds the list of checks for a log: conformance to the model, each invariant along the matching path, the model's
 * assertions, and the properties that `conform` does not evaluate. The exit code and every output are derived from this
 * list.
 */

import {
  type Conformance,
  type InvariantReport,
  isIgnored,
  type Stop,
  verdictOf,
} from "../../../../traces/logs/index.ts";
import { untakenOmissions } from "../../checks/account.ts";
import {
  type Checked,
  type CheckOutcome,
  type CheckSubject,
  notRequested,
  type Omission,
  omissions,
} from "../../checks/checked.ts";
import { conclusionOf } from "../../checks/conclusion.ts";
import { exitCodes } from "../../checks/exit-codes.ts";
import { checkOfWarning, type Warning } from "../../checks/warnings.ts";
import { count, plural } from "../../text/numbers.ts";
import { undecidedChecksOf, warningsOf } from "./remarks.ts";
import { missingActionsText, requiredName } from "./required-actions.ts";
import { fittedOmissions } from "./sizes.ts";
import { skippedLines } from "./skipped-lines.ts";
import {
  type ConformanceReport,
  mappingOmissions,
  neverTaken,
  positionName,
  stopText,
  violationText,
} from "./trace-lines.ts";
import { logRemarks } from "./trace-remarks.ts";
import { unevaluatedChecks } from "./unevaluated.ts";

const holds: CheckOutcome = { verdict: "holds" };

export const warningsOfLog = (report: ConformanceReport): readonly Warning[] =>
  warningsOf(logRemarks(report), { suite: report.conformance.origins.name, file: report.path });

/** The checks that the report's own verdict reflects. */
export const logChecks = (report: ConformanceReport): readonly Checked[] => [
  ...claimsOfLog(report),
  ...[...warningsOfLog(report), ...(report.failing ?? [])].map(checkOfWarning),
];

export function claimsOfLog(report: ConformanceReport): readonly Checked[] {
  const { path: file, conformance } = report;
  const { fitted, path, rejection, stop, survey, result, origins } = conformance;
  const subject = (name: string, place?: CheckSubject["place"]) => ({ suite: origins.name, file, name, place });
  const lineOf = (line: number | undefined) => (line === undefined ? undefined : origins.placeOf(line));
  const checks: Checked[] = [
    {
      ...subject(`conforms to ${fitted.whole.name}`, lineOf(rejection?.prefixes[0]?.blocked[0]?.item.line)),
      ...conformanceOutcome(report),
    },
    ...path.invariants.map((invariant) => {
      const { property, ending } = invariant;
      const line = ending?.kind === "violated" ? ending.place?.via?.item?.line : undefined;
      const name = `${property.kind} ${property.name}`;
      return { ...subject(name, lineOf(line) ?? property.span), ...invariantOutcome(report, invariant) };
    }),
    { ...subject(assertionsName, lineOf(path.failed?.place.via?.item?.line)), ...assertionsOutcome(report) },
    ...unevaluatedChecks(fitted, report.mapping, subject("")),
    ...undecidedChecksOf(logRemarks(report), subject("")),
  ];
  const missing = missingActionsOf(report);
  if (missing) checks.push({ ...subject(requiredName), verdict: "undecided", reason: missing });
  const guess = notRequested("the log does not contain them, so the path uses a guess");
  if (path.gaps > 0) checks.push({ ...subject(`the events in ${plural(path.gaps, "gap")}`), ...guess });
  if (stop?.limit === "interrupted" && conclusionOf(checks).exit !== exitCodes.interrupted)
    checks.push({ ...subject("the rest of the check"), ...stoppedOutcome(stop, report.maxTime) });
  const delays = (["pause", "partition"] as const).map((kind): Omission => {
    const times = survey.faults.get(kind) ?? 0;
    const isFollowed = fitted.lean.actions.some((action) => action.kind === kind);
    return times > 0 && !isFollowed && [plural(times, kind), "treated only as delays"];
  });
  const absent = (report.merged?.absent ?? []).map((node): Omission => [`the events of ${node}`, "no file has any"]);
  return [
    ...checks,
    ...(result.verdict === "accepted" ? fittedOmissions(fitted, subject("")) : []),
    ...omissions(subject(""), [
      ...untakenOmissions(result.verdict === "accepted" && !stop ? neverTaken(report.conformance) : []),
      ...mappingOmissions(report.mapping),
      ...delays,
      ...absent,
      skippedLines(survey.input),
    ]),
  ];
}

/** The actions of a log are known only if all of it was matched. */
export const missingActionsOf = ({
  conformance: { fitted, path, result },
  mapping,
}: ConformanceReport): string | undefined =>
  result.verdict === "accepted" ? missingActionsText(fitted.whole, mapping, path.logged) : undefined;

export const assertionsName = "no failed assertion";

/** The one-word verdict used by JSON and MCP. `accepted` means that every check holds. */
export function logVerdict(report: ConformanceReport) {
  const { conformance } = report;
  if (conformance.path.broken || conformance.path.failed) return "violated";
  const verdict = verdictOf(conformance);
  return verdict === "accepted" && conclusionOf(logChecks(report)).verdict !== "holds" ? "unknown" : verdict;
}

export function stoppedOutcome(stop: Stop, maxTime: number | undefined): CheckOutcome & { readonly reason: string } {
  const reason = stopText(stop, maxTime);
  return { verdict: "undecided", reason, ...(stop.limit === "interrupted" && { cause: "interrupt" }) };
}

/** The limits that ended or narrowed the search. */
export const searchLimits = ({ conformance: { result, stop }, maxTime }: ConformanceReport): readonly string[] =>
  stop && result.verdict === "unknown" ? [stopText(stop, maxTime), ...result.limits] : result.limits;

/** Returns the reason why accepting this log would prove nothing, or undefined if there is none. */
export function vacuityReason({ conformance: { survey }, mapping }: ConformanceReport): string | undefined {
  if (survey.events === 0) return "it has no events";
  let ignored = 0;
  for (const [name, meaning] of Object.entries(mapping.events ?? {}))
    if (isIgnored(meaning)) ignored += (survey.actions.get(name)?.count ?? 0) + (survey.namingInputs?.get(name) ?? 0);
  return ignored >= survey.events ? "the mapping ignores all of its events" : undefined;
}

function conformanceOutcome(report: ConformanceReport): CheckOutcome {
  const { conformance } = report;
  const path = conformance.origins.name;
  const { name } = conformance.fitted.whole;
  switch (verdictOf(conformance)) {
    case "rejected": {
      const isContradiction = conformance.result.verdict !== "rejected";
      const reason = isContradiction ? `${path} contradicts itself` : `${path} does not conform to ${name}`;
      return { verdict: "violated", rule: "rejected-trace", reason };
    }
    case "unknown":
      return { verdict: "undecided", reason: searchLimits(report).join("; "), ...causeOf(conformance) };
    case "damaged":
      return { verdict: "undecided", reason: "part of the log cannot be read" };
    case "accepted": {
      const empty = vacuityReason(report);
      return empty === undefined ? holds : { verdict: "undecided", reason: `nothing in the log was checked: ${empty}` };
    }
  }
}

const causeOf = ({ stop }: Conformance) => (stop?.limit === "interrupted" ? { cause: "interrupt" as const } : {});

/** The outcome for everything that is checked along the path, if the path does not cover the whole log. */
function incompletePath(report: ConformanceReport): CheckOutcome | undefined {
  const { conformance, maxTime } = report;
  const { path, stop } = conformance;
  const verdict = verdictOf(conformance);
  if (verdict === "rejected") return { verdict: "undecided", reason: "the log is rejected", cause: "violation" };
  if (path.failed) return { verdict: "undecided", reason: "the path ends at a failed assertion", cause: "violation" };
  if (verdict !== "accepted")
    return { verdict: "undecided", reason: "only part of the log was matched to the model", ...causeOf(conformance) };
  if (path.isComplete) return undefined;
  if (path.suspectedFailure) {
    const { failure, place } = path.suspectedFailure;
    return suspectedOutcome(report, `${failure.message} after ${positionName(place, report.conformance)}`);
  }
  if (stop) return stoppedOutcome(stop, maxTime);
  return {
    verdict: "undecided",
    reason: "the model, including its ghost variables, has no initial state that matches the log",
  };
}

function suspectedOutcome({ conformance }: ConformanceReport, violation: string): CheckOutcome {
  const doubt = `${violation}, but the guess for a gap may be the cause`;
  return { verdict: "undecided", reason: [doubt, ...conformance.path.guessLimits].join("; "), ...causeOf(conformance) };
}

export function invariantOutcome(
  report: ConformanceReport,
  { property, states, ending }: InvariantReport,
): CheckOutcome {
  const { path } = report.conformance;
  switch (ending?.kind) {
    case "violated":
      return {
        verdict: "violated",
        rule: "safety",
        reason: `${property.kind} ${property.name} ${violationText(ending, report.conformance)}`,
      };
    case "suspected":
      return suspectedOutcome(report, `it ${violationText(ending, report.conformance)}`);
    case "given up":
      return {
        verdict: "undecided",
        reason: ending.failure
          ? `abandoned after ${positionName(ending.place, report.conformance)}, where ${ending.failure.message}`
          : `abandoned after ${positionName(ending.place, report.conformance)}, where a single state takes more than ${count(ending.maxWork ?? 0)} evaluations; raise --work to continue`,
      };
    case "assumption ended":
      return notRequested(
        `it is an assumption about faults, and after ${positionName(ending.place, report.conformance)} the log has more faults than the model declares, so properties that rely on it may not hold from there on`,
      );
    case undefined: {
      const reason = `--work skipped ${count(path.states - states)} of ${plural(path.states, "state")}`;
      return incompletePath(report) ?? (states === path.states ? holds : { verdict: "not requested", reason });
    }
  }
}

function assertionsOutcome(report: ConformanceReport): CheckOutcome {
  const { failed } = report.conformance.path;
  if (!failed) return incompletePath(report) ?? holds;
  return {
    verdict: "violated",
    rule: "assertion",
    reason: `${failed.failure.message} after ${positionName(failed.place, report.conformance)}`,
  };
}
