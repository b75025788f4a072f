/**
 * Handles an overflow that only unlimited duplication causes. No capacity would avoid it, so it is not a model error,
 * and the check is repeated with the capacities as bounds.
 */
import {
  canOverflowWithCopies,
  hasUnlimitedDuplication,
  withCapacitiesAsBounds,
  withoutDuplicates,
} from "../../language/ir/index.ts";
import type { Finding, Verdict } from "../counterexample/index.ts";
import type { Job } from "./selection.ts";

/** Returns the result of `run` for the job, or for `withBoundedDuplicates` of it. */
export async function withRoomForDuplicates<Result extends { readonly verdict: Verdict }>(
  job: Job,
  run: (job: Job) => Promise<Result>,
): Promise<Result> {
  const result = await run(job);
  if (!hasUnlimitedDuplication(job.model) || !result.verdict.findings.some(isOverflow)) return result;
  const { verdict } = await run({
    ...job,
    model: withoutDuplicates(job.model),
    duplicates: "none",
    configuration: { ...job.configuration, outcomes: [] },
    wanted: [],
    withRuns: false,
    modelWith: undefined,
  });
  return verdict.findings.some(isOverflow) ? result : run(withBoundedDuplicates(job));
}

export const withBoundedDuplicates = (job: Job): Job => ({
  ...job,
  model: withCapacitiesAsBounds(job.model),
  duplicates: "bounded",
});

function isOverflow(finding: Finding): boolean {
  const network = finding.kind === "error" ? finding.failure.overflow?.network : undefined;
  return network !== undefined && canOverflowWithCopies(network);
}
