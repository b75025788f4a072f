/** `check FILE --scenario NAME`: one `run` of a model, without the search that may take minutes. */
import { type Job, Watch } from "../../checker/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import type { Run } from "../../ir/index.ts";
import { diagnosticText } from "../../report/index.ts";
import { closest, type Diagnostic } from "../../source/index.ts";
import { runScenario } from "../../trace/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { type ExitCode, exitCodes, worst } from "../invocation/exit.ts";
import { jobsOf } from "../invocation/jobs.ts";
import { mistakesCode } from "../invocation/mistakes.ts";
import type { CheckRequest } from "./requests.ts";

const understood = ["scenario", "model", "max-time", "html", "mermaid"];

/** `flags`: the names of those that were given. */
export function checkScenario(request: CheckRequest, flags: readonly string[], context: CommandContext): ExitCode {
  const watch = new Watch(context.host, request);
  try {
    return watch.endable(() => tryNamed(request, flags, context));
  } finally {
    watch.end();
  }
}

function tryNamed(
  { paths, model, scenario = "" }: CheckRequest,
  flags: readonly string[],
  context: CommandContext,
): ExitCode {
  const refuse = (...mistakes: readonly Diagnostic[]) => {
    context.tell(mistakes);
    return mistakesCode(mistakes);
  };
  const other = flags.find((flag) => !understood.includes(flag));
  if (other || paths.length !== 1) {
    const message = `\`--scenario\` ${other ? `does not go with \`--${other}\`` : "needs one file"}`;
    return refuse({
      rule: "usage",
      message,
      hint: "it runs one scenario with the file's own settings, and nothing else",
    });
  }
  const found = jobsOf(paths[0]!, { model }, context.host);
  if ("diagnostics" in found) return refuse(...found.diagnostics);
  const all = found.jobs.flatMap((job) => job.model.runs.map((run) => ({ job, run })));
  const named = all.filter(({ run }) => run.name === scenario);
  if (named.length > 0) return worst(named.map(({ job, run }) => tryOne(job, run, context)));
  const names = all.map(({ run }) => run.name);
  const near = closest(scenario, names);
  return refuse({
    rule: "usage",
    message: `there is no scenario \`${scenario}\``,
    expected: names.join(", ") || undefined,
    hint: near && `did you mean \`${near}\`?`,
  });
}

function tryOne(job: Job, run: Run, { print, paint, width, listener }: CommandContext): ExitCode {
  const { failure } = runScenario(createMachine(job.model), run);
  const verdict = `${job.name}: run ${run.name} ${failure ? "failed" : "passed"}`;
  if (failure) print(diagnosticText(failure, paint, width));
  print(`${failure ? paint.bad("✗") : paint.good("✓")} ${verdict}`);
  listener?.({ kind: "scenario", job, name: run.name });
  return failure ? exitCodes.missed : exitCodes.holds;
}
