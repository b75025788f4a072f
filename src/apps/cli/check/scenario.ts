/** `check FILE --scenario NAME`: runs the named `run` scenarios of a model and skips the search, which can take minutes. */

import { closest, type Diagnostic } from "../../../base/source/index.ts";
import {
  declaredScenarios,
  givenSettingTexts,
  type Job,
  parseSettings,
  scenarioWarnings,
  selectScenario,
  settingsByFlag,
  uniqueDiagnostics,
} from "../../../checker/driver/index.ts";
import {
  checkedDiagnostic,
  type ExitCode,
  exitCodes,
  jsonDocument,
  scenarioJson,
} from "../../../output/report/index.ts";
import { jobsOf } from "../../../runs/jobs.ts";
import { conclude, concludeWithErrors as refuseWith } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { withinLimit } from "../invocation/within-limit.ts";
import type { CheckRequest } from "./requests.ts";
import { runNamedScenario } from "./run-scenarios.ts";
import { saveFirstTrace, traceDocument } from "./trace-document.ts";

export function checkScenario(request: CheckRequest, context: CommandContext): ExitCode {
  return withinLimit(context.host, request, () => runNamedScenarios(request, context));
}

function runNamedScenarios(request: CheckRequest, context: CommandContext): ExitCode {
  const { paths, model: models = [undefined], scenario: wanted = [] } = request;
  const refuse = (...errors: readonly Diagnostic[]) => refuseWith(request, context, errors);
  if (paths.length !== 1) return refuse({ rule: "usage", message: "`--scenario` needs exactly one file" });
  const given = parseSettings(request.set, request.fault);
  if (!given.value) return refuse(...given.diagnostics);
  const jobs: Job[] = [];
  for (const model of models) {
    const found = jobsOf(paths[0]!, { model }, context.host);
    if ("diagnostics" in found) return refuse(...found.diagnostics);
    jobs.push(...found.jobs);
  }
  context.warn(jobs.flatMap(scenarioWarnings));
  const names = jobs.flatMap((job) => declaredScenarios(job).map(({ name }) => name));
  const unknown = wanted.filter((name) => !names.includes(name));
  if (unknown.length > 0) return refuse(...unknown.map((name) => unknownScenario(name, names)));
  const selected = jobs.flatMap((job) =>
    declaredScenarios(job)
      .filter(({ name }) => wanted.includes(name))
      // A configuration on the command line replaces all that the scenario declares.
      .flatMap((own) => request.config?.map((configuration) => ({ ...own, configuration, settings: [] })) ?? own)
      .map((scenario) => selectScenario(job, scenario, given.value)),
  );
  const errors = uniqueDiagnostics(selected.flatMap(({ diagnostics }) => diagnostics));
  if (errors.length > 0) return refuse(...errors);
  const results = selected.map(({ value }) => {
    context.warn(scenarioWarnings(value!.job));
    return { job: value!.job, ...runNamedScenario(value!, request, context) };
  });
  const traces = results.flatMap(({ job, result }) =>
    (result.violations ?? []).flatMap(({ finding }) =>
      traceDocument(finding!, job, { ...request, ...settingsByFlag(givenSettingTexts(job)) }),
    ),
  );
  const unwritten = request.traceOut === undefined ? [] : saveFirstTrace(traces[0], request, context);
  const scenarios = results.map(({ job, result }) => ({
    model: job.model.name,
    config: job.configuration.name,
    ...scenarioJson(result),
  }));
  return conclude(request, context, {
    strict: request.strict,
    checks: [
      ...results.flatMap(({ checks }) => checks),
      ...unwritten.map((error) => checkedDiagnostic(error, exitCodes.usage)),
    ],
    json: (conclusion) => jsonDocument([], [], conclusion, { scenarios }),
  });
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
