/** The `simulate` function for a definition with `system`. */
import { againValues, valueText } from "../base/options/index.ts";
import type { Options, Protocol } from "../conformance/protocol/definition/index.ts";
import { comparisonText, walkStatistics } from "../output/report/conformance/index.ts";
import { printableLines, type WarningCollector } from "../output/report/index.ts";
import { walkSizes } from "../runs/system-walks.ts";
import { type Caller, errorAt } from "./caller.ts";
import { concludePass, errorWhileLoading, librarySupervisor, withChecks } from "./code-checks.ts";
import { diagnosticsError, files, paint, width } from "./model-file.ts";

export async function simulateSystem(
  protocol: Protocol,
  path: string,
  options: Options & { readonly seeds: number; readonly strict: boolean },
  caller: Caller,
  warnings: WarningCollector,
) {
  const { config, set, signal, maxTime, seed, seeds, strict } = options;
  const runner = librarySupervisor(signal, maxTime, protocol);
  const walked = await walkSizes(
    { protocol, path, files, runner, seed, overrides: { config, set }, syntax: "options" },
    { seeds, isOneRun: seed !== undefined && seeds === 1 },
  ).finally(runner.end);
  if ("limit" in walked) throw errorWhileLoading(caller, "simulate", path, walked);
  if ("problem" in walked) throw errorAt(caller, printableLines(walked.problem));
  if ("diagnostics" in walked) throw diagnosticsError(caller, walked.diagnostics);
  const checks = walked.flatMap(({ result }) => result.checks);
  const { result, set: size } = walked.at(-1)!;
  if (result.kind === "inconclusive") signal?.throwIfAborted();
  if (result.kind !== "holds") {
    const repeated = {
      config,
      ...(result.system!.coverage.overlaps ? { seed, seeds } : { seed: result.system!.coverage.seed, seeds: 1 }),
      set: walked.length > 1 ? { ...size, ...set } : set,
    };
    const again = `simulate(…, ${valueText(againValues("simulate", repeated))})`;
    throw withChecks(errorAt(caller, printableLines(comparisonText({ ...result, again }, paint, width))), checks);
  }
  const ofModel = walked.flatMap(({ warnings }) => warnings);
  const warned = concludePass(caller, checks, warnings, { ofCode: [], ofModel, strict });
  const statistics = { ...walkStatistics(walked, seed ?? 1), ...warned };
  return withChecks(Object.defineProperty(statistics, "system", { value: result.system!.coverage }), checks);
}
