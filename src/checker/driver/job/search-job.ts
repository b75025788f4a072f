/** Plans and runs the search of one configuration: exhaustive, in memory or on disk, or by random walks. */
import { defaultSampleAbove, hasExtraRoom, marksDuplicates, type Network } from "../../../language/ir/index.ts";
import type { Verdict } from "../../counterexample/index.ts";
import { featuresOf } from "../../engine/index.ts";
import { createMachine, type Machine } from "../../interpreter/index.ts";
import { savedAttempt } from "../../search/index.ts";
import { planPartialOrder, planRemoval } from "../plan/reduction-plan.ts";
import { continuesAfterViolation, identityOf } from "../plan/search-identity.ts";
import { planSymmetry } from "../plan/symmetry.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { JobRequest, SearchPauses, SearchRequest } from "../request/request.ts";
import { type DiskUse, withDiskProgress } from "../request/storage-folder.ts";
import { checkModel } from "../search/check-model.ts";
import { checksProperty, type Job } from "../selection/selection.ts";
import { simulateModel, type WalkRequest } from "../walks/simulate.ts";
import { type JobResult, type PreparedCheck, resultOfSearch } from "./job-result.ts";
import { WalksInSearch } from "./walks-at-limit.ts";

/** Chooses the reductions, and what the search looks for. */
export const prepareCheck = (job: Job, request: JobRequest & WalkRequest, watch: CheckerSupervisor): PreparedCheck => ({
  job,
  request,
  watch,
  machine: watch.cancellable(() => createMachine(job.model)),
  search: {
    ...request,
    continue: continuesAfterViolation(job, request),
    deadlock: checksProperty("deadlock", job),
    renaming: watch.cancellable(() => planSymmetry(job, request)),
    removesDeadData: planRemoval(job, request),
    partialOrder: planPartialOrder(job, request),
  },
});

/** Runs only the exhaustive search of a job. */
export async function searchJob(job: Job, request: JobRequest, watch: CheckerSupervisor): Promise<Verdict> {
  const { machine, search } = prepareCheck(job, request, watch);
  return checkModel(machine, search, watch);
}

/** Runs only the search that the request asks for, and guided walks if that runs out of time or memory. */
export async function searchOrWalk(check: PreparedCheck): Promise<JobResult> {
  const walks = new WalksInSearch(check);
  return walks.addTo(await runSearch(check, walks.beforeTimeLimit));
}

/** An exhaustive search has its own storage if the request has a folder for that. */
export async function runSearch({ job, machine, search, watch }: PreparedCheck, pauses: SearchPauses) {
  if (search.simulate) {
    const { sampleAbove = defaultSampleAbove } = search;
    const own = watch.child();
    return resultOfSearch(job, await simulateModel(machine, { ...search, sampleAbove, job }, own).finally(own.end));
  }
  const storage = search.storageFolder?.open(identityOf(job, search));
  const shown = watch.child({}, storage && withDiskProgress(watch.environment, storage));
  let verdict: Verdict;
  let disk: DiskUse | undefined;
  try {
    verdict = await startOrResume(machine, { ...search, ...pauses, storage }, shown);
  } finally {
    shown.end();
    disk = storage?.close();
  }
  return resultOfSearch(job, { machine, verdict, ...(disk && { disk }) });
}

/**
 * A stored search that started without extra room for duplicates has the right states for as long as nothing overflows.
 * That is not so if a network needs marks, but then the code differs, which makes a new search start beside it.
 */
async function startOrResume(machine: Machine, request: SearchRequest, watch: CheckerSupervisor): Promise<Verdict> {
  const { model } = machine;
  const { storage } = request;
  const saved = storage && savedAttempt(storage);
  const lacksRoom = saved && !featuresOf(saved.engineVersion).extraRoom && model.networks.some(hasExtraRoom);
  if (lacksRoom && !model.networks.some(marksDuplicates)) {
    const networks = model.networks.map((one): Network => ({ ...one, extraCapacities: undefined }));
    const verdict = await checkModel(createMachine({ ...model, networks }), request, watch);
    if (!verdict.findings.some((one) => one.kind === "error" && one.failure.overflow)) return verdict;
    storage.startBeside();
  }
  return checkModel(machine, request, watch);
}
