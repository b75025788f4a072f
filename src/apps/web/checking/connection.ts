/** The window's end of a worker, which may have to be ended in the middle of any call. */
import { type Remote, wrap } from "comlink";
import type { StartedWorker } from "../host/workers.ts";

/** A call has no answer, because its worker was ended. The message says why. */
export class Terminated extends Error {}

export class Connection<Service> {
  readonly #worker: Worker;
  readonly #service: Remote<Service>;
  /** Of the calls without an answer so far. */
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

  /** Calls that are made from now on do not count. */
  endUnlessAnsweredIn(milliseconds: number): void {
    const open = [...this.#rejections];
    setTimeout(() => open.some((reject) => this.#rejections.has(reject)) && this.end(), milliseconds);
  }

  /** The threads that it has started end with it. */
  end(why = "It was stopped in the middle of an evaluation."): void {
    this.#ended ??= new Terminated(why);
    this.#worker.terminate();
    for (const reject of this.#rejections) reject(this.#ended);
    this.#rejections.clear();
  }
}
