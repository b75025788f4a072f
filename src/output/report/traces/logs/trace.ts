/**
 * Formats the result of checking a log against a model as text: a verdict line with statistics, then notes on its
 * scope. A rejection shows how much of the log the model explains, the events that it cannot explain and why, and the
 * changes that would help.
 */

import { showJson } from "../../../../traces/input/index.ts";
import {
  allLoggedVariables,
  type BlockedEvent,
  type Conformance,
  type Prefix,
  type Rejection,
  type Remedy,
} from "../../../../traces/logs/index.ts";
import { verdictMark, verdictTone } from "../../checks/conclusion.ts";
import { excerpt, formatLocation as placeText } from "../../text/diagnostics.ts";
import { count, plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { wrap } from "../../text/width.ts";
import { loggedNameLines, reasonLines } from "./reasons.ts";
import { declaredLines, failingLines } from "./remarks.ts";
import { fittingNotes } from "./sizes.ts";
import { logChecks, searchLimits, vacuityReason } from "./trace-checks.ts";
import {
  type ConformanceReport,
  inputNotes,
  itemName,
  neverTaken,
  positionName,
  silentNotes,
  unmapped,
  violationText,
} from "./trace-lines.ts";
import { pathNotes, undecidedNotes } from "./trace-path-notes.ts";
import { logRemarks } from "./trace-remarks.ts";
import { logOmissionNotes } from "./unevaluated.ts";

export function conformanceText(report: ConformanceReport, paint: Paint, width: number): string {
  const { conformance } = report;
  return [
    headline(report, paint),
    ...violationLines(report, paint, width),
    ...(conformance.rejection ? rejectionLines(report, conformance.rejection, paint, width) : []),
    ...noteLines(report).flatMap((note) => wrap(note, width - 2).map((line) => paint.faint(`  ${line}`))),
    ...[...undecidedNotes(report), ...cautionLines(report)].flatMap((note) =>
      wrap(note, width - 2).map((line) => paint.warning(`  ${line}`)),
    ),
    ...(conformance.advice ? adviceLines(conformance, width) : []),
  ].join("\n");
}

/** The wording of the result without layout, shared by the terminal and the web UI. */
export function conformanceContent(report: ConformanceReport) {
  const { conformance } = report;
  const { rejection, remedies } = conformance;
  const [prefix] = rejection?.prefixes ?? [];
  return {
    ...verdictOf(report),
    tone: verdictTone(logChecks(report)),
    undecided: undecidedNotes(report),
    notes: [...noteLines(report), ...adviceLines(conformance, Number.POSITIVE_INFINITY).map((line) => line.trim())],
    warnings: cautionLines(report),
    broken: violationsOf(conformance),
    unfinished: rejection && unfinishedText(rejection),
    explained: prefix && [extentOf(prefix, conformance), ...waitingLines(prefix)],
    remedies: remedies.map(remedyText),
  };
}

function verdictOf(report: ConformanceReport) {
  const { conformance } = report;
  const path = conformance.origins.name;
  const { survey, result, fitted, damageCount, isContradictory } = conformance;
  const { name } = fitted.whole;
  const whole = damageCount > 0 && !isContradictory ? " in its readable part" : "";
  const figures = [
    plural(survey.events, "event"),
    plural(result.places, "search node"),
    result.choices === 0 ? "no choices" : plural(result.choices, "choice"),
  ];
  const withStatistics = (verdict: string) => ({ verdict, figures });
  if (result.verdict === "rejected" && whole !== "")
    return withStatistics(
      `the readable part of ${path} does not conform to ${name}, possibly because of the unreadable lines`,
    );
  if (result.verdict === "rejected") return withStatistics(`${path} does not conform to ${name}`);
  if (isContradictory) return withStatistics(`${path} contradicts itself, so it does not conform to ${name}`);
  const violation = violationsText(conformance);
  if (result.verdict === "unknown") {
    const unknown = `conformance to ${name} is undecided: ${searchLimits(report).join("; ")}`;
    return withStatistics(violation ? `${path} ${violation}; ${unknown}` : `${path}: ${unknown}`);
  }
  if (violation) return withStatistics(`${path} conforms to ${name}${whole}, but ${violation}`);
  const empty = vacuityReason(report);
  if (empty) return { verdict: `${path} has nothing to check against ${name}: ${empty}`, figures: [] };
  const isOpen = whole === "" && verdictTone(logChecks(report)) !== "good";
  return withStatistics(
    isOpen ? `${path} is not fully checked against ${name}` : `${path} conforms to ${name}${whole}`,
  );
}

function violationsText({ path }: Conformance): string | undefined {
  const names = path.invariants.flatMap(({ property, ending }) => (ending?.kind === "violated" ? property.name : []));
  const all = path.failed ? [...names, "an assertion"] : names;
  return all.length === 0 ? undefined : `violates ${all.length > 3 ? `${all.length} properties` : all.join(", ")}`;
}

function headline(report: ConformanceReport, paint: Paint): string {
  const { verdict, figures } = verdictOf(report);
  const mark = verdictMark(logChecks(report), paint);
  return `${mark} ${verdict}${figures.length === 0 ? "" : `    ${paint.faint(figures.join(", "))}`}`;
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
  if (lines.length > 0) lines.push("");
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

/** Notes on the scope of the verdict and the assumptions behind it. */
function noteLines(report: ConformanceReport): readonly string[] {
  const { conformance, mapping } = report;
  const { fitted, survey, notLocal, result, stop } = conformance;
  const notes = [...declaredLines(logRemarks(report)), ...inputNotes(report)];
  if (result.verdict === "unknown" && (!stop || (stop.phase === "search" && result.choices > 0)))
    notes.push(...loggingSuggestions(conformance));
  notes.push(...fittingNotes(fitted));
  notes.push(...pathNotes(report));
  if (notLocal !== undefined && !survey.header.order.includes("lines"))
    notes.push(`all event orders were searched, because ${notLocal}`);
  const never = neverTaken(conformance);
  if (result.verdict === "accepted" && !stop && never.length > 0) notes.push(`never exercised: ${never.join(", ")}`);
  notes.push(...silentNotes(mapping));
  if (survey.losses.length > 0 && !survey.header.logged.msg)
    notes.push(
      `messages are not logged, so ${plural(survey.losses.length, "logged loss", "logged losses")} served only to guess which ones arrived`,
    );
  return [...notes, ...logOmissionNotes(logChecks(report), result.verdict === "accepted")];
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

function cautionLines(report: ConformanceReport): readonly string[] {
  const { conformance } = report;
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
  return [...failingLines(logRemarks(report)), ...warnings];
}

function adviceLines({ advice, survey }: Conformance, width: number): readonly string[] {
  if (!advice) return [];
  const addLines = (text: string) => wrap(text, width - 2).map((line) => `  ${line}`);
  if (advice.ambiguous === 0)
    return addLines("advice: each event has exactly one explanation; logging more would not shrink the search");
  const [best] = advice.variables;
  const of = `${plural(advice.ambiguous, "ambiguous event")} with ${plural(advice.others, "extra explanation")}`;
  const lines: string[] = [];
  if (best)
    lines.push(
      ...addLines(
        `advice: log \`${best.name}\`: there ${advice.ambiguous === 1 ? "is" : "are"} ${of}, and its values would rule out ${count(best.excludes)}`,
      ),
    );
  else lines.push(...addLines(`advice: no variable would help to resolve the ${of}`));
  if (advice.message > (best?.excludes ?? 0) && !survey.header.logged.msg)
    lines.push(...addLines(`logging the received messages would rule out ${count(advice.message)}`));
  return lines;
}
