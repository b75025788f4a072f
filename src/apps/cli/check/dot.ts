/**
 * `check FILE --dot`: prints the state graph of a small model for Graphviz. Violations are marked in the graph, but
 * there is no verdict.
 */

import { jobsOf } from "../../../api/internal/jobs.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { type Job, limitOf, limitsOfJobs, stopped, Watch } from "../../../checker/checker/index.ts";
import { createMachine } from "../../../checker/interpreter/index.ts";
import { expandPaths } from "../../../node/files.ts";
import { shellWord } from "../../../node/shell-word.ts";
import { codeOfLimit, count, type ExitCode, exitCodes, worst } from "../../../output/report/index.ts";
import { Atlas, dotOf, mostNodes, Stepper } from "../../../output/view/space/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { mistakeCode } from "../invocation/mistakes.ts";
import type { CheckRequest } from "./requests.ts";

const understood =
  "dot model config set fault only max-states max-depth max-time memory workers quiet continue exact".split(" ");

/** `flags` lists the names of the options given on the command line. */
export async function writeDot(
  request: CheckRequest,
  flags: readonly string[],
  context: CommandContext,
): Promise<ExitCode> {
  const watch = new Watch(context.host, request);
  try {
    const chosen = watch.endable(() => choose(request, flags, context));
    if ("model" in chosen) return draw(chosen, request, context, watch);
    context.tell(chosen);
    return worst(chosen.map(mistakeCode));
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    context.tell([stopped(limit)]);
    return codeOfLimit(limit);
  } finally {
    watch.end();
  }
}

function choose(
  request: CheckRequest,
  flags: readonly string[],
  { host }: CommandContext,
): Job | readonly Diagnostic[] {
  const usage = (message: string, hint: string): Diagnostic[] => [{ rule: "usage", message, hint }];
  const { paths, model, config, only, set: settings, fault: faults, symmetry } = request;
  const other = flags.find((flag) => !understood.includes(flag) && !(flag === "symmetry" && symmetry === "off"));
  if (other)
    return usage(
      `\`--dot\` cannot be combined with \`--${other}\``,
      "`--dot` only draws the full state graph of one configuration",
    );
  const { files, diagnostics } = expandPaths(host, paths);
  if (diagnostics.length > 0) return diagnostics;
  if (files.length !== 1)
    return usage("`--dot` needs exactly one model file", `\`${host.command} FILE --dot | dot -Tsvg > states.svg\``);
  const found = jobsOf(files[0]!, { model, config, only, settings, faults }, host);
  if ("diagnostics" in found) return found.diagnostics;
  const { jobs } = found;
  if (jobs.length > 1)
    return usage(
      `\`--dot\` draws one model, but the file has several: ${jobs.map(({ name }) => name).join(", ")}`,
      "select one with `--model`",
    );
  const limits = limitsOfJobs(jobs);
  return limits.length > 0 ? limits : jobs[0];
}

function draw(job: Job, request: CheckRequest, context: CommandContext, watch: Watch): ExitCode {
  const { maxStates = mostNodes, maxDepth, memory } = request;
  const stepper = watch.endable(() => new Stepper(job, createMachine(job.model)));
  const [failure] = stepper.initial.failures;
  if (failure) {
    context.tell([
      { rule: "no-verdict", message: `cannot compute the initial state: ${failure.message}`, span: failure.span },
    ]);
    return exitCodes.modelError;
  }
  const limits = { bytes: memory, levels: maxDepth ?? Number.POSITIVE_INFINITY };
  const atlas = watch.endable(() => new Atlas(stepper, limits).search(({ extent }) => extent.states > maxStates));
  const { states, depth, end } = atlas.extent;
  if (states <= maxStates && end !== "memory") {
    context.copy(watch.endable(() => dotOf(atlas)));
    return exitCodes.holds;
  }
  const remedies = [
    `\`${context.host.command} view ${shellWord(job.path)}\` groups the states`,
    ...(depth > 1 ? [`\`--max-depth ${depth - 1}\` draws the first ${count(atlas.levels.at(-1)!)}`] : []),
    ...(job.model.parameters.length > 0 ? ["`--set` makes the model smaller"] : []),
    `\`${end === "memory" ? "--memory" : "--max-states"}\` raises the limit`,
  ];
  const message = `${job.name} is too large to draw: it has more ${end === "memory" ? "states than fit in memory" : `than ${count(maxStates)} states`}`;
  context.tell([{ rule: "usage", message, hint: remedies.join("; ") }]);
  return exitCodes.inconclusive;
}
