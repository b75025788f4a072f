/**
 * A fixed-size pool of worker threads. It starts the workers, sends them requests, waits for their responses, turns an
 * unexpected exit into an error, and terminates them.
 */
import {
  Cancelled,
  InternalError,
  isOutOfMemoryError,
  millisecondsBetweenPauses,
} from "../../../base/support/index.ts";
import type { Worker } from "./worker.ts";

/**
 * How many polls a broadcast waits for workers that were asked to stop. A worker stuck in one long step never sees the
 * request.
 */
const maxPollsWhileStopping = 1000 / millisecondsBetweenPauses;

/**
 * The result of polling during a broadcast:
 *
 * - `continue`: keep waiting.
 * - `stopping`: the caller has asked the workers to finish early, through a flag in shared memory.
 * - `terminate`: terminate the workers now, without waiting for their responses.
 */
export type PollResult = "continue" | "stopping" | "terminate";

export interface Broadcast<Request, Response> {
  /** Returns the request for the worker with this index. */
  request(index: number): Request;
  /** Called with each response as it arrives. */
  onResponse(response: Response, index: number): void;
  /**
   * Called at least once, and then repeatedly until every worker has responded. It sets the pace, typically by racing
   * `done` against a timer. `done` resolves after the last response and rejects if a worker exits.
   */
  poll(done: Promise<unknown>): Promise<PollResult>;
}

interface Member<Request, Response> {
  readonly worker: Worker<Request, Response>;
  /** Unanswered requests, oldest first. A worker responds in order. */
  readonly pending: { readonly resolve: (response: Response) => void; readonly reject: (error: Error) => void }[];
}

export class WorkerPool<Request, Response> {
  readonly #members: readonly Member<Request, Response>[];
  #failure: Error | undefined;

  /**
   * Starts `size` workers. If one exits unexpectedly, its pending requests and all later requests to the pool reject
   * with an `InternalError`, whose message comes from `describeExit`, or with a `RangeError` if it ran out of memory.
   */
  constructor(
    size: number,
    start: (index: number) => Worker<Request, Response>,
    describeExit = (reason: string) => `a worker exited unexpectedly: ${reason}`,
  ) {
    this.#members = Array.from({ length: size }, (_none, index) => ({ worker: start(index), pending: [] }));
    for (const { worker, pending } of this.#members) {
      worker.onReport((response) => pending.shift()?.resolve(response));
      worker.onEnd((reason) => {
        const cause = new RangeError(reason);
        this.#failure ??= isOutOfMemoryError(cause) ? cause : new InternalError(describeExit(reason));
        for (const { reject } of pending.splice(0)) reject(this.#failure);
      });
    }
  }

  /** Sends a request to the worker with the fewest pending requests. */
  ask(request: Request): Promise<Response> {
    const minBusy = this.#members.reduce((best, member) =>
      member.pending.length < best.pending.length ? member : best,
    );
    return this.#send(minBusy, request);
  }

  /**
   * Sends one request to every worker and polls until all have responded, or until `poll` returns `terminate`.
   *
   * @throws Cancelled if workers still have not responded after `maxPollsWhileStopping` polls that returned `stopping`.
   */
  async broadcast({ request, onResponse, poll }: Broadcast<Request, Response>): Promise<void> {
    let isPending = true;
    const done = Promise.all(
      this.#members.map(async (member, index) => onResponse(await this.#send(member, request(index)), index)),
    );
    const settle = () => {
      isPending = false;
    };
    done.then(settle, settle);
    let pollsWhileStopping = 0;
    do {
      const result = await poll(done);
      if (result === "terminate") return this.terminate();
      if (result === "stopping" && isPending && ++pollsWhileStopping > maxPollsWhileStopping)
        throw new Cancelled("time");
    } while (isPending);
    await done;
  }

  /** Terminates all workers. Pending requests are never answered. */
  async terminate(): Promise<void> {
    await Promise.all(this.#members.map(({ worker }) => worker.end()));
  }

  #send({ worker, pending }: Member<Request, Response>, request: Request): Promise<Response> {
    const response = new Promise<Response>((resolve, reject) =>
      this.#failure ? reject(this.#failure) : pending.push({ resolve, reject }),
    );
    // The caller may await the response later or never, which must not count as an unhandled rejection.
    response.catch(() => {});
    worker.send(request);
    return response;
  }
}
