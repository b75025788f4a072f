/**
 * A pool of clients that run the workload, sequentially or concurrently. A client whose operation got no answer is
 * retired, because that operation may still take effect.
 */
import type { ObjectOperation } from "../../protocol/runtime/index.ts";
import type { Worker } from "./worker.ts";

export class WorkerPool {
  readonly #makeWorker: () => Worker | undefined;
  #all: readonly Worker[] = [];
  /** The client that performs the user's own operations, and may hold a lock for the user. */
  #chosen: Worker | undefined;

  /** `makeWorker` creates a new client, or returns undefined if no name is left. */
  constructor(makeWorker: () => Worker | undefined) {
    this.#makeWorker = makeWorker;
  }

  get workers(): readonly Worker[] {
    return this.#all.filter(({ isRetired }) => !isRetired);
  }

  /** Adds a new client. */
  add(): Worker | undefined {
    const worker = this.#makeWorker();
    if (worker) this.#all = [...this.workers, worker];
    return worker;
  }

  find = (name: string): Worker | undefined => this.#all.find((worker) => worker.name === name && !worker.isRetired);

  /** Removes and returns the client of this name, because the user now acts under that name. */
  remove(name: string): Worker | undefined {
    const found = this.find(name);
    this.#all = this.workers.filter((worker) => worker !== found);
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
    while (this.free.length < count && this.add()) {}
    const found = this.free.slice(0, count);
    if (this.#chosen && found.includes(this.#chosen)) this.#chosen = undefined;
    return found;
  }
}
