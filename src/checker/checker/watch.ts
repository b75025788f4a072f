/**
 * What every phase is given that may take long: it shows how far the phase is, hears who interrupts, and knows when time is up.
 * Work that can pause asks it (`pause`, `progress`); work that never does is ended from outside (`endable`).
 */
import { type Endable, Ended, type Pause, type Progress } from "../explore/index.ts";
import type { ProgressDisplay, ProgressFigures, World } from "./world.ts";

/** Work that pauses now and then ends by itself when time is up, and keeps what it has found: that is waited for. */
const graceMilliseconds = 500;

export class Watch {
  limit: "time" | "interrupted" | undefined;
  readonly #world: World;
  /** Seconds. */
  readonly #maxTime: number | undefined;
  readonly #started: number;
  readonly #forget: () => void;
  #display: ProgressDisplay | undefined;
  #progress: ProgressFigures | string = "";

  /** `seconds`: how long it has taken already. */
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

  /** From here on, something else is being done: `behaviours`. */
  enter(phase: string): void {
    this.#display?.clear();
    this.#display = this.#world.showProgress?.(phase);
  }

  /** What `pause` shows until there is something else. */
  show(progress: ProgressFigures | string): void {
    this.#progress = progress;
    this.#display?.show(progress);
  }

  /** The world for one of many parts, `3 of 81`: its phases show in this line, whose clock runs on. */
  part(place: string): World {
    const show = (progress: ProgressFigures | string) =>
      this.show(typeof progress === "string" ? place : `${place}, ${progress.states.toLocaleString("en")} states`);
    // Work that is ended from outside is the only one to hear of the interrupt.
    const endable: World["endable"] = (work, milliseconds) => {
      const done = this.#world.endable(work, milliseconds);
      if ("ended" in done && done.ended === "interrupted") this.limit = done.ended;
      return done;
    };
    return { ...this.#world, endable, showProgress: () => ({ show, clear() {} }) };
  }

  /** Whether to stop. */
  readonly pause: Pause = async () => {
    this.show(this.#progress);
    await this.#world.breathe();
    if (this.limit === undefined && this.#maxTime !== undefined && this.seconds >= this.#maxTime) this.limit = "time";
    return this.limit !== undefined;
  };

  /** For searches, which look at the time themselves. */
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

  /** Takes away what is shown, before something else is written. */
  clear(): void {
    this.#display?.clear();
  }

  end(): void {
    this.#forget();
    this.clear();
  }
}
