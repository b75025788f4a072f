/** Runs the scenarios of a job, each with the settings that it declares, and takes counterexamples from them. */

import type { Phase } from "../../base/source/index.ts";
import { configurations, defaultConfiguration, type Run, type Scenario, scenariosOf } from "../../language/ir/index.ts";
import type { Setting } from "../../language/syntax/index.ts";
import { type RunResult, runScenario, type Verdict } from "../counterexample/index.ts";
import { createMachine, type Machine } from "../interpreter/index.ts";
import { checksProperty, givenSettingTexts, isJob, type Job, override, selectModel } from "./selection.ts";
import { withFindings } from "./walks-at-limit.ts";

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

/** Runs a scenario, and checks the job's properties on it. `machine` has the job's model or a variant of it. */
export const judgeScenario = ({ job, run }: SelectedScenario, machine = createMachine(job.model)): RunResult =>
  runScenario(machine, run, job.model, { deadlock: checksProperty("deadlock", job) });

/** Runs the scenarios of a job. One with other settings gets no traces, since they would not fit `machine`. */
export function runScenariosOf(job: Job, machine: Machine): readonly RunResult[] {
  return job.scenarios.flatMap((scenario): readonly RunResult[] => {
    const { name, span } = scenario;
    // If it is invalid, there has been a warning.
    if (hasSettingsOf(job, scenario))
      return job.model.runs.filter((run) => run.name === name).map((run) => judgeScenario({ job, run }, machine));
    const { value, diagnostics } = selectScenario(job, scenario);
    if (!value) return [{ run: { name, span }, failure: { span, ...diagnostics[0]!, rule: "scenario" } }];
    const { trace: _, violations, ...result } = judgeScenario(value);
    const heading = scenarioHeading(name, value.job);
    return [
      { ...result, run: { name, span }, heading, violations: violations?.map(({ finding: _, ...rest }) => rest) },
    ];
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
  const [shortest] = job.model.runs
    .flatMap((run) => {
      const { violations = [] } = known.find((one) => one.run === run) ?? judgeScenario({ job, run }, machine);
      return violations.filter((one) => one.isWithinConstraints).map((one) => ({ ...one, scenario: run.name }));
    })
    .sort((one, other) => one.step - other.step);
  if (!shortest) return verdict;
  const properties = [{ name: shortest.name, verdict: "violated" as const }];
  const { largestFinished: _, ...rest } = withFindings(verdict, { findings: [shortest.finding!], properties });
  return { ...rest, fromScenario: shortest.scenario };
}

/** Returns what follows `run` in a scenario that has the job's settings: `NAME in CONFIG with { N = 3 }`. */
export function scenarioHeading(name: string, job: Job): string {
  const standard = defaultConfiguration(configurations(job.program().models.get(job.model.name)!));
  const settings = givenSettingTexts(job).map((text) => text.replace("=", " = "));
  return [
    name,
    ...(job.configuration.name === standard.name ? [] : [`in ${job.configuration.name}`]),
    ...(settings.length === 0 ? [] : [`with { ${settings.join(", ")} }`]),
  ].join(" ");
}
