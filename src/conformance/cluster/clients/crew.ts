/**
 * Clients that do what the workload says, one after the other or all at once. Who has had no answer does nothing more: what it has
 * asked for may still happen.
 */
import type { ObjectOperation } from "../../protocol/runtime/index.ts";
import type { Worker } from "./worker.ts";

export class Crew {
  private readonly makeWorker: () => Worker | undefined;
  private all: readonly Worker[] = [];
  /** Who does what somebody wants, and perhaps holds a lock for that. */
  private chosen: Worker | undefined;

  /** `makeWorker`: somebody new, as long as there is anybody. */
  constructor(makeWorker: () => Worker | undefined) {
    this.makeWorker = makeWorker;
  }

  get workers(): readonly Worker[] {
    return this.all.filter(({ isSpent }) => !isSpent);
  }

  /** Somebody new. */
  hire(): Worker | undefined {
    const worker = this.makeWorker();
    if (worker) this.all = [...this.workers, worker];
    return worker;
  }

  /** Somebody else speaks in this name: nobody knows what comes of it. */
  dismiss(name: string): void {
    this.all = this.workers.filter((worker) => worker.name !== name);
  }

  /** Who can do this: a lock is released by its holder, and wanted by somebody else. */
  oneFor({ kind }: ObjectOperation): Worker | undefined {
    const sorted = [...this.workers].sort((one, other) => Number(other === this.chosen) - Number(one === this.chosen));
    const holder = sorted.find(({ holds }) => holds);
    const idle = sorted.find(({ holds }) => !holds);
    const worker = (kind === "acquire" ? idle : (holder ?? idle)) ?? this.hire();
    if (!this.chosen?.holds) this.chosen = worker;
    return worker;
  }

  /** Who can do whatever is drawn. A lock that somebody wanted is not given back for that. */
  get free(): readonly Worker[] {
    return this.workers.filter((worker) => worker !== this.chosen || !worker.holds);
  }

  /** So many of them, or fewer where there is nobody else. */
  several(count: number): readonly Worker[] {
    while (this.free.length < count && this.hire()) {}
    const found = this.free.slice(0, count);
    if (this.chosen && found.includes(this.chosen)) this.chosen = undefined;
    return found;
  }
}
