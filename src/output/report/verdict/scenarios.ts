/** Words what the steps of a scenario violate. */
import type { RunResult, ScenarioViolation } from "../../../checker/counterexample/index.ts";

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
  const properties = all.filter(({ kind }) => kind !== "deadlock").map((one) => `${one.name} ${at(one)}`);
  const deadlocks = all.filter(({ kind }) => kind === "deadlock").map((one) => `deadlocks ${at(one)}`);
  return [...(properties.length > 0 ? [`violates ${properties.join(", ")}`] : []), ...deadlocks].join(", and ");
}

/** The result of one scenario. */
export interface ScenarioResult {
  readonly name: string;
  readonly passed: boolean;
  /** Why it fails. */
  readonly message?: string;
  /** The checked properties that its steps violate, which may include `deadlock`. They do not make it fail. */
  readonly violates?: readonly { readonly property: string; readonly step: number }[];
}

export function scenarioJson(result: RunResult): ScenarioResult {
  const { run, failure } = result;
  const violates = violationsOf(result).map(({ name, step }) => ({ property: name, step }));
  return {
    name: run.name,
    passed: !failure,
    ...(failure && { message: failure.message }),
    ...(violates.length > 0 && { violates }),
  };
}
