/** Formats the expected and the actual result of a configuration, both in the syntax of an `expect` clause. */

import { type Verdict, verdictKind } from "../../../checker/counterexample/index.ts";
import { type Expectation, isNamed, type JobResult } from "../../../checker/driver/index.ts";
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

/**
 * Says that what the file expects to be violated holds, as after a fix: `invariant Safety now holds`. It precedes all
 * that fails because of the fix, such as a scenario that shows the bug. Undefined if the property holds only on a condition.
 */
export function fixedText({ job, verdict, ruledOut }: JobResult): string | undefined {
  if (!ruledOut) return undefined;
  const names = expectedViolations(job.configuration) ?? [];
  const isExpected = ({ name }: { readonly name: string }): boolean => names.some((one) => isNamed(name, one));
  if (verdict.properties.some((one) => isExpected(one) && conditionOf(one))) return undefined;
  const properties = [...job.model.properties, ...job.model.behaviours.properties].filter(isExpected);
  return (
    [
      ...properties.map(({ kind, name }) => `${kind} ${name} now holds`),
      ...(ruledOut.some(({ kind }) => kind === "deadlocks") ? ["there is now no deadlock"] : []),
    ].join(", and ") || undefined
  );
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
