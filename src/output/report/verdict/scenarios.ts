/** Words the outcome of a scenario, and what its steps violate. */

import type { RunResult, ScenarioViolation } from "../../../checker/counterexample/index.ts";
import { givenSettingTexts, type Job } from "../../../checker/driver/index.ts";
import type { Checked } from "../checks/checked.ts";
import { omissionFacts, type Verbosity } from "../summary/facts.ts";
import { type SummaryParts, type VerdictSummary, verdictSummary } from "../summary/summary.ts";

/** A step that fails is left out, because the failure of the scenario says so. */
const violationsOf = ({ violations = [] }: RunResult): readonly ScenarioViolation[] =>
  violations.filter(({ kind }) => kind !== "error");

/** Returns `violates Agreement at step 7, and deadlocks at step 9`, or the empty string. */
export function violationsText(result: RunResult): string {
  const at = ({ step, isWithinConstraints }: ScenarioViolation): string =>
    step === 0
      ? "in the initial state"
      : `at step ${step}${isWithinConstraints ? "" : " (beyond the `constraint` of the search)"}`;
  const all = violationsOf(result);
  const isOther = ({ kind }: ScenarioViolation): boolean => kind === "deadlock" || kind === "undefined";
  const properties = all.filter((one) => !isOther(one)).map((one) => `${one.name} ${at(one)}`);
  const others = all.filter(isOther).map((one) => `${violationText(one)} ${at(one)}`);
  return [...(properties.length > 0 ? [`violates ${properties.join(", ")}`] : []), ...others].join(", and ");
}

/** Returns `violates Agreement`, `deadlocks`, or `has a model error in Agreement`. */
export const violationText = ({ kind, name }: ScenarioViolation): string =>
  kind === "deadlock" ? "deadlocks" : kind === "undefined" ? `has a model error in ${name}` : `violates ${name}`;

export const scenarioOutcomeText = ({ failure, isCut }: RunResult): string =>
  isCut ? "is inconclusive" : failure ? "failed" : "passed";

/** The result of one scenario. */
export interface ScenarioResult {
  readonly name: string;
  readonly passed: boolean;
  /** True if it did not pass because a bound cuts one of its steps, or a property exceeds a limit of the evaluator. Otherwise absent. */
  readonly inconclusive?: boolean;
  /** Why it did not pass. */
  readonly message?: string;
  /** The checked properties that its steps violate, which may include `deadlock`. They fail it unless its configuration expects them. */
  readonly violates?: readonly { readonly property: string; readonly step: number }[];
}

export function scenarioJson(result: RunResult): ScenarioResult {
  const { run, failure } = result;
  const violates = violationsOf(result).map(({ name, step }) => ({ property: name, step }));
  return {
    name: run.name,
    passed: !failure,
    ...(result.isCut && { inconclusive: true }),
    ...(failure && { message: failure.message }),
    ...(violates.length > 0 && { violates }),
  };
}

/** Says what a scenario violates, unless its failure has said all of that. */
export function scenarioViolationFact(result: RunResult): string | undefined {
  const text = violationsText(result);
  const isSaid = result.unexpected && result.violations!.every((one, at) => at === 0 && one.isWithinConstraints);
  return text && !isSaid ? `run ${result.heading ?? result.run.name} ${text}` : undefined;
}

/** Words the verdict of a scenario that has run without a search. `next` is the advice of the entry point. */
export function summarizeScenario(
  job: Job,
  result: RunResult,
  checks: readonly Checked[],
  wording: Verbosity & Pick<SummaryParts, "next" | "again">,
): VerdictSummary {
  const { run, failure } = result;
  const isClean = !failure && (result.violations ?? []).length === 0;
  return verdictSummary(checks, {
    headline: `${job.name}: run ${run.name} ${scenarioOutcomeText(result)}`,
    strength: "sample",
    checked: [isClean && "its steps violate no checked property", scenarioViolationFact(result)],
    within: [givenSettingTexts(job).join(", ")],
    leftOut: [!failure && "other runs: a scenario tries only its own steps", ...omissionFacts(checks, wording)],
    cause: failure?.message.replace(`run ${run.name}: `, ""),
    next: wording.next,
    again: wording.again,
  });
}
