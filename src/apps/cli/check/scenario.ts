/** `check FILE --scenario NAME`: runs the named `run` scenarios of a model and skips the search, which can take minutes. */

import { givenSettingTexts, settingsByFlag } from "../../../checker/driver/index.ts";
import {
  checkedDiagnostic,
  type ExitCode,
  exitCodes,
  jsonDocument,
  scenarioJson,
  summarizeScenario,
} from "../../../output/report/index.ts";
import { runScenarios } from "../../../runs/scenarios.ts";
import { conclude, concludeWithErrors } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { reportNamedScenario } from "./print-scenario.ts";
import type { CheckRequest } from "./requests.ts";
import { saveFirstTrace, traceDocument } from "./trace-document.ts";

export function checkScenario(request: CheckRequest, context: CommandContext): ExitCode {
  const run = runScenarios(request, context.host, {
    onWarnings: (warnings) => context.warn(warnings),
    onResult: (scenario) => reportNamedScenario(scenario, request, context),
  });
  if ("diagnostics" in run) return concludeWithErrors(request, context, run.diagnostics);
  const { scenarios: results } = run;
  const traces = results.flatMap(({ job, result }) =>
    (result.violations ?? []).flatMap(({ finding }) =>
      traceDocument(finding!, job, { ...request, ...settingsByFlag(givenSettingTexts(job)) }),
    ),
  );
  const unwritten = request.traceOut === undefined ? [] : saveFirstTrace(traces[0], request, context);
  const scenarios = results.map(({ job, result, checks }) => ({
    model: job.model.name,
    config: job.configuration.name,
    ...scenarioJson(result),
    summary: summarizeScenario(job, result, checks, { verbose: request.verbose }),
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
