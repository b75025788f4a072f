/**
 * Follows what a node does for a client's request: in the request's own step, and in the timers that this step starts, directly
 * or through other timers. The client uses the reports to decide whether an answer may still come.
 */

/** Sent after the request's step, and again whenever one of its timers has fired or was cancelled. */
export interface RequestProgress {
  /** The request has had no effect: no state change, write, message or timer. */
  readonly ignored?: boolean;
  /** A message was sent to a node, which may reply on this node's behalf. */
  readonly forwarded?: boolean;
  /** The duration in milliseconds of its shortest timer that is still running. */
  readonly timer?: number | undefined;
  /** The error message, if the code threw while handling the request. */
  readonly problem?: string | undefined;
  /** The `problem` is that the definition's `requests` do not allow the request. */
  readonly refused?: boolean;
}

interface TrackedRequest {
  readonly report: (progress: RequestProgress) => void;
  /** Durations of the running timers, by key. */
  readonly running: Map<string, number>;
  /** The timers started so far. Each is tracked once, so that a periodic timer does not keep the request open. */
  readonly started: Set<string>;
  hadEffect: boolean;
  forwarded: boolean;
}

/** Runs one step. Returns the error message if the code threw. */
type Step = () => string | undefined;

export class RequestTracker {
  readonly #byTimer = new Map<string, TrackedRequest>();
  #current: TrackedRequest | undefined;

  runRequest(report: TrackedRequest["report"], step: Step): void {
    this.#run({ report, running: new Map(), started: new Set(), hadEffect: false, forwarded: false }, step);
  }

  runTimer(key: string, step: Step): void {
    const request = this.#release(key);
    if (request) this.#run(request, step);
    else step();
  }

  noteEffect(): void {
    if (this.#current) this.#current.hadEffect = true;
  }

  noteMessageToNode(): void {
    if (this.#current) this.#current.forwarded = true;
  }

  /** A timer was started, or stopped if there is no `duration`. Either cancels a running timer with the same key. */
  noteTimer(key: string, duration: number | undefined): void {
    const current = this.#current;
    const previous = this.#release(key);
    if (previous && previous !== current) this.#report(previous);
    if (!current) return;
    current.hadEffect = true;
    if (duration === undefined || (current.started.has(key) && previous !== current)) return;
    current.started.add(key);
    current.running.set(key, duration);
    this.#byTimer.set(key, current);
  }

  #run(request: TrackedRequest, step: Step): void {
    this.#current = request;
    const problem = step();
    this.#current = undefined;
    this.#report(request, problem);
  }

  #release(key: string): TrackedRequest | undefined {
    const request = this.#byTimer.get(key);
    this.#byTimer.delete(key);
    request?.running.delete(key);
    return request;
  }

  #report({ report, running, hadEffect, forwarded }: TrackedRequest, problem?: string): void {
    const timer = running.size > 0 ? Math.min(...running.values()) : undefined;
    report({ ignored: !hadEffect, forwarded, timer, problem });
  }
}
