/** The main thread's connection to a worker that may have to be terminated during any call. */
import { type Remote, wrap } from "comlink";
import type { StartedWorker } from "../host/workers.ts";

/** Thrown by a call whose worker was terminated. The message gives the reason. */
export class Terminated extends Error {}

export class Connection<Service> {
  readonly #worker: Worker;
  readonly #service: Remote<Service>;
  /** The reject functions of the pending calls. */
  readonly #rejections = new Set<(error: Error) => void>();
  #ended: Terminated | undefined;

  constructor({ worker, failure }: StartedWorker) {
    this.#worker = worker;
    failure.then((why) => this.end(why));
    this.#service = wrap(this.#worker);
  }

  get isBusy(): boolean {
    return this.#rejections.size > 0;
  }

  get isEnded(): boolean {
    return this.#ended !== undefined;
  }

  call<T>(ask: (service: Remote<Service>) => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.#ended) return reject(this.#ended);
      this.#rejections.add(reject);
      ask(this.#service)
        .finally(() => this.#rejections.delete(reject))
        .then(resolve, reject);
    });
  }

  /** Terminates the worker unless the calls that are pending now finish in time. Later calls do not count. */
  endUnlessAnsweredIn(milliseconds: number): void {
    const open = [...this.#rejections];
    setTimeout(() => open.some((reject) => this.#rejections.has(reject)) && this.end(), milliseconds);
  }

  /** Terminates the worker and the threads that it started. */
  end(why = "The check was stopped during an evaluation."): void {
    this.#ended ??= new Terminated(why);
    this.#worker.terminate();
    for (const reject of this.#rejections) reject(this.#ended);
    this.#rejections.clear();
  }
}
