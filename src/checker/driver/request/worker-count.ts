/** Chooses how many threads or processes a command runs at once. */

export interface WorkerDemand {
  /** The value of `--workers`. */
  readonly workers?: number | undefined;
  /** The cores that the process may use, within its CPU quota. */
  readonly cores?: number | undefined;
}

/**
 * Returns the requested number of workers, or one per core, but no more than fit in `bytes`. The result 1 means that
 * nothing runs in parallel. For example, 64 cores and 100 MiB give 4 workers of 24 MiB.
 */
export function workerCount({ workers, cores = 1 }: WorkerDemand, bytes: number, bytesEach: number): number {
  return Math.max(1, Math.min(workers ?? cores, Math.floor(bytes / bytesEach)));
}

/** The memory of a thread, without that of its WebAssembly instance. */
const threadBytes = 20 * 2 ** 20;
/** The fraction of a search's memory limit that its threads may take from the states. */
const threadShare = 1 / 3;
/** Like Node itself, this many threads are not charged to the limit. So `--workers 2` works with any limit. */
const unchargedThreads = 2;

/** Divides a search's memory limit. Returns the number of threads, and the memory that is left for states. */
export function threadsWithin(
  demand: WorkerDemand,
  memoryBytes: number,
  instanceBytes: number,
): { readonly workers: number; readonly memoryBytes: number } {
  const bytesEach = threadBytes + instanceBytes;
  const granted = demand.workers === undefined ? 0 : unchargedThreads * bytesEach;
  const workers = workerCount(demand, Math.max(granted, threadShare * memoryBytes), bytesEach);
  return { workers, memoryBytes: memoryBytes - Math.max(0, workers - unchargedThreads) * bytesEach };
}

/** The free memory that a process needs by default, if it runs a job of unknown size. */
export const processBytes = 2 ** 30;
