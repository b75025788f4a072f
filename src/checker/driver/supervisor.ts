/**
 * Supervises a long-running phase: it shows progress, listens for interrupts and enforces the time limit. Cooperative
 * work polls it with `pause` or `progress`. Work that never yields runs in `cancellable`, which stops it from outside.
 */
import { type Cancellable, Cancelled, type Pause, type Progress } from "../search/index.ts";
import type { CheckerEnvironment, ProgressDisplay, ProgressStatistics } from "./environment.ts";

/**
 * Extra time before work is cancelled from outside. Cooperative work stops itself at the time limit and keeps its
 * results, so it is worth waiting for.
 */
const graceMilliseconds = 500;
const secondsBetweenPauses = 0.05;

export class Supervisor {
  limit: "time" | "interrupted" | undefined;
  readonly #environment: CheckerEnvironment;
  /** The time limit, in seconds. */
  readonly #maxTime: number | undefined;
  readonly #started: number;
  readonly #unsubscribe: () => void;
  #display: ProgressDisplay | undefined;
  #progress: ProgressStatistics | string = "";

  /** `seconds` is the time already spent, which counts towards the limit. */
  constructor(environment: CheckerEnvironment, { maxTime }: { readonly maxTime?: number }, seconds = 0) {
    this.#environment = environment;
    this.#maxTime = maxTime;
    this.#started = environment.now() - seconds * 1000;
    this.#unsubscribe = environment.onInterrupt(() => {
      this.limit = "interrupted";
    });
  }

  get seconds(): number {
    return (this.#environment.now() - this.#started) / 1000;
  }

  /** The time until the limit, if there is one. */
  get secondsLeft(): number | undefined {
    return this.#maxTime && Math.max(0, this.#maxTime - this.seconds);
  }

  /** Starts a new phase in the progress display, such as `behaviours`. */
  enter(phase: string): void {
    this.#display?.clear();
    this.#display = this.#environment.showProgress?.(phase);
  }

  /** Shows progress. `pause` repeats it until it is replaced. */
  show(progress: ProgressStatistics | string): void {
    this.#progress = progress;
    this.#display?.show(progress);
  }

  /**
   * Returns the environment for one of many parts, such as `3 of 81`. The part's progress appears in this supervisor's
   * line, whose clock keeps running.
   */
  part(position: string): CheckerEnvironment {
    const show = (progress: ProgressStatistics | string) =>
      this.show(
        typeof progress === "string" ? position : `${position}, ${progress.states.toLocaleString("en")} states`,
      );
    // An interrupt during cancellable work is seen only by that call, so record it here.
    const cancellable: CheckerEnvironment["cancellable"] = (work, milliseconds) => {
      const done = this.#environment.cancellable(work, milliseconds);
      if ("ended" in done && done.ended === "interrupted") this.limit = done.ended;
      return done;
    };
    return { ...this.#environment, cancellable, showProgress: () => ({ show, clear() {} }) };
  }

  /** Yields to the event loop, and resolves to whether the work should stop. */
  readonly pause: Pause = async () => {
    this.show(this.#progress);
    await this.#environment.yieldToEventLoop();
    if (this.limit === undefined && this.#maxTime !== undefined && this.seconds >= this.#maxTime) this.limit = "time";
    return this.limit !== undefined;
  };

  /** Like `pause`, for searches that enforce the time limit themselves. */
  readonly progress: Progress = async (statistics) => {
    this.show(statistics);
    await this.#environment.yieldToEventLoop();
    return this.limit === "interrupted" ? "stop" : "continue";
  };

  /** Runs work that yields its best result so far. Returns the final result, or the latest if a limit is reached first. */
  async bestOf<T>(work: Generator<T, T>): Promise<T> {
    let paused = this.seconds;
    for (;;) {
      const { done, value } = work.next();
      if (done) return value;
      if (this.seconds - paused < secondsBetweenPauses) continue;
      if (await this.pause()) return value;
      paused = this.seconds;
    }
  }

  readonly cancellable: Cancellable = (work) => {
    const left =
      this.#maxTime === undefined ? undefined : Math.max(0, (this.#maxTime - this.seconds) * 1000) + graceMilliseconds;
    const done = this.#environment.cancellable(work, left);
    if ("value" in done) return done.value;
    this.limit = done.ended;
    throw new Cancelled(done.ended);
  };

  /** Erases the progress display, before other output is written. */
  clear(): void {
    this.#display?.clear();
  }

  end(): void {
    this.#unsubscribe();
    this.clear();
  }
}
