/** The clock of a disk-backed search. It says when to report progress, when to write a checkpoint and when to stop. */
import type { SearchStorage } from "./storage.ts";

const millisecondsBetweenPauses = 100;
const minMillisecondsBetweenCheckpoints = 1000;
/** The time between checkpoints, as a multiple of the time that the last one took. */
const workPerCheckpoint = 10;

interface PacerOptions {
  readonly now: () => number;
  readonly maxTime?: number;
  readonly sleep?: (milliseconds: number) => Promise<void>;
  readonly storage: Pick<SearchStorage, "checkpointSeconds">;
}

export class Pacer {
  /** Set once the search must stop. */
  stop: "time" | "interrupted" | undefined;
  readonly #options: PacerOptions;
  readonly #report: () => Promise<unknown>;
  readonly #started: number;
  #paused: number;
  #nextCheckpoint = 0;

  /** `report` shows progress, yields to the event loop, and resolves to "stop" if the user has interrupted. */
  constructor(options: PacerOptions, report: () => Promise<unknown>) {
    this.#options = options;
    this.#report = report;
    this.#started = options.now();
    this.#paused = this.#started;
    this.#scheduleCheckpoint(0);
  }

  get seconds(): number {
    return (this.#options.now() - this.#started) / 1000;
  }

  get isPauseDue(): boolean {
    return this.#options.now() - this.#paused >= millisecondsBetweenPauses;
  }

  get isCheckpointDue(): boolean {
    return this.#options.now() >= this.#nextCheckpoint;
  }

  async pause(): Promise<void> {
    const { maxTime, now } = this.#options;
    if ((await this.#report()) === "stop") this.stop = "interrupted";
    if (maxTime !== undefined && this.seconds >= maxTime) this.stop ??= "time";
    this.#paused = now();
  }

  /** Runs work to its end, even if the search must stop. */
  async finish(work: Iterable<void>): Promise<void> {
    for (const _step of work) if (this.isPauseDue) await this.pause();
  }

  /** Runs work, and abandons it if the search must stop. */
  async attempt(work: Iterable<void>): Promise<void> {
    if (this.stop) return;
    for (const _step of work) {
      if (this.isPauseDue) await this.pause();
      if (this.stop) return;
    }
  }

  /** Writes a checkpoint, and schedules the next. */
  async checkpoint(work: Iterable<void>): Promise<void> {
    const started = this.#options.now();
    await this.finish(work);
    this.#scheduleCheckpoint(this.#options.now() - started);
  }

  /** Waits for a worker. Resolves to undefined if the search must stop first. */
  async wait<T>(promise: Promise<T>): Promise<T | undefined> {
    const { sleep } = this.#options;
    for (;;) {
      const result = await (sleep ? Promise.race([promise, sleep(millisecondsBetweenPauses)]) : promise);
      if (result !== undefined) return result;
      await this.pause();
      if (this.stop) return undefined;
    }
  }

  #scheduleCheckpoint(cost: number): void {
    const { checkpointSeconds } = this.#options.storage;
    const adaptive = Math.max(minMillisecondsBetweenCheckpoints, workPerCheckpoint * cost);
    this.#nextCheckpoint =
      this.#options.now() + (checkpointSeconds === undefined ? adaptive : 1000 * checkpointSeconds);
  }
}
