/**
 * `check FILE --dot`: prints the state graph of a small model for Graphviz. Violations are marked in the graph, but
 * there is no verdict.
 */

import { shellQuote } from "../../../base/options/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { Supervisor } from "../../../base/support/index.ts";
import { type Job, unsupportedFeaturesOfJobs } from "../../../checker/driver/index.ts";
import { createMachine } from "../../../checker/interpreter/index.ts";
import { expandPaths } from "../../../host/files.ts";
import { count, type ExitCode, exitCodes } from "../../../output/report/index.ts";
import { dotOf, ExploredGraph, maxNodes, Stepper } from "../../../output/view/space/index.ts";
import { jobsOf } from "../../../runs/jobs.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import type { CheckRequest } from "./requests.ts";

export async function writeDot(request: CheckRequest, context: CommandContext): Promise<ExitCode> {
  const watch = new Supervisor(context.host, request);
  try {
    const chosen = watch.cancellable(() => choose(request, context));
    if ("model" in chosen) return draw(chosen, request, context, watch);
    context.printDiagnostics(chosen);
    return exitCodeOfErrors(chosen);
  } finally {
    watch.end();
  }
}

function choose(request: CheckRequest, { host }: CommandContext): Job | readonly Diagnostic[] {
  const usage = (message: string, hint: string): Diagnostic[] => [{ rule: "usage", message, hint }];
  const { paths, model, config, only, set: settings, fault: faults } = request;
  const { files, diagnostics } = expandPaths(host, paths);
  if (diagnostics.length > 0) return diagnostics;
  if (files.length !== 1)
    return usage("`--dot` needs exactly one model file", `\`${host.command} FILE --dot | dot -Tsvg > states.svg\``);
  const [repeated] = Object.entries({ model, config }).find(([, names = []]) => names.length > 1) ?? [];
  if (repeated) return usage(`\`--dot\` takes only one \`--${repeated}\``, "run the command once for each");
  const found = jobsOf(files[0]!, { model: model?.[0], config: config?.[0], only, settings, faults }, host);
  if ("diagnostics" in found) return found.diagnostics;
  const { jobs } = found;
  if (jobs.length > 1)
    return usage(
      `\`--dot\` draws one model, but the file has several: ${jobs.map(({ name }) => name).join(", ")}`,
      "select one with `--model`",
    );
  const limits = unsupportedFeaturesOfJobs(jobs);
  return limits.length > 0 ? limits : jobs[0];
}

function draw(job: Job, request: CheckRequest, context: CommandContext, watch: Supervisor): ExitCode {
  const { maxStates = maxNodes, maxDepth, maxMemory } = request;
  const stepper = watch.cancellable(() => new Stepper(job, createMachine(job.model)));
  const [failure] = stepper.initial.failures;
  if (failure) {
    context.printDiagnostics([
      { rule: "no-verdict", message: `cannot compute the initial state: ${failure.message}`, span: failure.span },
    ]);
    return exitCodes.modelError;
  }
  const limits = { bytes: maxMemory, levels: maxDepth ?? Number.POSITIVE_INFINITY };
  const graph = watch.cancellable(() =>
    new ExploredGraph(stepper, limits).search(({ extent }) => extent.states > maxStates),
  );
  const { states, depth, end } = graph.extent;
  if (states <= maxStates && end !== "memory") {
    context.printVerbatim(watch.cancellable(() => dotOf(graph)));
    return exitCodes.holds;
  }
  const remedies = [
    `\`${context.host.command} view ${shellQuote(job.path)}\` groups the states`,
    ...(depth > 1 ? [`\`--max-depth ${depth - 1}\` draws the first ${count(graph.levels.at(-1)!)}`] : []),
    ...(job.model.parameters.length > 0 ? ["`--set` makes the model smaller"] : []),
    `\`${end === "memory" ? "--max-memory" : "--max-states"}\` raises the limit`,
  ];
  const message = `${job.name} is too large to draw: it has more ${end === "memory" ? "states than fit in memory" : `than ${count(maxStates)} states`}`;
  context.printDiagnostics([{ rule: "usage", message, hint: remedies.join("; ") }]);
  return exitCodes.inconclusive;
}
