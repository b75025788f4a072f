/** `simulate` on a definition with `system`: random walks, at the sizes in its `runs` and `sizes`. */

import { againLine } from "../../../base/options/index.ts";
import { type CheckerSupervisor, settingTexts } from "../../../checker/driver/index.ts";
import { comparisonText, walkedSizesJson } from "../../../output/report/conformance/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { Definition } from "../../../runs/definition.ts";
import { type CommandOptions, commandComparison } from "../../../runs/searches.ts";
import { walkSizes } from "../../../runs/system-walks.ts";
import { conclude, concludeWithErrors } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { type CodeRequest, concludeWhileLoading, isStrictCommand } from "../invocation/load-code.ts";
import type { ReportRequest } from "../invocation/reports.ts";
import { checksWithDetails } from "./compare-definition.ts";
import { saveTest } from "./compare-test.ts";

export async function simulateSystem(
  wanted: string,
  definition: Definition,
  runner: CheckerSupervisor,
  request: CodeRequest & ReportRequest & CommandOptions,
  extent: Parameters<typeof walkSizes>[1],
  context: CommandContext,
): Promise<ExitCode> {
  const { host, print, paint, width } = context;
  const outcome = await walkSizes({ ...commandComparison(definition, request), files: host, runner }, extent);
  runner.end();
  if ("limit" in outcome) return concludeWhileLoading("simulate", wanted, outcome, request, context);
  if ("diagnostics" in outcome) return concludeWithErrors(request, context, outcome.diagnostics);
  if ("problem" in outcome)
    return concludeWithErrors(request, context, [{ rule: "protocol", message: outcome.problem }], exitCodes.usage);
  /** The command line takes precedence over the definition. */
  const withSettings = (values: Parameters<typeof settingTexts>[0]) => {
    const { set, fault } = settingTexts(values);
    return { ...request, set: [...set, ...request.set], fault: [...fault, ...request.fault] };
  };
  const walked = outcome.map((size) => {
    // With `overlap`, a walk depends on those before it, and its timings on chance.
    const { seed, overlaps } = size.result.system!.coverage;
    const repeated = { ...withSettings(size.set), ...(!overlaps && { seed, seeds: undefined }) };
    return { ...size, result: { ...size.result, again: againLine(host.command, "simulate", [wanted], repeated) } };
  });
  const isShown = !request.json && !request.quiet;
  for (const size of walked) {
    context.warn(size.warnings, isShown);
    context.listener?.({ ...size, kind: "code" });
    if (isShown || (!request.json && size.result.kind !== "holds")) print(comparisonText(size.result, paint, width));
  }
  const { result, replaySteps, question } = walked.at(-1)!;
  const { runs, sizes } = definition.protocol;
  if (isShown && result.kind === "holds" && !runs && !sizes && request.set.length === 0 && result.model.parameters[0])
    print(`  ${paint.faint("to walk at a larger size than `compare`, set parameters in the definition's `runs`")}`);
  const saved = { ...withSettings(question.protocol.set ?? {}), search: [] };
  return conclude(request, context, {
    checks: walked.flatMap((size) => checksWithDetails(size.result)),
    strict: isStrictCommand(definition, request, context),
    errors: result.explanation ? saveTest({ wanted, definition, result, replaySteps }, saved, context) : [],
    errorCode: exitCodes.usage,
    json: (conclusion) => walkedSizesJson(walked, request.seed ?? 1, conclusion),
  });
}
