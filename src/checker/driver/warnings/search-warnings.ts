/** Computes the warnings of a configuration after its search. Some of them need a further search. */
import { type Vacuity, type Verdict, vacuityOf } from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { defaultRequest, type JobRequest } from "../request/request.ts";
import type { Job } from "../selection/selection.ts";
import { withoutRefutedRestartWarnings } from "./blocked-restarts.ts";
import { componentSizeWarnings } from "./component-sizes.ts";
import { refusalWarnings } from "./refused-handshakes.ts";

export async function warningsAfterSearch(
  job: Job,
  machine: Machine,
  verdict: Verdict,
  request: Partial<JobRequest>,
  watch: CheckerSupervisor,
): Promise<Vacuity> {
  const { warnings, ...uses } = watch.cancellable(() => vacuityOf(machine, verdict, request.coverage));
  if (request.simulate || verdict.limit) return { warnings: [...job.warnings, ...warnings], ...uses };
  const ofText = await withoutRefutedRestartWarnings(job.warnings, job.model, watch);
  const ofRefusals =
    verdict.findings.length === 0 ? await refusalWarnings(job, { ...defaultRequest, ...request }, watch) : [];
  const ofSizes = verdict.findings.length === 0 ? watch.cancellable(() => componentSizeWarnings(job)) : [];
  return { warnings: [...ofText, ...warnings, ...ofRefusals, ...ofSizes], ...uses };
}
