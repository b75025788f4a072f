/** Runs the random walks of a definition with `system`, at each of its sizes. Shared by the command and the function. */
import type { WalkedSize } from "../output/report/conformance/index.ts";
import { prepareComparison } from "./comparison.ts";
import type { ComparedFile, ComparisonRequest, NotCompared } from "./comparison-outcome.ts";

export interface ComparedSize extends ComparedFile, WalkedSize {
  readonly question: ComparisonRequest;
}

/** Stops at the first size that does not pass. Without `seeds`, the sizes share the time limit. */
export async function walkSizes(
  request: ComparisonRequest,
  { seeds, isOneRun }: { readonly seeds: number | undefined; readonly isOneRun: boolean },
): Promise<NotCompared | readonly ComparedSize[]> {
  const { protocol, runner } = request;
  const sizes = [{}, ...(isOneRun ? [] : (protocol.sizes ?? []))];
  const walked: ComparedSize[] = [];
  for (const [at, set] of sizes.entries()) {
    const share = runner.child(seeds === undefined ? { maxTime: runner.secondsLeft! / (sizes.length - at) } : {});
    const sized = { ...protocol, set: { ...protocol.set, ...protocol.runs, ...set } };
    const question = { ...request, protocol: sized, runner: share, walks: { seeds } };
    const prepared = prepareComparison(question);
    const compared = "run" in prepared ? await prepared.run() : prepared;
    if (!("result" in compared)) return compared;
    walked.push({ ...compared, result: { ...compared.result, seconds: share.seconds }, set, question });
    if (compared.result.kind !== "holds") break;
  }
  return walked;
}
