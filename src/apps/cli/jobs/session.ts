/** A command's connection to the queue, from its first job until its keys are deleted. */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Host } from "../../../host/host.ts";
import { connectToQueue } from "../../../host/queue/connect.ts";
import { QueueError } from "../../../host/queue/job-queue.ts";
import { type BatchPlan, OrderedBatch } from "./ordered-batch.ts";

export interface QueueSession {
  submit(plan: BatchPlan): OrderedBatch;
}

/** Connects, runs `work`, and cancels the jobs that it leaves. Returns a diagnostic if the queue fails. */
export async function withQueue<T>(
  url: string,
  host: Host,
  work: (session: QueueSession) => Promise<T>,
): Promise<{ readonly value: T } | { readonly diagnostic: Diagnostic }> {
  try {
    return { value: await connected(url, host, work) };
  } catch (error) {
    if (!(error instanceof QueueError)) throw error;
    return { diagnostic: error.diagnostic };
  }
}

async function connected<T>(url: string, host: Host, work: (session: QueueSession) => Promise<T>): Promise<T> {
  const queue = await (host.connectToQueue?.(url) ?? connectToQueue(url, host));
  // Without a handler, Ctrl-C between two jobs would end the process and leave the other jobs running.
  let isInterrupted = false;
  const unsubscribe = host.onInterrupt(() => {
    isInterrupted = true;
  });
  try {
    return await work({ submit: (plan) => new OrderedBatch(queue, plan, () => isInterrupted) });
  } finally {
    await queue.close();
    unsubscribe();
  }
}
