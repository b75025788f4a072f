/** The main loop of `check worker`: joins the batches that clients open, and shares its slots among them. */
import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { BatchStore, deleteAbandonedBatches, listBatches } from "./batch-store.ts";
import { buildIdentity } from "./build-identity.ts";
import { describeError, isTransient, openConnection, type QueueHost } from "./connection.ts";
import type { RunnerSettings } from "./runner.ts";
import { Alarm, within } from "./waiting.ts";
import { WorkerBatch, type WorkerContext } from "./worker-batch.ts";

export interface WorkerOptions {
  /** The number of jobs that run at once. */
  readonly slots: number;
  readonly runner: RunnerSettings;
  /** Stops the worker, which returns its running jobs to the queue. */
  readonly signal: AbortSignal;
  /** Receives one line for each event. Lines can contain text from the queue, so they must be escaped. */
  log(line: string): void;
}

const pollMilliseconds = 100;
/** How long a stopping worker waits for the server. */
const stopMilliseconds = 2000;

class QueueWorker {
  readonly #context: WorkerContext;
  readonly #host: QueueHost;
  readonly #build: string;
  readonly #signal: AbortSignal;
  readonly #batches = new Map<string, WorkerBatch>();
  readonly #alarm = new Alarm();
  #lastProblem?: string;

  constructor(connection: WorkerContext["connection"], host: QueueHost, { signal, ...options }: WorkerOptions) {
    const name = `${hostname()}:${process.pid}`;
    this.#context = { ...options, connection, id: randomUUID(), name, wake: () => this.#alarm.ring() };
    this.#host = host;
    this.#build = buildIdentity(host);
    this.#signal = signal;
  }

  async run(): Promise<void> {
    const { connection, name, slots, log } = this.#context;
    const { redis, address } = connection;
    log(`worker ${name} is ready on ${address.label}: Lockstep ${this.#build}, concurrency ${slots}`);
    let isConnected = true;
    const setConnected = (value: boolean) => {
      if (value !== isConnected) log(value ? "reconnected" : "lost the connection; reconnecting");
      isConnected = value;
    };
    redis.on("reconnecting", () => setConnected(false)).on("ready", () => setConnected(true));
    // Some users may not run SCAN.
    deleteAbandonedBatches(redis).catch(() => {});
    let polling = Promise.resolve();
    while (!this.#signal.aborted) {
      polling = this.#poll();
      await within(Number.POSITIVE_INFINITY, polling, this.#signal);
      await this.#alarm.sleep(pollMilliseconds);
    }
    await within(stopMilliseconds, polling);
    const batches = [...this.#batches.values()];
    await within(stopMilliseconds, Promise.allSettled(batches.map((batch) => batch.leave())));
    await Promise.allSettled(batches.map((batch) => batch.disconnect()));
    redis.disconnect();
    log("stopped");
  }

  async #poll(): Promise<void> {
    try {
      for (const id of await listBatches(this.#context.connection.redis)) await this.#join(id);
      for (const [id, batch] of this.#batches) {
        if (this.#signal.aborted) return;
        if ((await this.#guard(batch, batch.synchronize())) !== false) continue;
        await batch.leave();
        this.#batches.delete(id);
      }
      await this.#fillSlots();
      this.#lastProblem = undefined;
    } catch (error) {
      const problem = describeError(error, this.#context.connection.address);
      if (problem !== this.#lastProblem && !this.#signal.aborted) this.#context.log(`the queue failed: ${problem}`);
      this.#lastProblem = problem;
    }
  }

  /** Refuses a batch for which a command fails, so that its client does not wait for this worker forever. */
  async #guard<T>(batch: WorkerBatch, work: Promise<T>): Promise<T | undefined> {
    try {
      return await work;
    } catch (error) {
      if (isTransient(error) || this.#context.connection.redis.status !== "ready") throw error;
      batch.refuse(describeError(error, this.#context.connection.address));
      return undefined;
    }
  }

  async #join(id: string): Promise<void> {
    if (this.#batches.has(id)) return;
    const store = new BatchStore(this.#context.connection.redis, id);
    const opened = await store.read();
    if (!opened || this.#signal.aborted) return;
    const batch = new WorkerBatch(this.#context, store, opened.shared);
    this.#batches.set(id, batch);
    if (opened.build !== this.#build)
      batch.refuse(`it runs Lockstep version ${this.#build}, but the client runs ${opened.build.slice(0, 100)}`);
    // Runners load the files that are installed now.
    else if (buildIdentity(this.#host) !== this.#build)
      batch.refuse("its installation of Lockstep has changed since it started; restart it");
  }

  /** Gives each free slot to the batch that has the fewest. Among equals, the batches take turns. */
  async #fillSlots(): Promise<void> {
    const candidates = new Map(this.#batches);
    const load = () => [...this.#batches.values()].reduce((sum, batch) => sum + batch.load, 0);
    while (candidates.size > 0 && load() < this.#context.slots && !this.#signal.aborted) {
      const [id, batch] = [...candidates].reduce((least, other) => (other[1].load < least[1].load ? other : least));
      if (await this.#guard(batch, batch.startJob())) {
        this.#batches.delete(id);
        this.#batches.set(id, batch);
      } else candidates.delete(id);
    }
  }
}

/** Runs jobs until `options.signal` is aborted. Throws a `QueueError` if the first attempt to connect fails. */
export async function runWorker(url: string, host: QueueHost, options: WorkerOptions): Promise<void> {
  const connection = await openConnection(url, host, options.signal).catch((error: unknown) => {
    if (!options.signal.aborted) throw error;
  });
  if (connection) await new QueueWorker(connection, host, options).run();
}
