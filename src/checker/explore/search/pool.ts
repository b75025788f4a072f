/** Workers with one task, each of which can carry out any order: an order goes to whoever has the fewest. */
import { InternalError } from "../../../base/source/index.ts";
import type { Worker } from "./worker.ts";

interface Waiting<Report> {
  readonly resolve: (report: Report) => void;
  readonly reject: (error: Error) => void;
}

export class Pool<Order, Report> {
  readonly #members: readonly { readonly worker: Worker<Order, Report>; readonly waiting: Waiting<Report>[] }[];
  #failure: Error | undefined;

  constructor(size: number, start: (position: number) => Worker<Order, Report>) {
    this.#members = Array.from({ length: size }, (_none, at) => ({ worker: start(at), waiting: [] }));
    for (const { worker, waiting } of this.#members) {
      worker.onReport((report) => waiting.shift()?.resolve(report));
      worker.onEnd((reason) => {
        this.#failure = new InternalError(`a worker has ended: ${reason}`);
        for (const { reject } of waiting.splice(0)) reject(this.#failure);
      });
    }
  }

  ask(order: Order): Promise<Report> {
    const { worker, waiting } = this.#members.reduce((best, one) =>
      one.waiting.length < best.waiting.length ? one : best,
    );
    const report = new Promise<Report>((resolve, reject) =>
      this.#failure ? reject(this.#failure) : waiting.push({ resolve, reject }),
    );
    // Its failure may be awaited later, or never.
    report.catch(() => {});
    worker.send(order);
    return report;
  }

  async end(): Promise<void> {
    await Promise.all(this.#members.map(({ worker }) => worker.end()));
  }
}
