/**
 * The interface between the commands and the job queue. A command submits batches of jobs and receives their results; a
 * worker passes each job to an executor. Jobs and results are plain JSON, and mean nothing to the queue.
 *
 * A client runs its local loop unchanged, and waits for a job where it would work, because local runs depend on their
 * order. Jobs run in child processes, so that they cannot block the renewal of locks. A protocol is named by hashes,
 * never by a path. Each result lists the inputs that the code read, and the client compares them: a worker that could
 * compare environment variables could also guess their values.
 */
import type { Diagnostic } from "../base/source/index.ts";

/** Jobs that need the same inputs. A worker that refuses one of them takes no more of the batch. */
export interface BatchRequest {
  /** JSON that all jobs need, such as the text of a model. It is sent once. */
  readonly shared: unknown;
  /** The JSON of each job. It is read lazily, and jobs start in this order. */
  readonly jobs: Iterable<unknown>;
  /** Returns why a result cannot be used, if so. That counts as a refusal by its worker, and the job runs elsewhere. */
  refusalOf?(result: unknown): string | undefined;
  /** Called several times a second. */
  onProgress?(progress: BatchProgress): void;
}

export interface BatchProgress {
  /** The number of workers that have joined the batch and not refused it. */
  readonly workers: number;
  readonly finished: number;
  /** The jobs that are running, each with the last value that it passed to `JobContext.progress`. */
  readonly running: readonly { readonly index: number; readonly progress?: unknown }[];
}

/** How the job at position `index` of `BatchRequest.jobs` ended. */
export type JobOutcome =
  | { readonly index: number; readonly result: unknown }
  /** It has no result, because it threw an error or repeatedly crashed its process. `failure` is one line. */
  | { readonly index: number; readonly failure: string };

/**
 * Yields one outcome for each job that is not cancelled, in the order in which they finish. Leaving the loop cancels the
 * remaining jobs. Throws a `QueueError` if the queue is lost, or if no worker can run the jobs.
 */
export interface Batch extends AsyncIterable<JobOutcome> {
  /** Cancels the job at position `index`, whether it is running, waiting or not yet read. */
  cancel(index: number): void;
  /** Cancels the jobs after position `index`, including those that are running. -1 cancels all, and ends the loop. */
  cancelAfter(index: number): void;
}

export interface JobQueue {
  submit(request: BatchRequest): Batch;
  /** Cancels all batches, deletes their keys and disconnects. Never rejects. */
  close(): Promise<void>;
}

/** A problem with the queue itself, not with a job. Its diagnostic is one line, and contains no password. */
export class QueueError extends Error {
  readonly diagnostic: Diagnostic;

  constructor(diagnostic: Diagnostic) {
    super(diagnostic.message);
    this.name = "QueueError";
    this.diagnostic = diagnostic;
  }
}

export const queueError = (message: string): QueueError => new QueueError({ rule: "queue", message });

export interface JobContext {
  /** The absolute paths of the folders from which the worker may load code. */
  readonly folders: readonly string[];
  /** For a local worker: the file that its command has loaded. It never comes from a queue. */
  readonly protocolFile?: string;
  /** The number of threads that the job may use. */
  readonly cores: number;
  /** The fraction of the machine's free memory that the job may use, since other jobs run beside it. */
  readonly memoryShare: number;
  /** Reports JSON to the client. It is cheap, and works while the job blocks the event loop. */
  progress(value: unknown): void;
}

/** `refused` says in one line why this worker cannot run the batch. Its jobs are left to other workers. */
export type JobAnswer = { readonly result: unknown } | { readonly refused: string };

/**
 * Runs one job, in a process that serves one batch and is killed if the job is cancelled. `shared` and `job` come from the
 * queue, so they must be validated.
 */
export type JobExecutor = (shared: unknown, job: unknown, context: JobContext) => Promise<JobAnswer>;
