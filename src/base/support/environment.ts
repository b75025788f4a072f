/** What a supervisor needs from its host: a clock, interrupts and a progress display. */

export interface Environment {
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
  readonly computer?: { sleep(milliseconds: number): Promise<void> };
}

/** For work that nothing stops, such as that of a thread which its owner terminates. */
export const idleEnvironment = {
  now: () => 0,
  onInterrupt: () => () => {},
  yieldToEventLoop: async () => {},
  cancellable: (work) => ({ value: work() }),
} satisfies Environment;

export type StopReason = "time" | "interrupted";

export type CancellableResult<T> = { readonly value: T } | { readonly ended: StopReason };

export interface ProgressDisplay {
  /** Shows statistics or a status text. */
  show(progress: ProgressStatistics | string): void;
  /** Erases the display, before other output is written. */
  clear(): void;
}

/** The progress of a search or of random walks. */
export type ProgressStatistics =
  | (Readonly<Record<"states" | "transitions" | "depth" | "queue", number>> & {
      readonly disk?: DiskProgress;
      /** Whether guided walks could check the same properties. */
      readonly canWalk?: boolean;
      /** Whether `states` counts representative states. */
      readonly areRepresentatives?: boolean;
    })
  | Readonly<Record<"walks" | "steps" | "states" | "seconds", number>>;

/** The progress of a disk-backed search. */
export interface DiskProgress {
  /** The current size of its files. */
  readonly bytes: number;
  /** The number of states that earlier runs found. */
  readonly resumedFrom?: number;
}
