/** A command's connection to the queue, from its first job until its keys are deleted. */
import type { Host } from "../../../node/host.ts";
import { connectToQueue } from "../../../node/queue/connect.ts";
import type { JobQueue } from "../../../node/queue/job-queue.ts";
import { type BatchPlan, OrderedBatch } from "./ordered-batch.ts";

export class QueueSession {
  readonly #queue: JobQueue;
  readonly #unsubscribe: () => void;
  #isInterrupted = false;

  /** Rejects with a `QueueError` if the queue cannot be used. The caller must call `close`. */
  static async open(url: string, host: Host): Promise<QueueSession> {
    return new QueueSession(await (host.connectToQueue?.(url) ?? connectToQueue(url, host)), host);
  }

  private constructor(queue: JobQueue, host: Host) {
    this.#queue = queue;
    // Without a handler, Ctrl-C between two jobs would end the process and leave the other jobs running.
    this.#unsubscribe = host.onInterrupt(() => {
      this.#isInterrupted = true;
    });
  }

  submit(plan: BatchPlan): OrderedBatch {
    return new OrderedBatch(this.#queue, plan, () => this.#isInterrupted);
  }

  async close(): Promise<void> {
    await this.#queue.close();
    this.#unsubscribe();
  }
}
