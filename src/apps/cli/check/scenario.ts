/** `check FILE --scenario NAME`: runs one `run` scenario of a model and skips the search, which can take minutes. */

import { jobsOf } from "../../../api/internal/jobs.ts";
import { closest, type Diagnostic } from "../../../base/source/index.ts";
import { runScenario } from "../../../checker/counterexample/index.ts";
import type { Job } from "../../../checker/driver/index.ts";
import { createMachine } from "../../../checker/interpreter/index.ts";
import type { Run } from "../../../language/ir/index.ts";
import type { ExitCode } from "../../../output/report/index.ts";
import { type Checked, checkOfScenario, diagnosticText, verdictMark } from "../../../output/report/index.ts";
import { conclude, concludeWithErrors as refuseWith } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { withinLimit } from "../invocation/within-limit.ts";
import type { CheckRequest } from "./requests.ts";

const supportedFlags = ["scenario", "model", "max-time", "html", "mermaid"];

/** `flags` lists the names of the options given on the command line. */
export function checkScenario(request: CheckRequest, flags: readonly string[], context: CommandContext): ExitCode {
  return withinLimit(context.host, request, () => runNamedScenario(request, flags, context));
}

function runNamedScenario(
  { paths, model, scenario = "" }: CheckRequest,
  flags: readonly string[],
  context: CommandContext,
): ExitCode {
  const refuse = (...errors: readonly Diagnostic[]) => refuseWith({}, context, errors);
  const other = flags.find((flag) => !supportedFlags.includes(flag));
  if (other || paths.length !== 1) {
    const message = `\`--scenario\` ${other ? `cannot be combined with \`--${other}\`` : "needs exactly one file"}`;
    return refuse({
      rule: "usage",
      message,
      hint: "`--scenario` only runs one scenario with the settings in the file",
    });
  }
  const found = jobsOf(paths[0]!, { model }, context.host);
  if ("diagnostics" in found) return refuse(...found.diagnostics);
  const all = found.jobs.flatMap((job) => job.model.runs.map((run) => ({ job, run })));
  const named = all.filter(({ run }) => run.name === scenario);
  if (named.length > 0)
    return conclude({}, context, { checks: named.map(({ job, run }) => runAndPrint(job, run, context)) });
  const names = all.map(({ run }) => run.name);
  const near = closest(scenario, names);
  return refuse({
    rule: "usage",
    message: `unknown scenario \`${scenario}\``,
    expected: names.join(", ") || undefined,
    hint: near && `did you mean \`${near}\`?`,
  });
}

function runAndPrint(job: Job, run: Run, { print, paint, width, listener }: CommandContext): Checked {
  const result = runScenario(createMachine(job.model), run);
  const check = checkOfScenario(job, result);
  if (result.failure) print(diagnosticText(result.failure, paint, width));
  print(`${verdictMark([check], paint)} ${job.name}: run ${run.name} ${result.failure ? "failed" : "passed"}`);
  listener?.({ kind: "scenario", job, name: run.name });
  return check;
}
