/**
 * Gives a command the results of a batch in the order in which it would have computed them itself. The command keeps its
 * sequential loop and only waits where it would have worked, so its output does not depend on when jobs finish.
 */
import * as z from "zod/v4";
import { Cancelled, type Supervisor } from "../../../base/support/index.ts";
import { count, plural } from "../../../output/report/index.ts";
import {
  type Batch,
  type BatchProgress,
  type BatchRequest,
  type JobOutcome,
  type JobQueue,
  queueError,
} from "../../../queue/job-queue.ts";

/** How often a waiting command looks at its limits and redraws its progress line. */
const pollMilliseconds = 100;
/** Cancelling a running job costs its worker a new process, so a skipped job gets this many polls to end by itself. */
const pollsBeforeCancelling = 10;

const progressSchema = z.object({
  /** Grows with each report, which shows that the job is not stuck. */
  beat: z.number(),
  text: z.string().optional(),
  /** The seed of the simulation in progress. */
  seed: z.int().optional(),
});
export type JobProgress = z.infer<typeof progressSchema>;

export interface BatchPlan extends Pick<BatchRequest, "shared" | "refusalOf"> {
  /** The jobs in the order in which they should start, each with a key of its own. Read lazily. */
  readonly jobs: Iterable<readonly [key: string, job: unknown]>;
  /** The number of jobs, if it is known. */
  readonly size?: number;
  /** Whether a local run would stop at this result. The later jobs are then cancelled at once. */
  isLast?(result: unknown): boolean;
}

export class OrderedBatch {
  readonly #batch: Batch;
  readonly #outcomes: AsyncIterator<JobOutcome>;
  readonly #plan: BatchPlan;
  /** The position in the batch of each job that the queue has read, and that was neither taken nor skipped. */
  readonly #indices = new Map<string, number>();
  readonly #finished = new Map<number, JobOutcome>();
  /** The positions of the jobs whose outcome is still wanted. */
  readonly #open = new Set<number>();
  /** Jobs that are no longer needed: the keys of those not yet read, and the positions of those that may be running. */
  readonly #unread = new Set<string>();
  readonly #unwanted = new Set<number>();
  #next: Promise<boolean> | undefined;
  #progress: BatchProgress | undefined;

  constructor(queue: JobQueue, plan: BatchPlan) {
    const { shared, jobs, refusalOf } = plan;
    this.#plan = plan;
    const onProgress = (progress: BatchProgress) => {
      this.#progress = progress;
    };
    this.#batch = queue.submit({ shared, jobs: this.#numbered(jobs), refusalOf, onProgress });
    this.#outcomes = this.#batch[Symbol.asyncIterator]();
  }

  /**
   * Waits for the result of a job and decodes it. `name` describes the job in errors. Throws `Cancelled` at the limits of
   * `watch`, and `QueueError` if the job has no valid result.
   */
  async take<T>(key: string, name: string, watch: Supervisor, decode: (result: unknown) => T): Promise<T> {
    const outcome = await this.#outcomeOf(key, watch);
    const fail = (problem: string) => queueError(`the job for ${name} ${problem}`);
    if (!outcome) throw fail("ended without a result");
    if ("failure" in outcome) throw fail(`failed on a worker: ${outcome.failure}`);
    try {
      return decode(outcome.result);
    } catch (error) {
      const reason = error instanceof Error && error.name === "Error" ? `: ${error.message}` : "";
      throw fail(`returned an invalid result${reason}`);
    }
  }

  /** Watches a running job until the time limit of `watch`. Returns its last report if it makes no progress until then. */
  async lastProgressIfStuck(key: string, watch: Supervisor): Promise<JobProgress | undefined> {
    const index = this.#indices.get(key);
    const first = this.#progressOf(index);
    while (first && this.#open.has(index!) && this.#progressOf(index)?.beat === first.beat) {
      if (!(await watch.pause())) await this.#receive();
      else if (watch.limit === "time") return first;
      else throw new Cancelled("interrupted");
    }
    return undefined;
  }

  /** Declares that the result of a job will not be taken. */
  skip(key: string): void {
    const index = this.#indices.get(key);
    if (index === undefined) return void this.#unread.add(key);
    this.#indices.delete(key);
    this.#finished.delete(index);
    if (this.#open.delete(index)) this.#unwanted.add(index);
  }

  /** Cancels all remaining jobs. */
  close(): void {
    this.#batch.cancelAfter(-1);
    // Nothing waits for the batch any more, and closing the queue deletes what is left of it.
    this.#outcomes.return?.().catch(() => {});
  }

  *#numbered(jobs: BatchPlan["jobs"]): Generator<unknown> {
    let index = 0;
    for (const [key, job] of jobs) {
      if (this.#unread.delete(key)) continue;
      this.#indices.set(key, index);
      this.#open.add(index++);
      yield job;
    }
  }

  async #outcomeOf(key: string, watch: Supervisor): Promise<JobOutcome | undefined> {
    let polls = 0;
    let hasEnded = false;
    for (;;) {
      const index = this.#indices.get(key);
      const outcome = index === undefined ? undefined : this.#finished.get(index);
      if (outcome && watch.limit !== "interrupted") {
        this.skip(key);
        return outcome;
      }
      // The last outcome may have arrived during the pause, so the end counts only after the lookup above.
      if (hasEnded && !outcome) return undefined;
      watch.show(this.#progressText(index));
      await watch.pauseOrThrow();
      const event = await this.#receive();
      hasEnded = event === "end";
      if (event === "timeout" && ++polls >= pollsBeforeCancelling) {
        for (const unwanted of this.#unwanted) this.#batch.cancel(unwanted);
        this.#unwanted.clear();
      }
    }
  }

  /** Waits for the next outcome of any job, but not for longer than one poll. */
  async #receive(): Promise<"outcome" | "timeout" | "end"> {
    this.#next ??= this.#outcomes.next().then(({ done, value }) => {
      if (done) return false;
      this.#unwanted.delete(value.index);
      if (this.#open.delete(value.index)) this.#finished.set(value.index, value);
      if ("result" in value && this.#plan.isLast?.(value.result)) this.#batch.cancelAfter(value.index);
      this.#next = undefined;
      return true;
    });
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<"timeout">((resolve) => {
      timer = setTimeout(resolve, pollMilliseconds, "timeout");
    });
    const received = await Promise.race([this.#next, timeout]).finally(() => clearTimeout(timer));
    return received === "timeout" ? received : received ? "outcome" : "end";
  }

  #progressOf(index: number | undefined): JobProgress | undefined {
    return progressSchema.safeParse(this.#progress?.running.find((job) => job.index === index)?.progress).data;
  }

  #progressText(awaited: number | undefined): string {
    const { workers = 0, finished = 0, running = [] } = this.#progress ?? {};
    const { size } = this.#plan;
    const done = size === undefined ? plural(finished, "job") : `${count(finished)} of ${plural(size, "job")}`;
    const where = workers === 0 ? "waiting for a worker" : `${running.length} running on ${plural(workers, "worker")}`;
    const own = this.#progressOf(awaited)?.text;
    return [`${done} done`, where, ...(own ? [own] : [])].join(", ");
  }
}
