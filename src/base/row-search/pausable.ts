/**
 * Long-running work that a time limit or an interrupt can cancel. The work is a generator that yields wherever it can
 * stop cleanly. A `Runner` drives it, and may also terminate it between two yields, for example inside user code that
 * never returns.
 */

import type { Supervisor } from "../support/index.ts";

export type Pausable<T> = Generator<void, T, void>;

export type Runner = Pick<Supervisor, "run" | "runBriefly">;

export function runToEnd<T>(work: Pausable<T>): T {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
  }
}
