/** Lets pausable work, which is synchronous, wait for an asynchronous result. */

import type { RunResult } from "../support/index.ts";
import type { Pausable, Runner } from "./pausable.ts";

export class Awaiting {
  #pending: (() => Promise<RunResult<unknown>>) | undefined;
  #value: unknown;

  /** Pauses the work until `obtain` has a value. If it returns a stop instead, `run` ends with that. */
  *result<T>(obtain: () => Promise<RunResult<T>>): Pausable<T> {
    this.#pending = obtain;
    yield;
    return this.#value as T;
  }

  /** Like `runner.run`, for work that calls `result`. */
  async run<T>(runner: Runner, work: Pausable<T>, progress?: Parameters<Runner["run"]>[1]): Promise<RunResult<T>> {
    for (;;) {
      const ran = await runner.run(this.#untilPending(work), progress);
      if ("stop" in ran) return ran;
      if (ran.value.done) return { value: ran.value.value };
      const obtain = this.#pending!;
      this.#pending = undefined;
      const obtained = await obtain();
      if ("stop" in obtained) return obtained;
      this.#value = obtained.value;
    }
  }

  *#untilPending<T>(work: Pausable<T>): Pausable<IteratorResult<void, T>> {
    for (;;) {
      const next = work.next();
      if (next.done || this.#pending) return next;
      yield;
    }
  }
}
