/**
 * `lockstep("lock.spec", { Server: server })`: holds code against a model, in every state that the two can be in together. It
 * rejects with the card of the first step that the model can't do, at the line that has called it.
 */

import { problemWithReplayFormat } from "../conformance/lockstep/index.ts";
import type { Loose, Model, Options, ProcessesOf, Protocol, Report } from "../conformance/protocol/definition/index.ts";
import { comparisonText } from "../output/report/conform/index.ts";
import { printableLines } from "../output/report/index.ts";
import { type Caller, callerOf, errorAt } from "./caller.ts";
import { emittedWarnings, errorWhileLoading, libraryRunner, type WithChecks, withChecks } from "./code-checks.ts";
import { compareFile } from "./internal/comparison.ts";
import { files, paint, refusal, width } from "./model-file.ts";
import { modelOf } from "./protocol-model.ts";

const optionNames = ["config", "set", "values", "pairs", "partial", "replay", "replayFormat", "maxTime", "signal"];

/**
 * Holds code against a model, in every state that the two can be in together. The code plays its processes, the model everything
 * else: the network, faults, and each kind of process that has no code. Rejects with the shortest way to what the model can't do.
 *
 * The model's file is looked for beside the file that calls this, in the folders above it, then in the working folder. Of a whole
 * protocol, `processes` and `options` replace what it says itself. The error has the way as `replay`, to be given as an option.
 * It also rejects if anything is undecided. The result and the error have the verdict of each item as `checks`.
 */
export function lockstep<Kinds = Loose>(
  of: string | URL | Model<Kinds> | Protocol<Kinds>,
  processes?: ProcessesOf<NoInfer<Kinds>>,
  options: Options = {},
): Promise<Report & WithChecks> {
  const caller = callerOf(lockstep);
  const protocol = (typeof of === "object" && "model" in of ? of : { model: of, processes: {} }) as Protocol;
  return compare(protocol, (processes ?? {}) as Protocol["processes"], options, caller);
}

async function compare(
  given: Protocol,
  processes: Protocol["processes"],
  { replay, replayFormat, maxTime, signal, ...options }: Options,
  caller: Caller,
): Promise<Report & WithChecks> {
  const refuse = (message: string) => errorAt(caller, printableLines(message));
  signal?.throwIfAborted();
  // This comes first, because a newer format may bring options that this version does not know.
  const unreadable = problemWithReplayFormat(replayFormat);
  if (unreadable !== undefined) throw refuse(unreadable);
  const path = modelOf(given, options, optionNames, caller);
  const protocol = { ...given, ...options, processes: { ...given.processes, ...processes } };
  const runner = libraryRunner(caller, signal, maxTime);
  const morePairs = "there are more pairs; ask for more with `pairs`, or say `partial`";
  const compared = await compareFile({ protocol, path, files, replay, runner, morePairs }).finally(() => runner.end());
  if ("limit" in compared) throw errorWhileLoading(caller, "lockstep", path, compared);
  if ("problem" in compared) throw refuse(compared.problem);
  if ("diagnostics" in compared) throw refusal(caller, compared.diagnostics);
  const { result, way } = compared;
  if (result.kind === "inconclusive") signal?.throwIfAborted();
  if (result.kind !== "holds") {
    // Test runners show what can be enumerated, and the card says it better.
    const error = Object.defineProperty(refuse(comparisonText(result, paint, width)), "replay", { value: way });
    throw withChecks(error, result.checks);
  }
  const { pairs, steps, cut, unsent, never, warnings } = result.figures;
  return withChecks({ pairs, steps, cut, unsent, never, ...emittedWarnings(warnings) }, result.checks);
}
