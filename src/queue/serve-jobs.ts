/** The main loop of a runner process: passes each job from the worker to the executor, and sends back its answer. */

import { on } from "node:events";
import { errorMessage } from "../base/support/index.ts";
import type { JobAnswer, JobExecutor } from "./job-queue.ts";
import type { RunnerAnswer, RunnerMessage, RunnerRequest } from "./runner.ts";

const progressMilliseconds = 200;

const send = (lockstep: RunnerMessage["lockstep"]) => process.send?.({ lockstep }, () => {});

async function answerOf(execute: () => Promise<JobAnswer>): Promise<RunnerAnswer> {
  try {
    const answer = await execute();
    return "refused" in answer ? answer : { outcome: JSON.stringify({ result: answer.result ?? null }) };
  } catch (error) {
    return { outcome: JSON.stringify({ failure: errorMessage(error) }) };
  }
}

/** Serves jobs until the process is killed. */
export async function serveJobs(execute: JobExecutor): Promise<void> {
  let batch: { readonly shared: unknown; readonly context: NonNullable<RunnerRequest["setup"]>["context"] } | undefined;
  for await (const [message] of on(process, "message")) {
    const { setup, job } = message as RunnerRequest;
    let reported = Number.NEGATIVE_INFINITY;
    const progress = (value: unknown) => {
      if (performance.now() - reported < progressMilliseconds) return;
      reported = performance.now();
      send({ progress: value ?? null });
    };
    // If the job awaits a promise that never settles, the process must exit rather than hang.
    process.channel?.unref();
    const answer = await answerOf(() => {
      batch ??= { shared: JSON.parse(setup!.shared), context: setup!.context };
      return execute(batch.shared, job, { ...batch.context, progress });
    });
    process.channel?.ref();
    send(answer);
  }
}
