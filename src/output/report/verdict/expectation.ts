/** What a file expects of a configuration, and what was found instead: in the words of the file. */
import type { Expectation, JobResult } from "../../../checker/checker/index.ts";
import { type Verdict, verdictKind } from "../../../checker/counterexample/index.ts";
import { count } from "../text/numbers.ts";

export interface ExpectationText {
  /** `holds, states 288`. */
  readonly expected: string;
  readonly found: string;
  readonly met: Expectation["met"];
}

export const expectationText = ({ outcomes, met }: Expectation, verdict: Verdict): ExpectationText => ({
  expected: outcomes.map(outcomeText).join(", "),
  found: verdictText(verdict, outcomes),
  met,
});

/** What was expected, if that was asked or not found. */
export function expectationOf({ verdict, expectation, mismatch }: JobResult): ExpectationText | undefined {
  const said = expectation ?? mismatch;
  return said && expectationText(said, verdict);
}

type Outcome = Expectation["outcomes"][number];

export function outcomeText(outcome: Outcome): string {
  if (outcome.kind === "violates") return `violates ${outcome.properties.map(({ text }) => text).join(" or ")}`;
  if (outcome.kind === "states" || outcome.kind === "transitions") return `${outcome.kind} ${count(outcome.count)}`;
  return outcome.kind;
}

/** What was found, in the words of an expectation. */
export function verdictText(verdict: Verdict, outcomes: readonly Outcome[]): string {
  const first = verdict.findings[0];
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
