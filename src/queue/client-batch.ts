/**
 * The client's side of a batch. The client, not the server, knows which jobs still lack an outcome. It keeps comparing
 * that list with the queue, so a lost job is submitted again, and a second outcome of a job is ignored.
 */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Queue } from "bullmq";
import {
  type BatchSnapshot,
  BatchStore,
  jobIdOf,
  keyPrefix,
  parseObject,
  presenceMilliseconds,
  type WorkerStatus,
} from "./batch-store.ts";
import { type Connection, describeError, isTransient } from "./connection.ts";
import { type Batch, type BatchRequest, type JobOutcome, type QueueError, queueError } from "./job-queue.ts";
import { Alarm, within } from "./waiting.ts";

export interface ClientSettings {
  readonly build: string;
  /** The command that starts Lockstep, for hints. */
  readonly command: string;
  /** How long to wait for the first worker, in seconds. */
  readonly firstWait: number;
  /** How long to wait for the server or the workers to return, in seconds. */
  readonly laterWait: number;
}

const pollMilliseconds = 50;
/** How often a job may crash its process. */
const attempts = 3;

function parseOutcome(index: number, text: string): JobOutcome {
  const { result, failure } = parseObject(text);
  if (typeof failure === "string") return { index, failure: failure.split("\n")[0]!.slice(0, 500) };
  return result === undefined ? { index, failure: "the worker sent a malformed result" } : { index, result };
}

export class ClientBatch implements Batch {
  readonly #connection: Connection;
  readonly #settings: ClientSettings;
  readonly #request: BatchRequest;
  readonly #store: BatchStore;
  readonly #queue: Queue;
  /** Absent after the last job. */
  #source?: Iterator<unknown>;
  #submitted = 0;
  #finished = 0;
  /** The submitted jobs that have no outcome yet and are not cancelled, by id. */
  readonly #wanted = new Map<string, { readonly index: number; readonly job: unknown }>();
  /** The outcomes that the caller has not taken yet. */
  #outcomes: JobOutcome[] = [];
  #lastIndex = Number.POSITIVE_INFINITY;
  /** The cancelled jobs that have not been read from the source yet. */
  readonly #skipped = new Set<number>();
  /** The rejected results that the server still has. */
  readonly #rejected: Parameters<BatchStore["reject"]>[] = [];
  #slots = 0;
  #hadWorker = false;
  #millisecondsWithoutWorker = 0;
  #failure?: { readonly error: unknown };
  readonly #end = new AbortController();
  readonly #pollAlarm = new Alarm();
  readonly #outcomeAlarm = new Alarm();
  /** Resolves when the batch has ended and its keys are deleted. Never rejects. */
  readonly closed: Promise<void>;

  constructor(connection: Connection, settings: ClientSettings, request: BatchRequest) {
    this.#connection = connection;
    this.#settings = settings;
    this.#request = request;
    this.#source = request.jobs[Symbol.iterator]();
    this.#store = new BatchStore(connection.redis, randomBytes(8).toString("hex"));
    this.#queue = new connection.bullmq.Queue(this.#store.id, {
      connection: connection.redis,
      prefix: keyPrefix,
      skipVersionCheck: true,
      skipWaitingForReady: true,
      skipMetasUpdate: true,
      defaultJobOptions: { attempts, removeOnComplete: true, removeOnFail: true },
    }).on("error", () => {}); // Polling notices a lost connection.
    this.closed = this.#run();
  }

  async *[Symbol.asyncIterator](): AsyncIterator<JobOutcome> {
    try {
      for (;;) {
        const outcome = this.#outcomes.shift();
        if (outcome) yield outcome;
        else if (this.#failure) throw this.#failure.error;
        else if (this.#end.signal.aborted) return;
        else await this.#outcomeAlarm.sleep();
      }
    } finally {
      this.cancelAfter(-1);
    }
  }

  cancel(index: number): void {
    if (index >= this.#submitted) this.#skipped.add(index);
    this.#drop((other) => other === index);
  }

  cancelAfter(index: number): void {
    this.#lastIndex = Math.min(this.#lastIndex, index);
    if (this.#submitted > index) this.#source = undefined;
    this.#drop((other) => other > index);
  }

  #drop(isCancelled: (index: number) => boolean): void {
    for (const [id, { index }] of this.#wanted) if (isCancelled(index)) this.#wanted.delete(id);
    this.#outcomes = this.#outcomes.filter(({ index }) => !isCancelled(index));
    this.#endIfDone();
    this.#pollAlarm.ring();
  }

  #endIfDone(): void {
    if (!this.#source && this.#wanted.size === 0) this.#end.abort();
    this.#outcomeAlarm.ring();
  }

  async #run(): Promise<void> {
    try {
      // The caller's iterator may refer to this batch, so it is read only after the constructor has returned.
      await Promise.resolve();
      const shared = JSON.stringify(this.#request.shared ?? null);
      for (this.#readJobs(); !this.#end.signal.aborted; this.#readJobs()) {
        const started = performance.now();
        const snapshot = await this.#exchange(shared);
        if (!snapshot || this.#end.signal.aborted) break;
        this.#receive(snapshot);
        if (snapshot.finished.length === 0) await this.#pollAlarm.sleep(pollMilliseconds);
        // A long gap means that this process was blocked, or the server was away.
        this.#requireWorker(snapshot.workers, Math.min(performance.now() - started, 1000));
      }
    } catch (error) {
      if (!this.#end.signal.aborted) this.#failure = { error };
    }
    this.#end.abort();
    this.#outcomeAlarm.ring();
    await this.#deleteKeys();
  }

  /** Reads enough jobs to keep the workers busy, unless the caller is behind with taking the outcomes. */
  #readJobs(): void {
    const window = Math.min(16 + 2 * this.#slots, 4096);
    while (this.#source && this.#wanted.size < window && this.#outcomes.length < window) {
      const next = this.#submitted > this.#lastIndex ? undefined : this.#source.next();
      if (!next || next.done) this.#source = undefined;
      else {
        const index = this.#submitted++;
        if (!this.#skipped.delete(index)) this.#wanted.set(jobIdOf(index), { index, job: next.value });
      }
    }
    this.#endIfDone();
  }

  /** Polls the batch, and waits for the server if it is away. Returns `undefined` if the batch ends meanwhile. */
  async #exchange(shared: string): Promise<BatchSnapshot | undefined> {
    const { address } = this.#connection;
    const { signal } = this.#end;
    const retry = async () => {
      while (!signal.aborted) {
        try {
          return await this.#poll(shared);
        } catch (error) {
          if (!isTransient(error))
            throw queueError(`the queue at ${address.label} failed: ${describeError(error, address)}`);
          await sleep(200);
        }
      }
      return undefined;
    };
    // A shorter wait would mistake a slow reply for a lost connection.
    const wait = Math.max(this.#settings.laterWait, 5);
    const snapshot = await within(wait * 1000, retry(), signal);
    if (snapshot || signal.aborted) return snapshot;
    throw queueError(`lost the connection to the queue at ${address.label}, and it did not return within ${wait} s`);
  }

  async #poll(shared: string): Promise<BatchSnapshot | undefined> {
    for (const rejection of this.#rejected.splice(0)) await this.#store.reject(...rejection);
    const snapshot = await this.#store.poll({ submitted: this.#submitted, wanted: [...this.#wanted.keys()] });
    if (this.#end.signal.aborted) return undefined;
    if (!snapshot) {
      await this.#store.open(this.#settings.build, shared);
      return { finished: [], missing: [], workers: [] };
    }
    const jobs = snapshot.missing.flatMap((jobId) => {
      const wanted = this.#wanted.get(jobId);
      return wanted ? [{ name: "job", data: { job: wanted.job }, opts: { jobId } }] : [];
    });
    if (jobs.length > 0) {
      await this.#queue.addBulk(jobs);
      await this.#store.renew();
    }
    return snapshot;
  }

  #receive({ finished, workers }: BatchSnapshot): void {
    for (const [id, text] of finished) {
      const wanted = this.#wanted.get(id);
      if (!wanted) continue;
      const outcome = parseOutcome(wanted.index, text);
      const reason = "result" in outcome ? this.#request.refusalOf?.(outcome.result) : undefined;
      if (reason !== undefined) {
        this.#rejected.push([id, String(parseObject(text).worker), reason]);
        continue;
      }
      this.#wanted.delete(id);
      this.#outcomes.push(outcome);
      this.#finished++;
    }
    const willing = workers.filter(({ refused }) => refused === undefined);
    this.#slots = willing.reduce((sum, { slots }) => sum + slots, 0);
    const running = willing.flatMap((worker) => worker.running).filter(({ index }) => this.#wanted.has(jobIdOf(index)));
    this.#request.onProgress?.({
      workers: willing.length,
      finished: this.#finished,
      // Two workers can run the same job.
      running: [...new Map(running.map((job) => [job.index, job])).values()],
    });
    this.#endIfDone();
  }

  /** Throws if no worker has been willing to run the batch for too long. */
  #requireWorker(workers: readonly WorkerStatus[], elapsed: number): void {
    const willing = workers.filter(({ refused }) => refused === undefined);
    this.#hadWorker ||= willing.length > 0;
    this.#millisecondsWithoutWorker = willing.length > 0 ? 0 : this.#millisecondsWithoutWorker + elapsed;
    const { firstWait, laterWait } = this.#settings;
    const wait = this.#hadWorker && workers.length === 0 ? laterWait : firstWait;
    if (this.#millisecondsWithoutWorker > wait * 1000) throw this.#noWorkerError(workers, wait);
  }

  #noWorkerError(refusing: readonly WorkerStatus[], wait: number): QueueError {
    const { label } = this.#connection.address;
    if (refusing.length === 0) {
      const problem = this.#hadWorker ? `has had no workers for ${wait} s` : `has no workers (waited ${wait} s)`;
      return queueError(
        `the queue at ${label} ${problem}; start one with \`${this.#settings.command} worker ${label}\``,
      );
    }
    const byReason = new Map(refusing.map(({ name, refused }) => [refused, `worker ${name} refused: ${refused}`]));
    const reasons = [...byReason.values()].sort().slice(0, 3);
    return queueError(`no worker of the queue at ${label} can run these jobs; ${reasons.join("; ")}`);
  }

  /** Waits for the workers to leave first, since BullMQ recreates keys of a queue that it uses. */
  async #deleteKeys(): Promise<void> {
    const patience = this.#connection.redis.status === "ready" ? presenceMilliseconds : 1000;
    const deadline = performance.now() + presenceMilliseconds;
    const remove = async () => {
      while (!(await this.#store.close(performance.now() > deadline))) await sleep(10);
    };
    // If the server is away, the keys expire.
    await within(patience + 1000, remove()).catch(() => {});
    await this.#queue.close().catch(() => {});
  }
}
