/**
 * A worker's side of a batch. It fetches jobs from BullMQ manually, because all batches share the worker's slots. A job
 * keeps running if its lock is lost, as in a restart of the server: its outcome is still valid, and the first one counts.
 */
import type { Job, Worker } from "bullmq";
import { type BatchStore, type Demand, keyPrefix } from "./batch-store.ts";
import type { Connection } from "./connection.ts";
import { type JobEnding, Runner, type RunnerSettings } from "./runner.ts";

/** What the batches of one worker have in common. */
export interface WorkerContext {
  readonly connection: Connection;
  /** Unique among all workers. It is also the token of the worker's locks. */
  readonly id: string;
  /** The host name and process id. */
  readonly name: string;
  readonly slots: number;
  readonly runner: RunnerSettings;
  log(line: string): void;
  /** Called when a job has ended. */
  wake(): void;
}

interface Task {
  readonly index: number;
  readonly runner?: Runner;
  job: Job;
  renewed: number;
  progress?: unknown;
  ending?: JobEnding;
}

/** The job of a worker that was killed returns to the queue after this time. */
const lockMilliseconds = 10_000;
const renewMilliseconds = 2000;
/** How often a job may lose its worker and still run again. */
const maxStalledCount = 4;
/** How long jobs keep running after their batch has vanished, so that a client can restore it. */
const graceMilliseconds = 5000;
/** How long to keep an idle runner, which may still hold the memory of its last job. */
const idleMilliseconds = 3000;

/** Ignores that BullMQ rejects a job whose lock is lost. Such a job is back in the queue, or is submitted again. */
const ifLocked = (move: Promise<unknown>): Promise<unknown> => move.catch(() => {});

export class WorkerBatch {
  readonly #context: WorkerContext;
  readonly #store: BatchStore;
  readonly #shared: string;
  /** Absent before the first job is fetched. */
  #queue?: Worker;
  /** The jobs that this worker holds, by id. */
  readonly #tasks = new Map<string, Task>();
  #idle: { readonly runner: Runner; readonly since: number }[] = [];
  #refused?: string;
  #missingSince?: number;
  #isOpen = false;
  #hasLeft = false;

  constructor(context: WorkerContext, store: BatchStore, shared: string) {
    this.#context = context;
    this.#store = store;
    this.#shared = shared;
  }

  /** The number of slots in use. */
  get load(): number {
    return this.#tasks.size;
  }

  #log(text: string): void {
    this.#context.log(`batch ${this.#store.id.slice(0, 6)}: ${text}`);
  }

  /** Takes no more jobs, and reports `reason` to the client. */
  refuse(reason: string): void {
    if (this.#refused === undefined) this.#log(`refused: ${reason}`);
    this.#refused ??= reason;
  }

  /** Exchanges status with the client, delivers outcomes and renews locks. Returns false when the batch has ended. */
  async synchronize(): Promise<boolean> {
    const { id, name, slots } = this.#context;
    const running = [...this.#tasks.values()].map(({ index, progress }) => ({ index, progress }));
    this.#isOpen = false;
    for (const { runner, since } of this.#idle) if (performance.now() - since > idleMilliseconds) runner.kill();
    const demand = await this.#store.report(id, { name, slots, refused: this.#refused, running });
    if (demand === "closed") return false;
    if (demand === "missing") {
      this.#missingSince ??= performance.now();
      return this.load > 0 && performance.now() - this.#missingSince < graceMilliseconds;
    }
    this.#missingSince = undefined;
    this.#isOpen = true;
    if (demand.rejected !== undefined) this.refuse(demand.rejected);
    for (const [jobId, task] of this.#tasks) if (await this.#advance(jobId, task, demand)) this.#tasks.delete(jobId);
    return true;
  }

  /** Returns true if the worker is done with the job. */
  async #advance(jobId: string, task: Task, { submitted, wanted }: Demand): Promise<boolean> {
    const { index, job, runner, ending } = task;
    const token = this.#context.id;
    if (index < submitted && !wanted.includes(jobId)) {
      runner?.kill();
      this.#log(`job ${index + 1} cancelled`);
      await ifLocked(job.moveToCompleted(null, token, false));
      return true;
    }
    if (!ending) {
      if (performance.now() - task.renewed < renewMilliseconds) return false;
      task.renewed = performance.now();
      await job.extendLock(token, lockMilliseconds);
      return false;
    }
    if ("refused" in ending) {
      runner?.kill();
      this.refuse(ending.refused);
      await ifLocked(job.moveToWait(token));
      return true;
    }
    const attempt = job.attemptsMade + 1;
    if ("crash" in ending && attempt < (job.opts.attempts ?? 1)) {
      this.#log(`job ${index + 1} will be retried: its process ${ending.crash}`);
      await ifLocked(job.moveToFailed(new Error(ending.crash), token, false));
      return true;
    }
    const outcome =
      "crash" in ending
        ? JSON.stringify({ failure: `its process ended ${attempt} times without a result; it ${ending.crash}` })
        : ending.outcome;
    if (!(await this.#store.deliver(jobId, token, outcome))) return false;
    this.#log(`job ${index + 1} ${outcome.startsWith('{"failure"') ? "failed" : "finished"}`);
    if (runner) this.#idle.push({ runner, since: performance.now() });
    await ifLocked(job.moveToCompleted(null, token, false));
    return true;
  }

  /** Takes the next job from the queue. Returns false if there is none. */
  async startJob(): Promise<boolean> {
    if (!this.#isOpen || this.#hasLeft || this.#refused !== undefined) return false;
    this.#queue ??= await this.#openQueue();
    const job: Job | undefined = await this.#queue.getNextJob(this.#context.id, { block: false });
    if (job?.id === undefined || this.#hasLeft) return false;
    // The server has evicted the job and kept only its id. The client submits it again if it still wants it.
    if (job.name === undefined) return true;
    const held = this.#tasks.get(job.id);
    // The job is still running here, and now has a lock again.
    if (held) held.job = job;
    else this.#tasks.set(job.id, this.#start(job));
    return true;
  }

  async #openQueue(): Promise<Worker> {
    const { bullmq, redis } = this.#context.connection;
    const queue = new bullmq.Worker(this.#store.id, null, {
      connection: redis,
      prefix: keyPrefix,
      skipVersionCheck: true,
      skipWaitingForReady: true,
      lockDuration: lockMilliseconds,
      stalledInterval: 1000,
      maxStalledCount,
    }).on("error", () => {}); // The worker logs the state of the connection.
    await queue.startStalledCheckTimer();
    return queue;
  }

  #start(job: Job): Task {
    const index = Number(/^job-(\d+)$/.exec(job.id!)?.[1] ?? -1);
    const renewed = performance.now();
    if (job.deferredFailure) {
      const failure = `its worker stopped responding ${job.stalledCounter} times`;
      return { index, job, renewed, ending: { outcome: JSON.stringify({ failure }) } };
    }
    this.#idle = this.#idle.filter(({ runner }) => runner.isAlive);
    const runner = this.#idle.pop()?.runner ?? new Runner(this.#context.runner, this.#shared);
    const task: Task = { index, job, renewed, runner };
    this.#log(`job ${index + 1} started`);
    runner
      .run(Object(job.data).job, (progress) => (task.progress = progress))
      .then((ending) => {
        task.ending = ending;
        this.#context.wake();
      });
    return task;
  }

  /** Kills the runners at once, returns their jobs to the queue, and leaves the batch. */
  async leave(): Promise<void> {
    const tasks = [...this.#tasks.values()];
    this.#tasks.clear();
    this.#hasLeft = true;
    for (const { runner } of [...tasks, ...this.#idle]) runner?.kill();
    for (const { index, job } of tasks) {
      this.#log(`job ${index + 1} stopped`);
      await ifLocked(job.moveToWait(this.#context.id));
    }
    await this.disconnect();
    await this.#store.leave(this.#context.id);
  }

  /** Stops BullMQ's timers and closes its own connection, without waiting for the server. */
  async disconnect(): Promise<void> {
    await this.#queue?.close(true);
  }
}
