/**
 * Builds the list of checks for one configuration of a model: each property, deadlock and model errors, followed by
 * scenarios, any other requested tasks, and omissions. If the file's `expect` clause is being checked, it replaces the items for
 * properties, deadlock and model errors.
 */

import {
  explainFinding,
  type Finding,
  type RunResult,
  type Verdict,
  verdictKind,
} from "../../../checker/counterexample/index.ts";
import { checksProperty, type Job, type JobResult, sizeSetting, violatedTrial } from "../../../checker/driver/index.ts";
import { type Checked, type CheckOutcome, type CheckRule, type CheckSubject, notRequested } from "../checks/checked.ts";
import { conclusionOf, verdictTone } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { fileStyle } from "../summary/text.ts";
import { conditionalClaims, conditionOf } from "./conditions.ts";
import { formatCounterexample } from "./counterexample.ts";
import { type CounterexampleOptions, shortestOption } from "./counterexample-options.ts";
import { type ExpectationText, expectationText, outcomeText } from "./expectation.ts";
import { checksOfGrowth } from "./growth-checks.ts";
import { exclusionReasons } from "./model-omissions.ts";
import { untestedProperties } from "./pass-scope.ts";
import { omissionsOfResult, omissionsOfUnused, untestedChecks } from "./search-omissions.ts";
import { undecidedByStop } from "./verdict-line.ts";

export interface CheckListOptions {
  /** Whether the search continued after the first violation. */
  readonly continue?: boolean;
  /** How much of a counterexample the details show. */
  readonly trace?: CounterexampleOptions["trace"];
}

export function checksOfResult(result: JobResult, options: CheckListOptions = {}): readonly Checked[] {
  const { job, verdict, expectation, mismatch } = result;
  const compared = expectation ?? mismatch;
  const checks = [
    ...(expectation ? [] : checksOfVerdict(result, options)),
    ...(compared ? [checkOfExpectation(expectationText(compared, verdict), result, options)] : []),
    ...checksAfterSearch(result),
  ];
  const isInterrupted = result.unfinished.some(({ limit }) => limit === "interrupted");
  if (isInterrupted && conclusionOf(checks).exit !== exitCodes.interrupted)
    checks.push({
      ...subjectOf(result, "the rest of the check"),
      ...undecided({ limit: "interrupted", findings: [] }),
    });
  const values = [...job.member, ...(violatedTrial(result.growth)?.raised.map(sizeSetting) ?? [])];
  const named = checks.map((check, at) => ({
    ...check,
    ...(at === 0 ? { seconds: verdict.statistics.seconds } : {}),
    ...(values.length === 0 ? {} : { name: `${check.name} for ${values.join(", ")}` }),
  }));
  return [
    ...named,
    ...checksOfGrowth(result),
    ...omissionsOfResult(result),
    ...(job.member.length > 0 ? [] : omissionsOfUnused(result)),
  ];
}

/**
 * The default subject of an item. Its location is the configuration, or the model's name if the file has no `check`.
 */
const subjectOf = ({ job }: JobResult, name: string): CheckSubject => ({
  suite: job.name,
  file: job.path,
  name,
  place: job.configuration.span,
});

/** The outcome of an item that the search did not decide. */
function undecided({ limit, findings }: Pick<Verdict, "limit" | "findings">): CheckOutcome {
  if (limit !== undefined) return undecidedByStop({ limit });
  return findings.length > 0
    ? { verdict: "undecided", reason: "the search stopped at the first violation", cause: "violation" }
    : { verdict: "undecided", reason: "the search did not decide it" };
}

function checkOfExpectation(
  { expected, found, met }: ExpectationText,
  result: JobResult,
  options: CheckListOptions,
): Checked {
  const subject = subjectOf(result, `expect ${expected}`);
  if (met === true) return { ...subject, ...holdsWith(conditionalClaims(result.verdict).join("; ")) };
  const details = detailsOf(result.verdict.findings, result, options);
  return met === false
    ? { ...subject, details, verdict: "violated", rule: "expectation", reason: `expected ${expected}; found ${found}` }
    : { ...subject, details, ...undecided({ limit: result.verdict.limit, findings: [] }) };
}

/**
 * Returns one item for each property, one for deadlock and one for model errors. Items that `job.wanted` excludes are
 * not listed.
 */
export function checksOfVerdict(result: JobResult, options: CheckListOptions = {}): readonly Checked[] {
  const { job, verdict } = result;
  const { findings, limit } = verdict;
  const violated = (name: string, finding: Finding, place?: CheckSubject["place"]): Checked => ({
    ...subjectOf(result, name),
    ...(place ? { place } : {}),
    details: detailsOf([finding], result, options),
    ...violatedBy(finding, explainFinding(finding, result.machine).title),
  });
  const results = new Map(verdict.properties.map((one) => [one.name, one]));
  const untested = untestedProperties(result);
  const properties = [...job.model.properties, ...job.model.behaviours.properties].flatMap(
    ({ name, kind, span }): readonly Checked[] => {
      const matching = findings.filter(
        (item) => item.kind !== "error" && "property" in item && item.property.name === name,
      );
      if (matching.length > 0) return matching.map((finding) => violated(`${kind} ${name}`, finding, span));
      const subject = { ...subjectOf(result, `${kind} ${name}`), place: span };
      // A family lists what no member has tested.
      if (untested.includes(name))
        return job.member.length > 0 ? [] : untestedChecks(job, result).filter((one) => one.name === subject.name);
      const found = results.get(name);
      return [{ ...subject, ...(found?.verdict === "holds" ? holdsWith(conditionOf(found)) : undecided(verdict)) }];
    },
  );
  const declared = new Set([...job.model.properties, ...job.model.behaviours.properties].map(({ name }) => name));
  const builtIn = findings.flatMap((finding) =>
    finding.kind === "deadlock" || finding.kind === "error" || declared.has(finding.property.name)
      ? []
      : violated(`${finding.property.kind} ${finding.property.name}`, finding, finding.property.span),
  );
  // These two limits leave a property undecided even though all states were visited.
  const isOfProperty =
    (limit === "bounds" || limit === "formula") && properties.some((one) => one.verdict === "undecided");
  const isExplored = (limit === undefined || isOfProperty) && (findings.length === 0 || options.continue === true);
  const absenceOf = (kind: "deadlock" | "error", name: string): readonly Checked[] => {
    const matching = findings.filter((finding) => finding.kind === kind);
    if (matching.length === 0) return [{ ...subjectOf(result, name), ...(isExplored ? holds : undecided(verdict)) }];
    return matching.map((finding) =>
      violated(name, finding, finding.kind === "error" ? finding.failure.span : undefined),
    );
  };
  return [
    ...properties,
    ...builtIn,
    ...(checksProperty("deadlock", job) ? absenceOf("deadlock", "no deadlock") : []),
    ...absenceOf("error", "no model error"),
  ];
}

const holds: CheckOutcome = { verdict: "holds" };
const holdsWith = (condition: string | undefined): CheckOutcome =>
  condition ? { verdict: "holds", condition } : holds;

/**
 * The items for excluded expectations, and for scenarios, warnings and measurements, which run after the search and
 * share its time limit.
 */
export function checksAfterSearch(result: JobResult): readonly Checked[] {
  const { job, runs, unfinished } = result;
  const scenarios = runs.map((run) => checkOfScenario(job, run));
  const undecidedTasks = unfinished.map(({ task, limit }) => ({
    ...subjectOf(result, task),
    ...undecided({ limit, findings: [] }),
    ...(limit === "memory" &&
      result.verdict.fallback === "no-webassembly" && {
        reason: "it needs WebAssembly; run Node without `--jitless`",
      }),
  }));
  const excluded = (result.unsought ?? []).map((outcome) => `expect ${outcomeText(outcome)}`);
  const unsought = excluded.map((name) => ({ ...subjectOf(result, name), ...notRequested(exclusionReasons.only) }));
  return [...unsought, ...scenarios, ...undecidedTasks];
}

/** The verdict of a configuration in one word. It is `holds` exactly if all of `checks` pass, as after an expected violation. */
export function resultVerdict(
  verdict: Verdict,
  checks: readonly Checked[],
): ReturnType<typeof verdictKind> | "warning" {
  const { exit } = conclusionOf(checks);
  if (exit === exitCodes.holds) return "holds";
  if (exit === exitCodes.warning) return "warning";
  if (verdictTone(checks) !== "bad") return "inconclusive";
  return verdict.findings.length > 0 ? verdictKind(verdict) : "violated";
}

export function checkOfScenario(
  { name: suite, path: file }: Pick<Job, "name" | "path">,
  { run, failure, isCut, unexpected }: RunResult,
): Checked {
  const subject = { suite, file, name: `run ${run.name}`, place: failure?.span ?? run.span };
  if (!failure) return { ...subject, verdict: "holds" };
  const reason = failure.message;
  if (isCut) return { ...subject, verdict: "undecided", rule: "scenario", reason };
  if (!unexpected) return { ...subject, verdict: "violated", rule: "scenario", reason, exit: exitCodes.missed };
  if (unexpected === "undefined") return { ...subject, verdict: "violated", rule: "model-error", reason };
  return {
    ...subject,
    verdict: "violated",
    rule: unexpected === "deadlock" || unexpected === "liveness" ? unexpected : "safety",
    reason,
  };
}

export function violatedBy(finding: Finding, reason: string): CheckOutcome {
  // An invariant is a safety property even if it was decided by the liveness check.
  const isInvariant =
    ruleOf(finding) === "liveness" && finding.kind !== "deadlock" && finding.property?.kind === "invariant";
  return { verdict: "violated", rule: ruleOf(finding), reason, exit: isInvariant ? exitCodes.safety : undefined };
}

export function ruleOf(finding: Finding): CheckRule {
  switch (finding.kind) {
    case "violated":
      return "safety";
    case "unreached":
    case "deadlock":
    case "liveness":
      return finding.kind;
    case "impossible":
      return "liveness";
    case "error":
      return finding.failure.kind === "assertion" ? "assertion" : "model-error";
  }
}

function detailsOf(
  findings: readonly Finding[],
  result: JobResult,
  { trace = { full: false } }: CheckListOptions,
): CheckSubject["details"] {
  if (findings.length === 0) return undefined;
  const { job, machine } = result;
  const options = { ...fileStyle, trace, shortest: shortestOption(result), path: job.path };
  return () => findings.map((finding) => formatCounterexample(explainFinding(finding, machine), options)).join("\n\n");
}
