/** Runs the random walks of a definition with `system`, at each of its sizes. */
import type { WalkedSize } from "../output/report/conformance/index.ts";
import { prepareComparison } from "./comparison.ts";
import type { ComparedFile, ComparisonRequest, NotCompared } from "./comparison-outcome.ts";
import { type LoadedSystem, withSettings } from "./definition.ts";

export interface ComparedSize extends ComparedFile, WalkedSize {
  readonly question: ComparisonRequest<LoadedSystem>;
}

/** Stops at the first size that does not pass. Without `seeds`, the sizes share the time limit. */
export async function walkSizes(
  request: ComparisonRequest<LoadedSystem>,
  { seeds, isOneRun }: { readonly seeds: number | undefined; readonly isOneRun: boolean },
): Promise<NotCompared | readonly ComparedSize[]> {
  const { definition, runner } = request;
  const { settings } = definition;
  const sizes = [{}, ...(isOneRun ? [] : (settings.sizes ?? []))];
  const walked: ComparedSize[] = [];
  for (const [at, set] of sizes.entries()) {
    const share = runner.child(seeds === undefined ? { maxTime: runner.secondsLeft! / (sizes.length - at) } : {});
    const sized = withSettings(definition, { set: { ...settings.set, ...settings.runs, ...set } });
    const question = { ...request, definition: sized, unsized: definition, runner: share, walks: { seeds } };
    const prepared = prepareComparison(question);
    const compared = "run" in prepared ? await prepared.run() : prepared;
    if (!("result" in compared)) return compared;
    walked.push({ ...compared, result: { ...compared.result, seconds: share.seconds }, set, question });
    if (compared.result.kind !== "holds") break;
  }
  return walked;
}
