/**
 * Words the verdict on a log in Lockstep's format. A rejection shows how much of the log the model explains, the events
 * that it cannot explain and why, and the changes that would help.
 */

import { showJson } from "../../../../traces/input/index.ts";
import {
  allLoggedVariables,
  type BlockedEvent,
  type Conformance,
  largeKeyAdvice,
  type Prefix,
  type Rejection,
  type Remedy,
} from "../../../../traces/logs/index.ts";
import { verdictTone } from "../../checks/conclusion.ts";
import { type VerdictSummary, verdictSummary } from "../../summary/summary.ts";
import type { Evidence, TextStyle } from "../../summary/text.ts";
import { excerpt, formatLocation as placeText } from "../../text/diagnostics.ts";
import { count, plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { wrap } from "../../text/width.ts";
import { loggedNameLines, reasonLines } from "./reasons.ts";
import { declaredFacts, undecidedRemarkFacts, warningLines } from "./remarks.ts";
import { fittingFacts } from "./sizes.ts";
import { logChecks, searchLimits, vacuityReason } from "./trace-checks.ts";
import {
  type ConformanceReport,
  inputNotes,
  itemName,
  type LogWording,
  positionName,
  silentNotes,
  unmapped,
  violationText,
} from "./trace-lines.ts";
import { pathFacts, undecidedNotes } from "./trace-path-notes.ts";
import { logRemarks } from "./trace-remarks.ts";
import { logOmissionFacts } from "./unevaluated.ts";

export function summarizeLog(report: ConformanceReport, wording: LogWording = {}): VerdictSummary {
  const { conformance, mapping } = report;
  const { fitted, survey, notLocal, result, stop } = conformance;
  const checks = logChecks(report);
  const remarks = logRemarks(report);
  const path = pathFacts(report, wording);
  const isAccepted = result.verdict === "accepted";
  const mayShrink = result.verdict === "unknown" && (!stop || (stop.phase === "search" && result.choices > 0));
  const search = [plural(result.places, "search node"), plural(result.choices, "choice")];
  return verdictSummary(checks, {
    headline: verdictOf(report),
    strength: "sample",
    figures: [plural(survey.events, "event"), ...(wording.verbose ? search : [])],
    checked: [
      isAccepted && !vacuityReason(report) && "each event is a step of the model",
      ...path.checked,
      notLocal !== undefined &&
        !survey.header.order.includes("lines") &&
        `all event orders were searched, because ${notLocal}`,
    ],
    within: [...fittingFacts(fitted), ...declaredFacts(remarks), ...silentNotes(mapping)],
    leftOut: [
      ...undecidedNotes(report),
      ...undecidedRemarkFacts(remarks),
      ...inputNotes(report),
      ...path.leftOut,
      survey.losses.length > 0 &&
        !survey.header.logged.msg &&
        `messages are not logged, so ${plural(survey.losses.length, "logged loss", "logged losses")} served only to guess which ones arrived`,
      ...logOmissionFacts(checks, isAccepted, wording),
    ],
    cause: causeOf(conformance),
    next: [
      ...mappingAdvice(conformance),
      ...(mayShrink ? loggingSuggestions(conformance) : []),
      ...fitted.largeKeys.map(largeKeyAdvice),
      ...path.next,
      ...loggingAdvice(conformance),
    ],
    again: verdictTone(checks) === "bad" ? wording.again : undefined,
  });
}

export function logEvidence(report: ConformanceReport, style: TextStyle): Evidence {
  const { paint, width } = style;
  const { rejection } = report.conformance;
  const details = [
    ...violationLines(report, paint, width),
    ...(rejection ? rejectionLines(report, rejection, paint, width) : []),
  ];
  return { details: details.slice(details[0] === "" ? 1 : 0), messages: warningLines(logRemarks(report), style) };
}

/** The explanation of a failure without layout, for the web UI. */
export function logFailureContent(conformance: Conformance) {
  const { rejection, remedies } = conformance;
  const [prefix] = rejection?.prefixes ?? [];
  return {
    broken: violationsOf(conformance),
    unfinished: rejection && unfinishedText(rejection),
    explained: prefix && [extentOf(prefix, conformance), ...waitingLines(prefix)],
    remedies: remedies.map(remedyText),
  };
}

function causeOf(conformance: Conformance): string | undefined {
  const { rejection, origins, damage, result } = conformance;
  const line = result.verdict === "rejected" ? rejection?.prefixes[0]?.blocked[0]?.item.line : undefined;
  if (line !== undefined) return `no step of the model explains ${origins.lineName(line)}`;
  const [violation] = violationsOf(conformance);
  return rejection?.unfinished ?? (violation ? `${violation.what} ${violation.how}` : damage[0]?.message);
}

function verdictOf(report: ConformanceReport): string {
  const { conformance } = report;
  const path = conformance.origins.name;
  const { result, fitted, damageCount, isContradictory } = conformance;
  const { name } = fitted.whole;
  const whole = damageCount > 0 && !isContradictory ? " in its readable part" : "";
  if (result.verdict === "rejected" && whole !== "")
    return `the readable part of ${path} does not conform to ${name}, possibly because of the unreadable lines`;
  if (result.verdict === "rejected") return `${path} does not conform to ${name}`;
  if (isContradictory) return `${path} contradicts itself, so it does not conform to ${name}`;
  const violation = violationsText(conformance);
  if (result.verdict === "unknown") {
    const unknown = `conformance to ${name} is inconclusive: ${searchLimits(report).join("; ")}`;
    return violation ? `${path} ${violation}; ${unknown}` : `${path}: ${unknown}`;
  }
  if (violation) return `${path} conforms to ${name}${whole}, but ${violation}`;
  const empty = vacuityReason(report);
  if (empty) return `${path} has nothing to check against ${name}: ${empty}`;
  if (whole !== "") return `${path} conforms to ${name}${whole}`;
  return verdictTone(logChecks(report)) === "good"
    ? `${path} conforms to ${name} in this one run`
    : `${path} is not fully checked against ${name}`;
}

function violationsText({ path }: Conformance): string | undefined {
  const names = path.invariants.flatMap(({ property, ending }) => (ending?.kind === "violated" ? property.name : []));
  const all = path.failed ? [...names, "an assertion"] : names;
  return all.length === 0 ? undefined : `violates ${all.length > 3 ? `${all.length} properties` : all.join(", ")}`;
}

/** Lists the properties and the assertion that fail along the path, starting with the first violation. */
function violationsOf(conformance: Conformance) {
  const { invariants, broken, failed } = conformance.path;
  const first = invariants.filter(({ property }) => property === broken?.property);
  const found = [...new Set([...first, ...invariants])].flatMap(({ property: { kind, name, span }, ending }) =>
    ending?.kind === "violated"
      ? {
          what: `${kind} ${name}`,
          how: `${violationText(ending, conformance)}, although the model allows all of these steps`,
          span,
        }
      : [],
  );
  if (failed)
    found.push({
      what: failed.failure.message,
      how: `after ${positionName(failed.place, conformance)}`,
      span: failed.failure.span,
    });
  return found;
}

const violationLines = ({ conformance }: ConformanceReport, paint: Paint, width: number): readonly string[] =>
  violationsOf(conformance).flatMap(({ what, how, span }) => [
    "",
    `  ${paint.bad(what)} ${how}`,
    ...excerpt(span, paint, width, paint.bad),
  ]);

const unfinishedText = ({ unfinished }: Rejection) => unfinished && `All events can be explained, but ${unfinished}.`;

const extentOf = ({ explained, reached }: Prefix, { survey }: Conformance): string =>
  `${count(explained)} of ${count(survey.events)} events, up to ${reached.map(({ node, event }) => `${node} ${event}`).join(", ")}`;

const remedyText = ({ words, accepted, explained }: Remedy): string =>
  `If ${words}, ${accepted ? "the whole log is accepted" : `${plural(explained, "event")} can be explained`}.`;

function rejectionLines(
  report: ConformanceReport,
  rejection: Rejection,
  paint: Paint,
  width: number,
): readonly string[] {
  const { conformance } = report;
  const { remedies } = conformance;
  const lines: string[] = [];
  const unfinished = unfinishedText(rejection);
  if (unfinished) lines.push("", ...wrap(unfinished, width - 2).map((line) => `  ${line}`));
  for (const [at, prefix] of rejection.prefixes.entries()) {
    if (prefix.blocked.length === 0) continue;
    lines.push(
      "",
      `  ${at === 0 ? "explained" : "another path explains"} ${extentOf(prefix, conformance)}; cannot explain:`,
    );
    const shown = at === 0 ? prefix.blocked : prefix.blocked.slice(0, 1);
    for (const blocked of shown) lines.push(...blockedLines(blocked, conformance, paint, width));
    if (at === 0)
      lines.push(
        ...waitingLines(prefix).flatMap((text) => wrap(text, width - 2).map((line) => paint.faint(`  ${line}`))),
      );
  }
  if (remedies.length > 0) lines.push("");
  for (const remedy of remedies) lines.push(...wrap(remedyText(remedy), width - 2).map((line) => `  ${line}`));
  return lines;
}

/** Returns one line for each node that others are waiting for: `r1 and r2 wait for coordinator`. */
function waitingLines({ held }: Prefix): readonly string[] {
  return [...new Set(held.map(({ by }) => by))].map((by) => {
    const nodes = held.filter((one) => one.by === by).map(({ node }) => node);
    return `${nodes.length === 1 ? nodes[0] : `${nodes.slice(0, -1).join(", ")} and ${nodes.at(-1)}`} ${nodes.length === 1 ? "waits" : "wait"} for ${by}`;
  });
}

function blockedLines(
  { node, item, source, problem, nearest, refusals, mismatches }: BlockedEvent,
  { attempt: { machine, values }, origins }: Conformance,
  paint: Paint,
  width: number,
): readonly string[] {
  const where = source ? `    ${paint.faint(placeText(source))}` : "";
  const { file: path, line } = origins.placeOf(item.line);
  const lines = [`  ${paint.strong(`${path}:${line}`)} ${itemName(item, node)}${where}`];
  const entry = item.kind === "event" ? item.event : item.kind === "fault" ? item.fault : undefined;
  if (entry) {
    const event = { path, text: showJson(entry), linesBefore: line - 1 };
    lines.push(excerpt({ source: event, start: 0, end: event.text.length }, paint, width, paint.faint)[0]!);
  }
  const reasons = reasonLines({ problem, nearest, refusals, mismatches }, machine, width);
  return [...lines, ...reasons, ...loggedNameLines(reasons, values.loggedNames())];
}

/** For a search that did not finish, suggests what else to log, most useful first. */
function loggingSuggestions({ survey }: Conformance): readonly string[] {
  const { order, logged } = survey.header;
  const missing = [
    ...(order.length === 0 ? ["the order of events across nodes (vector clocks or timestamps)"] : []),
    ...(logged.msg ? [] : ["the messages that each event receives and sends"]),
    ...(allLoggedVariables(survey.header).size > 0 ? [] : ["a variable (--advise suggests the best one)"]),
  ];
  return missing.length === 0 ? [] : [`the search would be smaller if the log included ${missing.join("; or ")}`];
}

function mappingAdvice(conformance: Conformance): readonly string[] {
  const warnings = unmapped(conformance).map(
    ({ action, count: times, line, file }) =>
      `the model has no action \`${action}\`, which appears in ${plural(times, "event")}, first at ${file ? `${file}:` : "line "}${line}; map it to an action, or ignore it with a reason`,
  );
  const { survey, fitted } = conformance;
  const copies = survey.duplications.length;
  // In other logs, an undeclared duplication is unchecked data.
  if (
    survey.header.logged.steps &&
    copies > 0 &&
    !fitted.whole.actions.some(({ kind }) => kind === "duplication") &&
    fitted.whole.networks.some(({ discipline }) => discipline !== "set")
  )
    warnings.push(
      `the log records ${plural(copies, "duplication")}, but the model declares none; use --fault duplication.total=${copies}`,
    );
  return warnings;
}

/** The result of `--advise`. */
function loggingAdvice({ advice, survey }: Conformance): readonly string[] {
  if (!advice) return [];
  if (advice.ambiguous === 0)
    return ["each event has exactly one explanation; logging more would not shrink the search"];
  const [best] = advice.variables;
  const of = `${plural(advice.ambiguous, "ambiguous event")} with ${plural(advice.others, "extra explanation")}`;
  const helpsMessage = advice.message > (best?.excludes ?? 0) && !survey.header.logged.msg;
  return [
    best
      ? `log \`${best.name}\`: there ${advice.ambiguous === 1 ? "is" : "are"} ${of}, and its values would rule out ${count(best.excludes)}`
      : `no variable would help to resolve the ${of}`,
    ...(helpsMessage ? [`logging the received messages would rule out ${count(advice.message)}`] : []),
  ];
}
