/**
 * Supervises a long-running phase: it shows progress, listens for interrupts and enforces the time limit. Cooperative
 * work polls it with `pause` or `progress`. Work that never yields runs in `cancellable`, which stops it from outside.
 */
import { type Endable, Ended, type Pause, type Progress } from "../explore/index.ts";
import type { ProgressDisplay, ProgressFigures, World } from "./world.ts";

/**
 * Extra time before work is cancelled from outside. Cooperative work stops itself at the time limit and keeps its
 * results, so it is worth waiting for.
 */
const graceMilliseconds = 500;

export class Watch {
  limit: "time" | "interrupted" | undefined;
  readonly #world: World;
  /** The time limit, in seconds. */
  readonly #maxTime: number | undefined;
  readonly #started: number;
  readonly #forget: () => void;
  #display: ProgressDisplay | undefined;
  #progress: ProgressFigures | string = "";

  /** `seconds` is the time already spent, which counts towards the limit. */
  constructor(world: World, { maxTime }: { readonly maxTime?: number }, seconds = 0) {
    this.#world = world;
    this.#maxTime = maxTime;
    this.#started = world.now() - seconds * 1000;
    this.#forget = world.onInterrupt(() => {
      this.limit = "interrupted";
    });
  }

  get seconds(): number {
    return (this.#world.now() - this.#started) / 1000;
  }

  /** Starts a new phase in the progress display, such as `behaviours`. */
  enter(phase: string): void {
    this.#display?.clear();
    this.#display = this.#world.showProgress?.(phase);
  }

  /** Shows progress. `pause` repeats it until it is replaced. */
  show(progress: ProgressFigures | string): void {
    this.#progress = progress;
    this.#display?.show(progress);
  }

  /**
   * Returns the environment for one of many parts, such as `3 of 81`. The part's progress appears in this supervisor's
   * line, whose clock keeps running.
   */
  part(place: string): World {
    const show = (progress: ProgressFigures | string) =>
      this.show(typeof progress === "string" ? place : `${place}, ${progress.states.toLocaleString("en")} states`);
    // An interrupt during cancellable work is seen only by that call, so record it here.
    const endable: World["endable"] = (work, milliseconds) => {
      const done = this.#world.endable(work, milliseconds);
      if ("ended" in done && done.ended === "interrupted") this.limit = done.ended;
      return done;
    };
    return { ...this.#world, endable, showProgress: () => ({ show, clear() {} }) };
  }

  /** Yields to the event loop, and resolves to whether the work should stop. */
  readonly pause: Pause = async () => {
    this.show(this.#progress);
    await this.#world.breathe();
    if (this.limit === undefined && this.#maxTime !== undefined && this.seconds >= this.#maxTime) this.limit = "time";
    return this.limit !== undefined;
  };

  /** Like `pause`, for searches that enforce the time limit themselves. */
  readonly progress: Progress = async (figures) => {
    this.show(figures);
    await this.#world.breathe();
    return this.limit === "interrupted" ? "stop" : "continue";
  };

  readonly endable: Endable = (work) => {
    const left =
      this.#maxTime === undefined ? undefined : Math.max(0, (this.#maxTime - this.seconds) * 1000) + graceMilliseconds;
    const done = this.#world.endable(work, left);
    if ("value" in done) return done.value;
    this.limit = done.ended;
    throw new Ended(done.ended);
  };

  /** Erases the progress display, before other output is written. */
  clear(): void {
    this.#display?.clear();
  }

  end(): void {
    this.#forget();
    this.clear();
  }
}
