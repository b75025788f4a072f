/** `check FILE --scenario NAME`: runs the named `run` scenarios of a model and skips the search, which can take minutes. */

import { jobsOf } from "../../../api/internal/jobs.ts";
import { closest, type Diagnostic } from "../../../base/source/index.ts";
import type { Job } from "../../../checker/driver/index.ts";
import type { ExitCode } from "../../../output/report/index.ts";
import { conclude, concludeWithErrors as refuseWith } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { reportFormatNames } from "../invocation/reports.ts";
import { withinLimit } from "../invocation/within-limit.ts";
import type { CheckRequest } from "./requests.ts";
import { runScenarios } from "./run-scenarios.ts";

const supportedFlags = [
  "scenario",
  "model",
  "max-time",
  "html",
  "mermaid",
  "json",
  "quiet",
  "strict",
  ...reportFormatNames,
];

/** `flags` lists the names of the options given on the command line. */
export function checkScenario(request: CheckRequest, flags: readonly string[], context: CommandContext): ExitCode {
  return withinLimit(context.host, request, () => runNamedScenarios(request, flags, context));
}

function runNamedScenarios(request: CheckRequest, flags: readonly string[], context: CommandContext): ExitCode {
  const { paths, model: models = [undefined], scenario: wanted = [] } = request;
  const refuse = (...errors: readonly Diagnostic[]) => refuseWith(request, context, errors);
  const other = flags.find((flag) => !supportedFlags.includes(flag));
  if (other || paths.length !== 1) {
    const message = `\`--scenario\` ${other ? `cannot be combined with \`--${other}\`` : "needs exactly one file"}`;
    return refuse({
      rule: "usage",
      message,
      hint: "`--scenario` only runs scenarios with the settings in the file",
    });
  }
  const jobs: Job[] = [];
  for (const model of models) {
    const found = jobsOf(paths[0]!, { model }, context.host);
    if ("diagnostics" in found) return refuse(...found.diagnostics);
    jobs.push(...found.jobs);
  }
  context.warn(jobs.flatMap(({ warnings }) => warnings));
  const names = jobs.flatMap((job) => job.model.runs.map(({ name }) => name));
  const unknown = wanted.filter((name) => !names.includes(name));
  if (unknown.length > 0) return refuse(...unknown.map((name) => unknownScenario(name, names)));
  return conclude(request, context, {
    strict: request.strict,
    checks: jobs.flatMap((job) => runScenarios(job, request, context)),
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
