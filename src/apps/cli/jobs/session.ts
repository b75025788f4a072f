/** A command's connection to the queue, from its first job until its keys are deleted. */
import type { Diagnostic } from "../../../base/source/index.ts";
import { Cancelled, graceMilliseconds } from "../../../base/support/index.ts";
import type { Host } from "../../../host/host.ts";
import { connectToQueue } from "../../../queue/connect.ts";
import { QueueError } from "../../../queue/job-queue.ts";
import { within } from "../../../queue/waiting.ts";
import { type BatchPlan, OrderedBatch } from "./ordered-batch.ts";

export interface QueueSession {
  submit(plan: BatchPlan): OrderedBatch;
}

/**
 * Connects, runs `work`, and cancels the jobs that it leaves. Returns a diagnostic if the queue fails. Throws `Cancelled`
 * if connecting is interrupted, or takes more than `secondsLeft`.
 */
export async function withQueue<T>(
  url: string,
  host: Host,
  secondsLeft: number | undefined,
  work: (session: QueueSession) => Promise<T>,
): Promise<{ readonly value: T } | { readonly diagnostic: Diagnostic }> {
  const stopping = new AbortController();
  const { signal } = stopping;
  const unsubscribe = host.onInterrupt(() => stopping.abort());
  const abandoning = new AbortController();
  try {
    const connecting = host.connectToQueue?.(url) ?? connectToQueue(url, host, abandoning.signal);
    const queue = await within((secondsLeft ?? Infinity) * 1000 + graceMilliseconds, connecting, signal);
    if (!queue) {
      abandoning.abort();
      connecting.then((late) => late.close()).catch(() => {});
      throw new Cancelled(signal.aborted ? "interrupted" : "time");
    }
    try {
      return { value: await work({ submit: (plan) => new OrderedBatch(queue, plan) }) };
    } finally {
      await queue.close();
    }
  } catch (error) {
    if (!(error instanceof QueueError)) throw error;
    return { diagnostic: error.diagnostic };
  } finally {
    unsubscribe();
  }
}
