/** Formats the expected and the actual result of a configuration, both in the syntax of an `expect` clause. */

import { type Diagnostic, isAboutUnusedPart, modelWarningRules, severityOf } from "../../../base/source/index.ts";
import { type RunResult, type Verdict, verdictKind } from "../../../checker/counterexample/index.ts";
import { type Expectation, isNamed, type JobResult, violatedTrial } from "../../../checker/driver/index.ts";
import { expectedViolations } from "../../../language/ir/index.ts";
import { count } from "../text/numbers.ts";
import { conditionOf } from "./conditions.ts";

export interface ExpectationText {
  /** For example, `holds, states 288`. */
  readonly expected: string;
  readonly found: string;
  readonly met: Expectation["met"];
}

export const expectationText = ({ outcomes, met }: Expectation, verdict: Verdict): ExpectationText => ({
  expected: outcomes.map(outcomeText).join(", "),
  found: verdictText(verdict, outcomes),
  met,
});

/** Returns the expectation if it was checked on request, or if the result contradicts it. */
export function expectationOf({ verdict, expectation, mismatch }: JobResult): ExpectationText | undefined {
  const compared = expectation ?? mismatch;
  return compared && expectationText(compared, verdict);
}

/** Says that what the file expects to be violated is not, as after a fix. */
export interface FixedHeadline {
  readonly tone: "good" | "open";
  readonly title: string;
}

/**
 * Returns `invariant Safety now holds` only if that would also be the answer with `expect holds`. It precedes all that
 * fails because of the fix, such as a scenario that shows the bug. Undefined if the property holds only on a condition,
 * or if a scenario or a larger size fails it.
 */
export function fixedHeadline(result: JobResult): FixedHeadline | undefined {
  const { job, verdict, ruledOut, runs, growth } = result;
  if (!ruledOut || violatedTrial(growth)) return undefined;
  const names = expectedViolations(job.configuration) ?? [];
  const isExpected = ({ name }: { readonly name: string }): boolean => names.some((one) => isNamed(name, one));
  if (verdict.properties.some((one) => isExpected(one) && conditionOf(one))) return undefined;
  const deadlock = ruledOut.some(({ kind }) => kind === "deadlocks");
  // Another configuration may still have the bug, and a scenario that shows it.
  const isOwn = ({ run }: RunResult): boolean =>
    job.scenarios.some(({ name, configuration }) => name === run.name && configuration === job.configuration.name);
  const violations = runs.filter((one) => one.unexpected || isOwn(one)).flatMap((one) => one.violations ?? []);
  if (violations.some((one) => (one.kind === "deadlock" ? deadlock : isExpected(one)))) return undefined;
  const properties = [...job.model.properties, ...job.model.behaviours.properties].filter(isExpected);
  const doubt = doubtOf(result);
  const claims = [
    ...properties.map(({ kind, name }) => `${kind} ${name} ${doubt ? "is not violated" : "now holds"}`),
    ...(deadlock ? [doubt ? "no deadlock is found" : "there is now no deadlock"] : []),
  ].join(", and ");
  if (!claims) return undefined;
  return doubt ? { tone: "open", title: `${claims}, but ${doubt}` } : { tone: "good", title: claims };
}

/** Why the absence of a violation may not be a fix. */
function doubtOf({ verdict, warnings, runs, unfinished }: JobResult): string | undefined {
  // In a narrowed run, an action that never runs is only a note. But to disable it is the easiest way to lose a bug.
  const isUntested = (one: Diagnostic): boolean =>
    isAboutUnusedPart(one) && modelWarningRules[one.rule]?.needs === "search";
  const warning = warnings.find((one) => !one.acceptance && (severityOf(one) === "warning" || isUntested(one)));
  if (warning) return warning.gist ?? warning.message;
  // A violation ends the search for unused parts, and a deadlock may be all that keeps the model from its bug.
  if (verdict.findings.some(({ kind }) => kind === "deadlock")) return "the model deadlocks";
  const undecided = runs.find(({ isCut }) => isCut);
  if (undecided) return `run ${undecided.run.name} is inconclusive`;
  return verdictKind(verdict) === "inconclusive" || unfinished.length > 0 ? "the check is incomplete" : undefined;
}

type Outcome = Expectation["outcomes"][number];

export function outcomeText(outcome: Outcome): string {
  if (outcome.kind === "violates") return `violates ${outcome.properties.map(({ text }) => text).join(" or ")}`;
  if (outcome.kind === "states" || outcome.kind === "transitions") return `${outcome.kind} ${count(outcome.count)}`;
  return outcome.kind;
}

/** Formats the actual result in the syntax of an `expect` clause. */
export function verdictText(verdict: Verdict, outcomes: readonly Outcome[]): string {
  const first = verdict.findings.find(({ kind }) => kind === "error") ?? verdict.findings[0];
  const counts = outcomes.flatMap((outcome) =>
    outcome.kind === "states" || outcome.kind === "transitions"
      ? [`${outcome.kind} ${count(verdict.statistics[outcome.kind])}`]
      : [],
  );
  return [outcomeOf(), ...counts].join(", ");

  function outcomeOf(): string {
    if (first === undefined) return verdictKind(verdict);
    if (first.kind === "deadlock") return "deadlocks";
    if (first.kind !== "error") return `violates ${first.property.name}`;
    return first.failure.kind === "assertion" ? "an assertion fails" : `a model error (${first.failure.message})`;
  }
}
