/**
 * Builds the list of checks for logs that were checked key by key. Each cause of failure is its own check, so that
 * JUnit and SARIF show every cause once, with its example.
 */

import { requiresFinish } from "../../../../traces/logs/index.ts";
import type { FailureGroup, UncheckedReason } from "../../../../traces/logs/keys/index.ts";
import { untakenOmissions } from "../../checks/account.ts";
import { type Checked, type CheckOutcome, omissions } from "../../checks/checked.ts";
import { conclusionOf } from "../../checks/conclusion.ts";
import { checkOfWarning, type Warning } from "../../checks/warnings.ts";
import { plural } from "../../text/numbers.ts";
import { createPaint } from "../../text/paint.ts";
import { exampleLines, groupTitle, type KeysReport, keyTotals, logsName, someKeys } from "./keys-examples.ts";
import { keysRemarks } from "./keys-remarks.ts";
import { undecidedChecksOf, warningsOf } from "./remarks.ts";
import { missingActionsText, requiredName } from "./required-actions.ts";
import { fittedOmissions } from "./sizes.ts";
import { assertionsName, stoppedOutcome } from "./trace-checks.ts";
import { mappingOmissions, neverTaken } from "./trace-lines.ts";
import { unevaluatedChecks } from "./unevaluated.ts";

const rules = { rejected: "rejected-trace", invariant: "safety", assertion: "assertion" } as const;

const uncheckedNames: Readonly<Record<UncheckedReason, string>> = {
  "began earlier": "keys that began before the log",
  "cut off": "keys that lack a line at the end of the log",
  "lost lines": "keys that lost a line",
};

const isOverdue = ({ example }: FailureGroup): boolean => example.failure.overdue !== undefined;

const subjectOf = ({ paths }: KeysReport, name: string) => ({ suite: logsName(paths), file: paths[0] ?? "", name });

export const warningsOfKeys = (report: KeysReport): readonly Warning[] =>
  warningsOf(keysRemarks(report), subjectOf(report, ""));

/** The checks that the report's own verdict reflects. */
export const keysChecks = (report: KeysReport): readonly Checked[] => [
  ...claimsOfKeys(report),
  ...[...warningsOfKeys(report), ...(report.failing ?? [])].map(checkOfWarning),
];

export function claimsOfKeys(report: KeysReport): readonly Checked[] {
  const { fitted, results } = report.conformance;
  const { failures } = results;
  const gaps = coverageChecks(report);
  const open = gaps.find((check) => check.verdict === "undecided");
  const otherwise: CheckOutcome =
    failures.length > 0
      ? { verdict: "undecided", reason: "a key is not checked beyond its first failure", cause: "violation" }
      : open
        ? { verdict: "undecided", reason: open.reason }
        : { verdict: "holds" };
  const checksOf = (name: string, isCause: (group: FailureGroup) => boolean): readonly Checked[] => {
    const groups = failures.filter(isCause);
    if (groups.length === 0) return [{ ...subjectOf(report, name), ...otherwise }];
    return groups.map((group) => ({
      ...subjectOf(report, groups.length === 1 ? name : `${name}: ${group.cause.text}`),
      place: { file: group.example.failure.event.file.path, line: group.example.failure.event.line },
      verdict: "violated",
      rule: isOverdue(group) ? "unfinished" : rules[group.cause.kind],
      reason: groupTitle(report, group),
      details: () => exampleLines(report, group, createPaint(false), 100).join("\n"),
    }));
  };
  return [
    ...checksOf(`conforms to ${fitted.whole.name}`, (group) => group.cause.kind === "rejected" && !isOverdue(group)),
    ...fitted.whole.properties.flatMap(({ kind, name }) =>
      checksOf(`${kind} ${name}`, ({ example }) => example.failure.violation?.property.name === name),
    ),
    ...checksOf(assertionsName, ({ cause }) => cause.kind === "assertion"),
    ...(requiresFinish(report.mapping) ? checksOf("keys finish", isOverdue) : []),
    ...unevaluatedChecks(fitted, report.mapping, subjectOf(report, "")),
    ...gaps,
    ...undecidedChecksOf(keysRemarks(report), subjectOf(report, "")),
    ...keysOmissions(report),
  ];
}

/** Whether some key conforms, and none fails. */
export const hasOnlyConforming = ({ conformance: { results } }: KeysReport): boolean =>
  results.failures.length === 0 && results.conforming > 0;

function keysOmissions(report: KeysReport): readonly Checked[] {
  const {
    fitted,
    log,
    results: { missingVersions },
  } = report.conformance;
  const [suite, isPass] = [subjectOf(report, ""), hasOnlyConforming(report)];
  const skipped = [...log.skipped.values()].reduce((sum, { lines }) => sum + lines, 0);
  return [
    ...(isPass ? fittedOmissions(fitted, suite) : []),
    ...omissions(suite, [
      ...untakenOmissions(isPass ? neverTaken({ fitted, path: report.conformance.results }) : []),
      ...(log.events > 0 ? mappingOmissions(report.mapping) : []),
      log.unusedFaults > 0 && [
        plural(log.unusedFaults, "crash or restart", "crashes or restarts"),
        "no key was active",
      ],
      log.cutOff > 0 && [`${plural(log.cutOff, "line")} that the end of a file cuts off`, "`window` allows that"],
      missingVersions > 0 && [`${plural(missingVersions, "missing version")} of conforming keys`, "not in the log"],
      isPass && log.hasKeys && ["properties across keys", "each key was checked by itself"],
      skipped > 0 && [plural(skipped, "line"), "`read` returned no event"],
    ]),
  ];
}

/** The parts of the logs that were not checked. Those that the mapping excuses do not affect the exit code. */
export function coverageChecks(report: KeysReport): readonly (Checked & { readonly reason: string })[] {
  const { conformance, mapping, maxTime } = report;
  const { log, results, stop } = conformance;
  const totals = keyTotals(report);
  const checks: (Checked & { readonly reason: string })[] = [];
  const add = (name: string, verdict: "undecided" | "not requested", reason: string) =>
    checks.push({ ...subjectOf(report, name), verdict, reason });
  if (stop) checks.push({ ...subjectOf(report, "the rest of the check"), ...stoppedOutcome(stop, maxTime) });
  if (totals.total === totals.unchecked)
    add(
      "the log",
      "undecided",
      log.events === 0 ? "`read` found no events in it" : "none of its keys could be checked",
    );
  const hasSkipped = [...log.skipped.keys()].some((message) => message !== "(blank)");
  const mayHideAction = hasSkipped && hasOnlyConforming(report) && !stop;
  const required = mapping.required ?? mayHideAction;
  const missing = missingActionsText(
    conformance.fitted.whole,
    { silent: mapping.silent, required },
    log.actions,
    hasSkipped,
  );
  if (missing) add(requiredName, "undecided", missing);
  for (const [reason, keys] of results.undecided) {
    const stuck = results.furthestFailures.find((group) => group.keys.has(keys[0]!))?.keys.get(keys[0]!);
    const place = stuck && { file: stuck.file.path, line: stuck.line };
    checks.push({ ...subjectOf(report, someKeys(report, keys)), verdict: "undecided", reason, place });
  }
  if (log.firstDamaged) {
    const { file, line, problem } = log.firstDamaged;
    const isDeclared = log.damaged <= (mapping.lost ?? 0);
    const advice = isDeclared
      ? ""
      : `; if a crash caused this, add \`lost: ${log.damaged}\` to the mapping; if the line is no event, match it with \`noise: /…/\` instead`;
    const verdict = isDeclared ? "not requested" : "undecided";
    add(plural(log.damaged, "damaged line"), verdict, `${file}:${line}: ${problem}${advice}`);
  }
  for (const [reason, keys] of results.unchecked) add(uncheckedNames[reason], "not requested", someKeys(report, keys));
  return checks;
}

/** The one-word verdict used by JSON, MCP and the library. `accepted` means that every check holds. */
export function keysVerdict(report: KeysReport): "accepted" | "rejected" | "violated" | "unknown" {
  const { failures } = report.conformance.results;
  if (failures.length > 0) return failures.some(({ cause }) => cause.kind === "rejected") ? "rejected" : "violated";
  return conclusionOf(keysChecks(report)).verdict === "holds" ? "accepted" : "unknown";
}
