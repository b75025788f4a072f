/** Runs the scenarios of a job, each with the settings that it declares, and takes counterexamples from them. */

import type { Diagnostic, Phase } from "../../../base/source/index.ts";
import {
  expectedViolations,
  expectsFailure,
  type Run,
  type Scenario,
  scenariosOf,
} from "../../../language/ir/index.ts";
import type { Setting } from "../../../language/syntax/index.ts";
import { type RunResult, runScenario, type ScenarioViolation, type Verdict } from "../../counterexample/index.ts";
import { createMachine, type Failure, type Machine } from "../../interpreter/index.ts";
import { withFindings } from "../job/walks-at-limit.ts";
import { expectsViolationOf } from "../selection/expectation.ts";
import { scenarioHeading } from "../selection/scenario-text.ts";
import { checksProperty, isJob, type Job, override, selectModel } from "../selection/selection.ts";
import { withUnusedPartsAsNotes } from "../warnings/run-warnings.ts";

const hasSettingsOf = (job: Job, { configuration, settings }: Scenario): boolean =>
  configuration === job.configuration.name && settings.length === 0;

/** The job's scenarios that have its own settings. */
export const localRuns = (job: Job): readonly Run[] =>
  job.model.runs.filter((run) => job.scenarios.some((one) => one.name === run.name && hasSettingsOf(job, one)));

/** A scenario, and the job with whose settings it runs. */
export interface SelectedScenario {
  readonly job: Job;
  readonly run: Run;
}

/** Lowers a scenario of the job's model with its configuration and settings, which `given` overrides. */
export function selectScenario(
  { path, model, program }: Job,
  { name, configuration, settings }: Scenario,
  given: readonly Setting[] = [],
): Phase<SelectedScenario> {
  const choice = { all: false, only: [], continue: true, settings: override(settings, given) };
  const { value, diagnostics } = selectModel(path, program(), program().models.get(model.name)!, configuration, choice);
  const job = value?.find(isJob);
  if (!job) return { diagnostics };
  const run = job.model.runs.find((one) => one.name === name);
  if (run) return { value: { job, run }, diagnostics: [] };
  const { span, message } = job.model.invalidRuns!.get(name)!;
  return { diagnostics: [{ rule: "usage", span, message: `run ${name} is invalid with these settings: ${message}` }] };
}

export const declaredScenarios = ({ model, program }: Job): readonly Scenario[] =>
  scenariosOf(program().models.get(model.name)!);

/**
 * Runs a scenario, and checks the job's properties on it. It fails if it violates one, unless its configuration expects
 * that violation. `counts` selects the properties that can fail it.
 */
export function judgeScenario(
  { job, run }: SelectedScenario,
  machine = createMachine(job.model),
  counts = (_property: string): boolean => true,
): RunResult {
  const result = runScenario(machine, run, { deadlock: checksProperty("deadlock", job) });
  const { configuration } = job;
  const isExpected = ({ kind, name }: ScenarioViolation): boolean =>
    kind !== "undefined" && expectsViolationOf(name, configuration);
  const violations = (result.violations ?? []).filter(({ kind }) => kind !== "error");
  // As in its search, a configuration without `checks` counts no other property once it has an expected violation.
  if (!configuration.checks && violations.some(isExpected)) return result;
  const first = violations.find((one) => !isExpected(one) && counts(one.name));
  // A scenario that is there to show a violation has done so, whatever else its lines match.
  if (!first && result.partialCut && !violations.some(isExpected))
    return { ...result, failure: result.partialCut, isCut: true };
  const open = result.unevaluated?.find(({ name }) => counts(name));
  if (!first && open)
    return {
      ...result,
      failure: evaluationError(run, open.name, open.step, open.failure),
      isCut: true,
      isAtLimit: true,
    };
  if (!first || (result.failure && !result.isCut)) return result;
  return { ...result, failure: violationError(run, first, job), unexpected: first.kind, isCut: undefined };
}

const whenText = (step: number): string => (step === 0 ? "in the initial state" : `at step ${step}`);

const evaluationError = (run: Run, name: string, step: number, { span, message }: Failure): Diagnostic => ({
  rule: "scenario",
  span,
  message: `run ${run.name}: ${name} cannot be evaluated ${whenText(step)}: ${message}`,
});

function violationError(
  run: Run,
  { kind, name, step, finding }: ScenarioViolation,
  { configuration }: Job,
): Diagnostic {
  if (finding?.kind === "error") return evaluationError(run, name, step, finding.failure);
  const outcome = kind === "deadlock" ? "deadlocks" : `violates ${name}`;
  return {
    rule: "scenario",
    span: run.span,
    message: `run ${run.name} ${outcome} ${whenText(step)}`,
    hint: expectsFailure(configuration)
      ? `\`check ${configuration.name}\` expects another violation; add this one to its \`expect\` clause if it is known too`
      : `if it shows a known bug, declare \`check bug { … } expect ${outcome}\`, and write \`run ${run.name} in bug\``,
  };
}

/** The warnings of a job whose scenarios run without a search. */
export const scenarioWarnings = (job: Job): readonly Diagnostic[] => withUnusedPartsAsNotes(job.warnings, job);

/** Runs the scenarios of a job. One with other settings gets no traces, since they would not fit `machine`. */
export function runScenariosOf(job: Job, machine: Machine): readonly RunResult[] {
  const counts = (property: string): boolean => !job.isNarrowedByUser || job.wanted!.includes(property);
  return job.scenarios.flatMap((scenario): readonly RunResult[] => {
    const { name, span } = scenario;
    const withAllClaims = (): RunResult => {
      const { value, diagnostics } = selectScenario(job, scenario);
      if (!value) return { run: { name, span }, failure: { span, ...diagnostics[0]!, rule: "scenario" } };
      const { trace: _, unevaluated: __, violations, ...result } = judgeScenario(value, undefined, counts);
      const heading = scenarioHeading(name, value.job);
      return {
        ...result,
        run: { name, span },
        heading,
        violations: violations?.map(({ finding: _, ...rest }) => rest),
      };
    };
    if (!hasSettingsOf(job, scenario)) return [withAllClaims()];
    // If it is invalid, there has been a diagnostic.
    const run = job.model.runs.find((one) => one.name === name);
    if (!run) return [];
    const own = judgeScenario({ job, run }, machine);
    // The search looks only for the expected violations, and a scenario may show another bug.
    const mayHaveOthers = !own.failure && !job.isNarrowedByUser && expectedViolations(job.configuration);
    if (!mayHaveOthers || (own.violations!.length > 0 && !job.configuration.checks)) return [own];
    const wider = withAllClaims();
    return [wider.failure ? wider : own];
  });
}

/**
 * Returns the verdict with the shortest violation that a scenario has with the job's settings, if there is one. Every
 * scenario of the model is tried: whatever it was written for, the steps that it can take are a behaviour of this job.
 */
export function withScenarioViolation(
  job: Job,
  machine: Machine,
  verdict: Verdict,
  known: readonly RunResult[],
): Verdict {
  const checks = { deadlock: checksProperty("deadlock", job), needsNoReason: true };
  const [shortest] = job.model.runs
    .flatMap((run) => {
      const { violations = [] } = known.find((one) => one.run === run) ?? runScenario(machine, run, checks);
      return violations.filter((one) => one.isWithinConstraints).map((one) => ({ ...one, scenario: run.name }));
    })
    .sort((one, other) => one.step - other.step);
  if (!shortest) return verdict;
  const properties = [{ name: shortest.name, verdict: "violated" as const }];
  return { ...withFindings(verdict, { findings: [shortest.finding!], properties }), fromScenario: shortest.scenario };
}
