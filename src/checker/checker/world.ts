/**
 * What the checker sees of the world: a clock, somebody who may want it to stop, somebody who looks how far it is, and a
 * computer to work with. It knows no terminal, no files and no process: the command line makes a world of those.
 */
import type { Figures, StartWorker, WalkFigures } from "../explore/index.ts";

export interface World {
  /** Milliseconds; only differences mean something. */
  now(): number;
  /** Calls `handler` when somebody interrupts, until the returned function is called. */
  onInterrupt(handler: () => void): () => void;
  /** Lets pending events happen: signals, writes. */
  breathe(): Promise<void>;
  /** Carries out work that never does: ended from outside after so many milliseconds, or when somebody interrupts. */
  endable<T>(work: () => T, milliseconds?: number): Done<T>;
  /** Where a phase, such as `searching`, shows how far it is. Absent where nobody looks. */
  showProgress?(phase: string): ProgressDisplay;
  /** Absent where there is nothing but this thread. */
  readonly computer?: Computer;
}

/** What became of work: its value, or what ended it. */
export type Done<T> = { readonly value: T } | { readonly ended: "time" | "interrupted" };

export interface ProgressDisplay {
  /** Figures, or what else there is to say. */
  show(progress: ProgressFigures | string): void;
  /** Takes away what is shown, before something else is written. */
  clear(): void;
}

/** Of a search, or of random walks. */
export type ProgressFigures = Pick<Figures, "states" | "transitions" | "depth" | "queue"> | WalkFigures;

/** What there is to work with. */
interface Computer {
  readonly cores: number;
  /** Bytes of memory that nobody uses. */
  freeMemory(): number;
  /** Of this process so far, all threads together. A browser says neither this nor the next. */
  cpuSeconds(): number | undefined;
  /** The most memory that this process has had, in bytes. */
  peakMemory(): number | undefined;
  sleep(milliseconds: number): Promise<void>;
  readonly startWorker: StartWorker;
}
