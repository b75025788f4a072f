/** Many clients at once, each with operations drawn at random, one after the other. */
import type { Worker } from "./worker.ts";

export interface LoadResult {
  readonly done: number;
  /** Operations that clients gave up: they may have happened. */
  readonly unknown: number;
  /** Operations for which the workload asked nobody. */
  readonly passed: number;
  /** Operations that were not begun. */
  readonly left: number;
  /** Why: nobody has answered for as long as a client waits. Otherwise there were no more clients. */
  readonly isVain: boolean;
}

/** `hire`: who goes on for a client that had no answer. */
export async function runLoad(
  operations: number,
  workers: readonly Worker[],
  hire: () => Worker | undefined,
): Promise<LoadResult> {
  let [left, done, unknown, passed, isVain] = [operations, 0, 0, 0, false];
  const work = async (first: Worker) => {
    for (let worker: Worker | undefined = first; worker && left > 0 && !isVain; ) {
      left--;
      const before = done;
      if ((await worker.perform()) !== undefined) done++;
      else if (worker.isSpent) {
        unknown++;
        isVain ||= done === before;
      } else passed++;
      if (worker.isSpent && left > 0 && !isVain) worker = hire();
    }
  };
  const ends = await Promise.allSettled(
    workers.map((worker) =>
      work(worker).catch((problem) => {
        // Whatever is wrong with the workload is wrong for all.
        isVain = true;
        throw problem;
      }),
    ),
  );
  for (const end of ends) if (end.status === "rejected") throw end.reason;
  return { done, unknown, passed, left, isVain };
}
