/**
 * The checker's interface to its host: a clock, interrupts, a progress display and computing resources. The checker has
 * no direct access to the terminal, files or the process; the command line builds an environment from those.
 */
import type { SearchStatistics, StartWorker, WalkCounts } from "../search/index.ts";

export interface CheckerEnvironment {
  /** The current time in milliseconds. Only differences are meaningful. */
  now(): number;
  /** Calls `handler` on each interrupt, until the returned function is called. */
  onInterrupt(handler: () => void): () => void;
  /** Yields to the event loop, so that pending signals and writes are handled. */
  yieldToEventLoop(): Promise<void>;
  /** Runs work that never yields, and stops it after `milliseconds` or on an interrupt. */
  cancellable<T>(work: () => T, milliseconds?: number): CancellableResult<T>;
  /** Creates the progress display for a phase, such as `searching`. Absent if progress is not shown. */
  showProgress?(phase: string): ProgressDisplay;
  /** Absent if only the current thread is available. */
  readonly computer?: Computer;
}

/** The result of cancellable work: its value, or the reason why it was stopped. */
export type CancellableResult<T> = { readonly value: T } | { readonly ended: "time" | "interrupted" };

export interface ProgressDisplay {
  /** Shows statistics or a status text. */
  show(progress: ProgressStatistics | string): void;
  /** Erases the display, before other output is written. */
  clear(): void;
}

/** The progress of a search or of random walks. */
export type ProgressStatistics =
  | (Pick<SearchStatistics, "states" | "transitions" | "depth" | "queue"> & {
      readonly disk?: DiskProgress;
      /** Whether guided walks could check the same properties. */
      readonly canWalk?: boolean;
    })
  | WalkCounts;

/** The progress of a disk-backed search. */
export interface DiskProgress {
  /** The current size of its files. */
  readonly bytes: number;
  /** The number of states that earlier runs found. */
  readonly resumedFrom?: number;
}

/** The computing resources available to a search. */
interface Computer {
  /** The cores that the process may use, within its CPU quota. */
  readonly cores: number;
  /** Free memory, in bytes. */
  freeMemory(): number;
  /** The limit that `ulimit -v` sets, in bytes, if there is one. */
  addressSpaceLimit?(): number | undefined;
  /** The CPU time used by all threads of this process. Undefined in a browser. */
  cpuSeconds(): number | undefined;
  /** The peak memory of this process, in bytes. Undefined in a browser. */
  peakMemory(): number | undefined;
  sleep(milliseconds: number): Promise<void>;
  readonly startWorker: StartWorker;
}
