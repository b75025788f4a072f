/** The `lockstep` function: checks an implementation against its model in every reachable state. */

import { validateReplayFormat } from "../conformance/lockstep/index.ts";
import type {
  Model,
  Options,
  ProcessesOf,
  Protocol,
  Report,
  UntypedKinds,
} from "../conformance/protocol/definition/index.ts";
import { comparisonText } from "../output/report/conform/index.ts";
import { printableLines } from "../output/report/index.ts";
import { type Caller, callerOf, errorAt } from "./caller.ts";
import { emittedWarnings, errorWhileLoading, libraryRunner, type WithChecks, withChecks } from "./code-checks.ts";
import { compareFile } from "./internal/comparison.ts";
import { diagnosticsError, files, paint, width } from "./model-file.ts";
import { resolveProtocolModel } from "./protocol-model.ts";

const optionNames = ["config", "set", "values", "pairs", "partial", "replay", "replayFormat", "maxTime", "signal"];

/**
 * Checks that an implementation conforms to a model, by exploring every state that the two can reach together. The code
 * implements its processes. The model supplies the network, the faults, and every process type that has no code.
 *
 * The promise rejects if the code takes a step that the model does not allow, or if anything remains undecided. The
 * error's message shows a shortest counterexample, and its `replay` property can be passed back as an option. Both the
 * result and the error list the verdict of each check in `checks`.
 *
 * @param of A model file or a whole protocol. A relative path is resolved against the calling file's folder, then the
 * folders above it, then the working directory.
 * @param processes The implementation of each process type. These override the protocol's own.
 * @param options These override the protocol's own.
 * @example
 * test("the server conforms to its model", () => lockstep("lock.spec", { Server: server }));
 */
export function lockstep<Kinds = UntypedKinds>(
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
  const fail = (message: string) => errorAt(caller, printableLines(message));
  signal?.throwIfAborted();
  // This comes first, because a newer format may bring options that this version does not know.
  const unreadable = validateReplayFormat(replayFormat);
  if (unreadable !== undefined) throw fail(unreadable);
  const path = resolveProtocolModel(given, options, optionNames, caller);
  const protocol = { ...given, ...options, processes: { ...given.processes, ...processes } };
  const runner = libraryRunner(caller, signal, maxTime);
  const morePairs = "more product states remain; raise `pairs`, or set `partial` to accept an incomplete search";
  const compared = await compareFile({ protocol, path, files, replay, runner, stateLimitHint: morePairs }).finally(() =>
    runner.end(),
  );
  if ("limit" in compared) throw errorWhileLoading(caller, "lockstep", path, compared);
  if ("problem" in compared) throw fail(compared.problem);
  if ("diagnostics" in compared) throw diagnosticsError(caller, compared.diagnostics);
  const { result, replaySteps } = compared;
  if (result.kind === "inconclusive") signal?.throwIfAborted();
  if (result.kind !== "holds") {
    // `replay` is not enumerable: test runners would print it, and the message already shows the trace.
    const error = Object.defineProperty(fail(comparisonText(result, paint, width)), "replay", { value: replaySteps });
    throw withChecks(error, result.checks);
  }
  const { pairs, steps, cut, unsent, never, warnings } = result.statistics;
  return withChecks({ pairs, steps, cut, unsent, never, ...emittedWarnings(warnings) }, result.checks);
}
