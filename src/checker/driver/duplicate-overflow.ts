/**
 * Handles an overflow that only unlimited duplication causes. Duplicates fill any capacity, so it is not a model error,
 * and the check is repeated with the capacities as bounds.
 *
 * Such a bound must not hide what a few duplicates do. If a repeated order makes a batch send twice as many charges, that
 * very step may be the one that never fits. So a pass also needs a search with few duplicates and room for all messages.
 */

import {
  canOverflowWithCopies,
  hasUnlimitedDuplication,
  type Model,
  withCapacitiesAsBounds,
  withoutDuplicates,
  withRoomForCopies,
} from "../../language/ir/index.ts";
import { type Finding, type Verdict, verdictKind } from "../counterexample/index.ts";
import type { Job } from "./selection.ts";
import { parseSettings } from "./settings.ts";

export const fewDuplicates = 2;

/** Returns the result of `run` for the job, or for `withBoundedDuplicates` of it. */
export async function withRoomForDuplicates<Result extends { readonly verdict: Verdict }>(
  job: Job,
  run: (job: Job) => Promise<Result>,
): Promise<Result> {
  const result = await run(job);
  if (!hasUnlimitedDuplication(job.model) || !result.verdict.findings.some(isOverflow)) return result;
  const probe = async (model: Model, duplicates: Job["duplicates"]): Promise<Verdict> => {
    const configuration = { ...job.configuration, outcomes: [] };
    const bare = {
      wanted: duplicates === "none" ? [] : job.wanted,
      warnings: [],
      withRuns: false,
      modelWith: undefined,
    };
    return (await run({ ...job, ...bare, model, duplicates, configuration })).verdict;
  };
  if ((await probe(withoutDuplicates(job.model), "none")).findings.some(isOverflow)) return result;
  const bounded = await run(withBoundedDuplicates(job));
  if (verdictKind(bounded.verdict) !== "holds") return bounded;
  const few = job.modelWith?.(parseSettings([], [`duplication.total=${fewDuplicates}`]).value!).value;
  const isSafe = few && verdictKind(await probe(withRoomForCopies(few, fewDuplicates), "few")) === "holds";
  return isSafe ? bounded : result;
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
