/** The plan of `check --scenario`: selects the named `run` scenarios of a file, and judges each without a search. */

import { closest, type Diagnostic } from "../base/source/index.ts";
import type { RunResult } from "../checker/counterexample/index.ts";
import {
  declaredScenarios,
  type Job,
  judgeScenario,
  parseSettings,
  type SelectedScenario,
  scenarioWarnings,
  selectScenario,
  uniqueDiagnostics,
} from "../checker/driver/index.ts";
import { createMachine, type Machine } from "../checker/interpreter/index.ts";
import type { Host } from "../host/host.ts";
import { type Checked, checkOfScenario, omissionsOfScenario } from "../output/report/index.ts";
import { jobsOf } from "./jobs.ts";
import { withinLimit } from "./within-limit.ts";

interface ScenarioOptions {
  readonly paths: readonly string[];
  readonly scenario?: readonly string[];
  readonly model?: readonly string[];
  readonly config?: readonly string[];
  readonly set: readonly string[];
  readonly fault: readonly string[];
  readonly maxTime?: number;
}

export interface JudgedScenario extends SelectedScenario {
  readonly machine: Machine;
  readonly result: RunResult;
  /** The verdict, and what it leaves out. */
  readonly checks: readonly Checked[];
}

interface ScenarioObserver {
  /** Gets the warnings about a model before its scenarios run. Some may recur. */
  onWarnings(warnings: readonly Diagnostic[]): void;
  /** Called when a scenario has ended, before the next one starts. */
  onResult(scenario: JudgedScenario): void;
}

type Refused = { readonly diagnostics: readonly Diagnostic[] };

/** Throws `Cancelled` at the time limit and at an interrupt. */
export function runScenarios(
  options: ScenarioOptions,
  host: Host,
  observer: ScenarioObserver,
): { readonly scenarios: readonly JudgedScenario[] } | Refused {
  return withinLimit(host, options, () => {
    const selection = selectNamed(options, host, observer);
    if ("diagnostics" in selection) return selection;
    const scenarios = selection.selected.map((selected): JudgedScenario => {
      const { job } = selected;
      observer.onWarnings(scenarioWarnings(job));
      const machine = createMachine(job.model);
      const result = judgeScenario(selected, machine);
      const checks = [checkOfScenario(job, result), ...omissionsOfScenario(job, result)];
      const judged = { ...selected, machine, result, checks };
      observer.onResult(judged);
      return judged;
    });
    return { scenarios };
  });
}

function selectNamed(
  options: ScenarioOptions,
  host: Host,
  observer: ScenarioObserver,
): { readonly selected: readonly SelectedScenario[] } | Refused {
  const { paths, model: models = [undefined], scenario: wanted = [] } = options;
  if (paths.length !== 1) return { diagnostics: [{ rule: "usage", message: "`--scenario` needs exactly one file" }] };
  const given = parseSettings(options.set, options.fault);
  if (!given.value) return { diagnostics: given.diagnostics };
  const jobs: Job[] = [];
  for (const model of models) {
    const found = jobsOf(paths[0]!, { model }, host);
    if ("diagnostics" in found) return found;
    jobs.push(...found.jobs);
  }
  observer.onWarnings(jobs.flatMap(scenarioWarnings));
  const names = jobs.flatMap((job) => declaredScenarios(job).map(({ name }) => name));
  const unknown = wanted.filter((name) => !names.includes(name));
  if (unknown.length > 0) return { diagnostics: unknown.map((name) => unknownScenario(name, names)) };
  const phases = jobs.flatMap((job) =>
    declaredScenarios(job)
      .filter(({ name }) => wanted.includes(name))
      // A configuration on the command line replaces all that the scenario declares.
      .flatMap((own) => options.config?.map((configuration) => ({ ...own, configuration, settings: [] })) ?? own)
      .map((scenario) => selectScenario(job, scenario, given.value)),
  );
  const diagnostics = uniqueDiagnostics(phases.flatMap((phase) => phase.diagnostics));
  return diagnostics.length > 0 ? { diagnostics } : { selected: phases.map(({ value }) => value!) };
}

function unknownScenario(name: string, names: readonly string[]): Diagnostic {
  const near = closest(name, names);
  return {
    rule: "usage",
    message: `unknown scenario \`${name}\``,
    expected: names.join(", ") || undefined,
    hint: near && `did you mean \`${near}\`?`,
  };
}
