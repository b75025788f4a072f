/**
 * A pool of clients that run the workload, sequentially or concurrently. A client whose operation got no answer is
 * retired, because that operation may still take effect.
 */
import type { ObjectOperation } from "../../protocol/runtime/index.ts";
import type { Worker } from "./worker.ts";

export class WorkerPool {
  readonly #makeWorker: () => Worker | undefined;
  /** By name. */
  readonly #all = new Map<string, Worker>();
  /** The client that performs the user's own operations, and may hold a lock for the user. */
  #chosen: Worker | undefined;

  /** `makeWorker` creates a new client, or returns undefined if no name is left. */
  constructor(makeWorker: () => Worker | undefined) {
    this.#makeWorker = makeWorker;
  }

  get workers(): readonly Worker[] {
    for (const [name, { isRetired }] of this.#all) if (isRetired) this.#all.delete(name);
    return [...this.#all.values()];
  }

  /** Adds a new client. */
  add(): Worker | undefined {
    const worker = this.#makeWorker();
    if (worker) this.#all.set(worker.name, worker);
    return worker;
  }

  find(name: string): Worker | undefined {
    const worker = this.#all.get(name);
    return worker?.isRetired ? undefined : worker;
  }

  /** Removes and returns the client of this name, because the user now acts under that name. */
  remove(name: string): Worker | undefined {
    const found = this.find(name);
    this.#all.delete(name);
    return found;
  }

  /** Whether the client of this name is in use by a command in the background. */
  isBusy = (name: string): boolean => this.find(name)?.isFree === false;

  /** Chooses a client for an operation. A lock is released by its holder, and acquired by a different client. */
  workerFor({ kind }: ObjectOperation): Worker | undefined {
    const sorted = this.workers
      .filter(({ isFree }) => isFree)
      .sort((one, other) => Number(other === this.#chosen) - Number(one === this.#chosen));
    const holder = sorted.find(({ holds }) => holds);
    const idle = sorted.find(({ holds }) => !holds);
    const worker = (kind === "acquire" ? idle : (holder ?? idle)) ?? this.add();
    if (!this.#chosen?.holds) this.#chosen = worker;
    return worker;
  }

  /** The clients available for random operations. This excludes one that holds a lock for the user. */
  get free(): readonly Worker[] {
    return this.workers.filter((worker) => worker.isFree && (worker !== this.#chosen || !worker.holds));
  }

  /** Returns `count` clients, or fewer if no more can be created. */
  take(count: number): readonly Worker[] {
    for (let missing = count - this.free.length; missing > 0 && this.add(); ) missing--;
    const found = this.free.slice(0, count);
    if (this.#chosen && found.includes(this.#chosen)) this.#chosen = undefined;
    return found;
  }
}
