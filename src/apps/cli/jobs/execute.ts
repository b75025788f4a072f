/** Runs one job from the queue in a worker's runner process. Everything in a job is data, and is validated first. */
import * as z from "zod/v4";
import type { CheckerEnvironment, ProgressStatistics } from "../../../checker/checker/index.ts";
import { cancellable } from "../../../node/cancellable.ts";
import type { Host } from "../../../node/host.ts";
import type { JobContext, JobExecutor } from "../../../node/queue/job-queue.ts";
import { plural } from "../../../output/report/index.ts";
import { modelBatchSchema } from "./model-jobs.ts";
import { ModelJobRunner } from "./run-model-job.ts";

interface JobRunner {
  run(job: unknown, environment: CheckerEnvironment): Promise<unknown>;
}

export function createExecutor(host: Host): JobExecutor {
  let latest: { readonly shared: unknown; readonly runner: JobRunner } | undefined;
  return async (shared, job, context) => {
    try {
      if (!latest || latest.shared !== shared)
        latest = { shared, runner: new ModelJobRunner(modelBatchSchema.parse(shared)) };
      return { result: await latest.runner.run(job, environmentOf(host, context)) };
    } catch (error) {
      if (!(error instanceof z.ZodError)) throw error;
      const [{ path, message }] = error.issues as [z.core.$ZodIssue];
      throw new Error(`the job is invalid at \`${path.join(".")}\`: ${message}`);
    }
  };
}

/** The job's share of the machine. It ignores interrupts: Ctrl-C on a worker must not become the verdict of a job. */
function environmentOf(host: Host, { cores, memoryShare, progress }: JobContext): CheckerEnvironment {
  const { computer } = host;
  const show = (shown: ProgressStatistics | string) =>
    progress(typeof shown === "string" ? shown : plural(shown.states, "state"));
  return {
    now: () => host.now(),
    onInterrupt: () => () => {},
    yieldToEventLoop: () => host.yieldToEventLoop(),
    cancellable: (work, milliseconds) => cancellable(work, milliseconds, false),
    showProgress: () => ({ show, clear() {} }),
    computer: computer && { ...computer, cores, freeMemory: () => computer.freeMemory() * memoryShare },
  };
}
