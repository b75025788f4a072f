/** Formats the result of checking logs key by key as text that fits on a screen, however many keys fail. */

import { groupBy, shorten } from "../../../../base/support/index.ts";
import { largeKeyAdvice } from "../../../../traces/logs/index.ts";
import type { LineCount } from "../../../../traces/logs/keys/index.ts";
import { verdictTone } from "../../checks/conclusion.ts";
import { propertiesFact } from "../../summary/facts.ts";
import { type VerdictSummary, verdictSummary } from "../../summary/summary.ts";
import type { Evidence, TextStyle } from "../../summary/text.ts";
import { printable } from "../../text/escape.ts";
import { count, plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { crop, wrap } from "../../text/width.ts";
import { coverageChecks, hasOnlyConforming, keysChecks, keysVerdict } from "./keys-checks.ts";
import {
  exampleLines,
  furthestTitle,
  groupTitle,
  inKeys,
  type KeysReport,
  keyTotals,
  logsName,
  someKeys,
} from "./keys-examples.ts";
import { keysRemarks } from "./keys-remarks.ts";
import { declaredFacts, undecidedRemarkFacts, warningLines } from "./remarks.ts";
import { fittingFacts, omittedArgumentNotes } from "./sizes.ts";
import { type LogWording, silentNotes } from "./trace-lines.ts";
import { logOmissionFacts } from "./unevaluated.ts";

/** Causes get an example until the examples fill this many lines. The next few get two lines each. */
const maxExampleLines = 30;
const maxBriefCauses = 3;
const maxMessagesShown = 6;
const maxUndecidedShown = 4;

export function keysEvidence(report: KeysReport, style: TextStyle): Evidence {
  const { paint, width } = style;
  const details = [...failureLines(report, paint, width), ...furthestFailureLines(report, paint, width)];
  return { details: details.slice(1), messages: warningLines(keysRemarks(report), style) };
}

function failureLines(report: KeysReport, paint: Paint, width: number): readonly string[] {
  const { failures } = report.conformance.results;
  const lines: string[] = [];
  let shown = 0;
  for (const group of failures) {
    const title = wrap(groupTitle(report, group), width - 2).map((line) => `  ${paint.bad(line)}`);
    const example = [...title, ...exampleLines(report, group, paint, width)];
    if (shown > 0 && lines.length + example.length > maxExampleLines) break;
    lines.push("", ...example);
    shown += 1;
  }
  if (shown < failures.length) {
    lines.push("");
    for (const group of failures.slice(shown, shown + maxBriefCauses)) {
      const { key, failure } = group.example;
      lines.push(`  ${paint.bad(crop(groupTitle(report, group), width - 2))}`);
      lines.push(
        `    ${crop(key, width - 4)}    ${paint.faint(`${printable(failure.event.file.path)}:${failure.event.line}`)}`,
      );
    }
    lines.push(`  --html and --json have an example of all ${count(failures.length)} causes`);
  }
  return lines;
}

/** Shows the largest group of undecided keys, unless real failures need the space. */
function furthestFailureLines(report: KeysReport, paint: Paint, width: number): readonly string[] {
  const { failures, furthestFailures } = report.conformance.results;
  const [group] = furthestFailures;
  if (!group || failures.length > 1) return [];
  const title = wrap(furthestTitle(report, group), width - 2).map((line) => `  ${paint.warning(line)}`);
  return ["", ...title, ...exampleLines(report, group, paint, width)];
}

export function summarizeKeys(report: KeysReport, wording: LogWording = {}): VerdictSummary {
  const { log, results, fitted, omittedArguments } = report.conformance;
  const checks = keysChecks(report);
  const remarks = keysRemarks(report);
  const undecided = coverageChecks(report)
    .filter(({ verdict }) => verdict === "undecided")
    .map(({ name, reason }) => `undecided: ${name}: ${reason}`);
  const more = undecided.splice(maxUndecidedShown).length;
  const [isPass, hasEvents] = [hasOnlyConforming(report), log.events > 0];
  const [first, ...others] = results.failures;
  const { event } = first?.example.failure ?? {};
  const allowed =
    report.mapping.deadline === undefined
      ? "`deadline` or `complete` in the mapping requires keys to finish"
      : "the `deadline` has not passed";
  return verdictSummary(checks, {
    headline: verdictText(report) + (verdictTone(checks) === "good" ? " in this sample" : ""),
    strength: "sample",
    figures: [plural(log.events, "event"), plural(log.lines, "line")],
    checked: [
      isPass && "each event is a step of the model",
      isPass &&
        propertiesFact(
          fitted.whole.properties.map(({ name }) => name),
          wording,
        ),
    ],
    within: [
      ...(hasEvents ? [...fittingFacts(fitted), ...silentNotes(report.mapping)] : []),
      ...declaredFacts(remarks),
      ...inputNotes(report),
    ],
    leftOut: [
      ...undecided,
      more > 0 && `undecided for ${plural(more, "more reason")}, listed by --json`,
      ...undecidedRemarkFacts(remarks),
      results.unfinished.length > 0 && `not yet in a terminal state${inKeys(report, results.unfinished)}; ${allowed}`,
      ...(hasEvents ? omittedArgumentNotes(omittedArguments) : []),
      ...logOmissionFacts(checks, isPass, wording),
      ...skippedNotes(report),
    ],
    cause:
      first &&
      `${first.cause.text} (${event!.file.path}:${event!.line})${others.length > 0 ? `, and ${plural(others.length, "other cause")}` : ""}`,
    next: hasEvents ? fitted.largeKeys.map(largeKeyAdvice) : [],
    again: first && wording.again,
  });
}

function verdictText(report: KeysReport): string {
  const { log, fitted } = report.conformance;
  const { name } = fitted.whole;
  const logs = logsName(report.paths);
  const { total, conforming, failing, undecided, unchecked } = keyTotals(report);
  if (total === 0) return `${logs}: no events to check against ${name}`;
  const isOpen = keysVerdict(report) === "unknown";
  if (isOpen && undecided === 0 && conforming > 0)
    return `${logs}: ${log.hasKeys ? `${plural(total, "key is", "keys are")}` : "the events are"} not fully checked against ${name}`;
  if (!log.hasKeys)
    return `${logs}: ${isOpen ? `conformance to ${name} is inconclusive` : `the events ${failing > 0 ? "do not " : ""}conform to ${name}`}`;
  const subject = failing || conforming;
  const keys = subject === total ? plural(total, "key") : `${count(subject)} of ${plural(total, "key")}`;
  const verb = failing > 0 ? `${subject === 1 ? "does" : "do"} not conform` : subject === 1 ? "conforms" : "conform";
  return [
    `${keys} ${verb} to ${name}`,
    ...(undecided > 0 ? [`${count(undecided)} undecided`] : []),
    ...(unchecked > 0 ? [`${count(unchecked)} not checked`] : []),
  ].join(", ");
}

/** The skipped lines by message, most frequent first. A line of text is its own message, so only a terminal shows those. */
export function skippedMessages({ conformance, showsLogLines }: KeysReport): readonly Omit<LineCount, "isText">[] {
  const groups = groupBy([...conformance.log.skipped.values()], ({ message, isText }) =>
    isText && !showsLogLines ? "(plain text)" : message,
  );
  return Array.from(groups, ([message, all]) => ({
    message,
    lines: all.reduce((sum, { lines }) => sum + lines, 0),
    file: all[0]!.file,
    firstLine: all[0]!.firstLine,
  })).sort((one, other) => other.lines - one.lines);
}

/** A long message loses its middle, since a text line begins with the logger's prefix. */
const shortened = (message: string): string => shorten(message, 60, 40);

/** Continues the note on the skipped lines, which is the last omission. */
function skippedNotes(report: KeysReport): readonly string[] {
  const skipped = skippedMessages(report);
  const more = skipped.length - maxMessagesShown;
  return [
    ...skipped.slice(0, maxMessagesShown).map(({ lines, message }) => `${count(lines)} × ${shortened(message)}`),
    ...(more > 0 ? [`and ${plural(more, "more message")} (--json lists all)`] : []),
  ];
}

function inputNotes(report: KeysReport): readonly string[] {
  const { neededLines, lostLines, sortedByTime, interleaved, sharedVersions } = report.conformance.results;
  const { timeUnits, emptyFiles } = report.conformance.log;
  const { lost = 0 } = report.mapping;
  const notes: string[] = [];
  if (sharedVersions.length > 0)
    notes.push(`different lines have the same version: ${someKeys(report, sharedVersions)}`);
  if (emptyFiles.length > 0) notes.push(`empty: ${emptyFiles.join(", ")}`);
  if (timeUnits.length > 0)
    notes.push(`read times as ${timeUnits.join(" and ")} since 1970; \`lag\` is in milliseconds`);
  if (lost > 0 && neededLines > 0 && lostLines > lost)
    notes.push(`\`lost: ${lost}\` excuses no key, because ${count(lostLines)} lines would have to be lost`);
  if (sortedByTime.length > 0)
    notes.push(
      `lines were reordered by their times${inKeys(report, sortedByTime)}; \`ordered\` in the mapping keeps the order of a file`,
    );
  if (interleaved.length > 0)
    notes.push(
      `some events of different files or nodes have equal times or none, and were ordered so that they conform${inKeys(report, interleaved)}`,
    );
  return notes;
}
