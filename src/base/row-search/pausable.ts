/**
 * Long-running work that a time limit or an interrupt can cancel. The work is a generator that yields wherever it can
 * stop cleanly. A `Runner` drives it, and may also terminate it between two yields, for example inside user code that
 * never returns.
 */

export type Pausable<T> = Generator<void, T, void>;

/** Why work ended early. */
export interface Stop {
  readonly limit: "time" | "memory" | "interrupted";
  /** Whether it was ended between two yields. Its `finally` blocks did not run then. */
  readonly isForced: boolean;
  /** Whether the memory limit that was reached is that of V8's heap. */
  readonly isHeapFull?: boolean;
}

export type RunResult<T> = { readonly value: T } | { readonly stop: Stop };

/** Runs one time slice of pausable work, in place of the runner. It is then responsible for ending an endless slice. */
export type SliceHost = <T>(slice: () => T) => Promise<T>;

export interface Runner {
  /** `progress` returns counts by their plural names, `{ pairs: 120 }`, for a progress line, or the text of that line. */
  run<T>(
    work: Pausable<T>,
    progress?: () => Readonly<Record<string, number>> | string,
    within?: SliceHost,
  ): Promise<RunResult<T>>;
  /** Runs work that cannot yield. After a limit was reached it still gets a moment, so that a result can be reported. */
  runBriefly<T>(work: () => T): RunResult<T>;
}

export function runToEnd<T>(work: Pausable<T>): T {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
  }
}

/** A runner that asks `isTimeUp` at each yield, and never ends work between two of them. */
export const pollingRunner = (isTimeUp: () => boolean = () => false): Runner => ({
  async run(work) {
    while (!isTimeUp()) {
      const next = work.next();
      if (next.done) return { value: next.value };
    }
    return { stop: { limit: "time", isForced: false } };
  },
  runBriefly: (work) => ({ value: work() }),
});
