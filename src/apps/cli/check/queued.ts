/** `check --queue`: submits the configurations and families of a command as jobs. Loaded only if the option is given. */
import type { Diagnostic } from "../../../base/source/index.ts";
import { type checkJob, type Family, growJob, isJob, type Job } from "../../../checker/driver/index.ts";
import type { SpecLibrary } from "../../../host/files.ts";
import type { Host } from "../../../host/host.ts";
import { jobRequest, memberRequest } from "../../../runs/check/index.ts";
import { QueuedChecks } from "../jobs/queued-checks.ts";
import { queuedGrowth } from "../jobs/queued-growth.ts";
import { withQueue } from "../jobs/session.ts";
import type { CheckRequest } from "./requests.ts";

/** Calls `work` with a replacement for `checkJob` that waits for the workers. Returns the error if the queue fails. */
export async function checkInQueue(
  url: string,
  checks: readonly (Job | Family)[],
  library: SpecLibrary,
  request: CheckRequest,
  host: Host,
  work: (check: typeof checkJob) => Promise<void>,
): Promise<Diagnostic | undefined> {
  const planned = checks.map((check, at) => ({
    check,
    position: at - checks.findIndex(({ path }) => path === check.path),
    compares: (isJob(check) ? jobRequest(request) : memberRequest(request)).compares,
  }));
  const options = { selection: request, request: jobRequest(request) };
  const outcome = await withQueue(url, host, request.maxTime, (session) =>
    work(
      request.grow?.length
        ? (job, asked, watch) => growJob(job, asked, watch, queuedGrowth(session, planned, library, request))
        : new QueuedChecks(session, planned, library, options).check,
    ),
  );
  return "diagnostic" in outcome ? outcome.diagnostic : undefined;
}
