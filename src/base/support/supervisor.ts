/**
 * Supervises long work: it shows progress, listens for interrupts and enforces the time limit. A command creates one
 * and passes it down, and a share of the time is a `child`. Cooperative work asks `pause` for a reason to stop. Work that
 * never yields runs in `cancellable`, which stops it from outside.
 */
import type { Environment, ProgressDisplay, ProgressStatistics, StopReason } from "./environment.ts";

/**
 * Extra time before work is cancelled from outside. Cooperative work stops itself at the time limit and keeps its
 * results, so it is worth waiting for.
 */
export const graceMilliseconds = 500;
/** The time limit of cancellable work that starts after an interrupt, such as building a trace. */
const secondsAfterInterrupt = 1.5;
/** Each cancellable slice starts a watchdog thread, so it should not be much shorter. */
export const millisecondsBetweenPauses = 50;

/** Unwinds work that cannot return the reason why it stops. */
export class Cancelled extends Error {
  readonly limit: StopReason;

  constructor(limit: StopReason) {
    super(limit === "time" ? "time limit reached" : "interrupted");
    this.limit = limit;
  }
}

/** Unwinds work that would soon exhaust the memory. */
export class OutOfMemory extends Error {
  readonly limit = "memory";
}

/** Whether an error only ends the work early, so that its results so far are valid. */
export const isStopping = (error: unknown): error is Cancelled | OutOfMemory =>
  error instanceof Cancelled || error instanceof OutOfMemory;

/** Runs synchronous work, and throws `Cancelled` if the host ends it. Its `finally` blocks do not run then. */
export type Cancellable = <T>(work: () => T) => T;

/** Synchronous slices of work. Each yields an operation to await, whose result is passed back. */
export type SlicedWork<T> = Generator<() => Promise<unknown>, T, unknown>;

/** Why `run` ended early. */
export interface Stop {
  readonly limit: StopReason | "memory";
  /** Whether it was cancelled between two yields. */
  readonly isForced: boolean;
  /** Whether the memory limit that was reached is that of V8's heap. */
  readonly isHeapFull?: boolean;
}

export type RunResult<T> = { readonly value: T } | { readonly stop: Stop };

export interface TimeLimit {
  /** In seconds. */
  readonly maxTime?: number;
  /** The reading of the clock from which the time counts (default: now). */
  readonly started?: number;
}

interface Limits extends TimeLimit {
  /** How far a child may exceed the time limit of its parent. */
  readonly graceSeconds?: number;
  /** Interrupts this supervisor and its children, but not its parent. Each poll asks it. */
  readonly stopsIf?: () => boolean;
}

export class Supervisor<E extends Environment = Environment> {
  readonly environment: E;
  /** Limits the memory of `run`. Unlike the time limit, it stops only the current call. */
  memory: { exceeded(): string | undefined } | undefined;
  /** Precedes the progress of `run`. */
  heading: string | undefined;
  readonly #parent: Supervisor | undefined;
  readonly #root: Supervisor;
  readonly #started: number;
  readonly #deadline: number;
  readonly #stopsIf: () => boolean;
  readonly #unsubscribe: (() => void) | undefined;
  #limit: StopReason | undefined;
  #paused: number;
  #display: ProgressDisplay | undefined;
  #progress: ProgressStatistics | string = "";

  /** Without a parent, it listens for interrupts until `end` is called. */
  constructor(environment: E, limits: Limits = {}, parent?: Supervisor) {
    const { maxTime = Infinity, started = environment.now(), graceSeconds = 0, stopsIf } = limits;
    this.environment = environment;
    this.memory = parent?.memory;
    this.heading = parent?.heading;
    this.#parent = parent;
    this.#root = parent ? parent.#root : this;
    this.#started = this.#paused = started;
    this.#deadline = Math.min(started + maxTime * 1000, parent ? parent.#deadline + graceSeconds * 1000 : Infinity);
    this.#stopsIf = () => stopsIf?.() || (parent ? parent.#stopsIf() : false);
    if (!parent) this.#unsubscribe = environment.onInterrupt(() => (this.#limit = "interrupted"));
  }

  /** Supervises a part of the work, with its own clock. Its time limit stops only itself, and an interrupt stops all. */
  child(limits?: Limits, environment = this.environment): Supervisor<E> {
    return new Supervisor(environment, limits, this);
  }

  /** A child for one of many parts, such as `3 of 81`. Its phases appear in this supervisor's line. */
  part(position: string, limits?: Limits): Supervisor<E> {
    const show = (progress: ProgressStatistics | string) =>
      this.show(typeof progress === "string" ? position : `${position}, ${countsText({ states: progress.states })}`);
    return this.child(limits, { ...this.environment, showProgress: () => ({ show, clear() {} }) });
  }

  /** The reason to stop that has been noticed so far. Unlike `poll`, it does not read the clock. */
  get limit(): StopReason | undefined {
    return this.#root.#limit === "interrupted" ? "interrupted" : this.#limit;
  }

  get seconds(): number {
    return (this.environment.now() - this.#started) / 1000;
  }

  /** The time until the limit, if there is one. */
  get secondsLeft(): number | undefined {
    return this.#deadline === Infinity ? undefined : Math.max(0, this.#deadline - this.environment.now()) / 1000;
  }

  /** Whether there is a time limit, and this fraction of it has passed. */
  hasUsed(share: number): boolean {
    const allowed = this.#deadline - this.#started;
    return allowed < Infinity && this.environment.now() - this.#started >= share * allowed;
  }

  get isPauseDue(): boolean {
    return this.environment.now() - this.#paused >= millisecondsBetweenPauses;
  }

  /** Returns the reason to stop, if there is one. A pending signal is seen only after a `pause`. */
  readonly poll = (): StopReason | undefined => {
    this.#limit ??= this.hasUsed(1) ? "time" : this.#stopsIf() ? "interrupted" : undefined;
    return this.limit;
  };

  readonly throwIfStopped = (): void => {
    if (this.poll()) throw new Cancelled(this.limit!);
  };

  /** Shows progress, yields to the event loop, and resolves to the reason to stop, if there is one. */
  readonly pause = async (progress = this.#progress): Promise<StopReason | undefined> => {
    this.show(progress);
    await this.environment.yieldToEventLoop();
    this.#paused = this.environment.now();
    return this.poll();
  };

  readonly pauseOrThrow = async (): Promise<void> => {
    if (await this.pause()) throw new Cancelled(this.limit!);
  };

  /** Resolves to the value of `promise`, or to undefined if a pause is due first. */
  untilPause<T>(promise: Promise<T>): Promise<T | undefined> {
    const slept = this.environment.computer?.sleep(millisecondsBetweenPauses).then(() => undefined);
    return slept ? Promise.race([promise, slept]) : promise;
  }

  /** Waits for work that is done elsewhere. Throws `Cancelled` at a limit. */
  async wait<T extends object | string>(promise: Promise<T>): Promise<T> {
    for (; ; await this.pauseOrThrow()) {
      const value = await this.untilPause(promise);
      if (value !== undefined) return value;
    }
  }

  /** Calls `work` with a child, and returns a stop if it throws `Cancelled`. */
  async attempt<T>(work: (watch: Supervisor<E>) => Promise<T>, limits?: Limits): Promise<RunResult<T>> {
    try {
      return { value: await work(this.child(limits)) };
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
      return { stop: { limit: error.limit, isForced: false } };
    }
  }

  /** Like `cancellable`, but returns the stop. After a limit, the work still gets a moment to produce a result. */
  runBriefly<T>(work: () => T): RunResult<T> {
    const left = this.limit ? Math.min(secondsAfterInterrupt, this.secondsLeft ?? Infinity) : this.secondsLeft;
    const done = this.environment.cancellable(work, left === undefined ? left : left * 1000 + graceMilliseconds);
    if ("value" in done) return done;
    // An interrupt during cancellable work is seen only by that call.
    if (done.ended === "interrupted") this.#root.#limit = done.ended;
    else this.#limit ??= done.ended;
    return { stop: { limit: this.limit!, isForced: true } };
  }

  readonly cancellable: Cancellable = (work) => {
    const done = this.runBriefly(work);
    if ("stop" in done) throw new Cancelled(this.limit!);
    return done.value;
  };

  /** Runs each slice in `cancellable`. */
  async runInSlices<T>(work: SlicedWork<T>): Promise<T> {
    let answer: unknown;
    for (;;) {
      const slice = this.cancellable(() => work.next(answer));
      if (slice.done) return slice.value;
      answer = await slice.value();
    }
  }

  /**
   * Runs work that yields wherever it can stop cleanly. `progress` returns a text, or counts by their plural names.
   * `within` runs a slice instead of `runBriefly`, and is then responsible for ending an endless one.
   */
  async run<T>(
    work: Generator<void, T, void>,
    progress?: () => Readonly<Record<string, number>> | string,
    within?: <Result>(slice: () => Result) => Promise<Result>,
  ): Promise<RunResult<T>> {
    const next = (): IteratorResult<void, T> => {
      for (const end = Math.min(this.environment.now() + millisecondsBetweenPauses, this.#deadline); ; ) {
        const step = work.next();
        if (step.done || this.limit || this.environment.now() >= end) return step;
      }
    };
    for (;;) {
      const shown = progress?.() ?? "";
      const text = typeof shown === "string" ? shown : countsText(shown);
      const limit = await this.pause(text && this.heading ? `${this.heading}, ${text}` : text || undefined);
      if (limit) return { stop: { limit, isForced: false } };
      const exceeded = this.memory?.exceeded();
      if (exceeded) return { stop: { limit: "memory", isForced: false, isHeapFull: exceeded === "heap" } };
      const slice = within ? { value: await within(next) } : this.runBriefly(next);
      if ("stop" in slice) return slice;
      if (slice.value.done) return { value: slice.value.value };
    }
  }

  /** Runs work that yields its best result so far. Returns the final result, or the latest if a limit is reached first. */
  async bestOf<T>(work: Generator<T, T>): Promise<T> {
    for (this.#paused = this.environment.now(); ; ) {
      const { done, value } = work.next();
      if (done || (this.isPauseDue && (await this.pause()))) return value;
    }
  }

  /** Starts a new phase in the progress display, such as `behaviours`. Until then, a child uses its parent's display. */
  enter(phase: string): void {
    this.clear();
    this.#display = this.environment.showProgress?.(phase);
  }

  /** Shows progress. `pause` repeats it until it is replaced. */
  show(progress: ProgressStatistics | string): void {
    this.#progress = progress;
    (this.#display ?? this.#parent)?.show(progress);
  }

  /** Shows counts by their plural names. */
  showCounts(counts: Readonly<Record<string, number>>): void {
    this.show(countsText(counts));
  }

  /** Keeps the display's clock running, for work that cannot `pause`. */
  showAgain(): void {
    this.show(this.#progress);
  }

  /** Erases the progress display, before other output is written. */
  clear(): void {
    this.#display?.clear();
  }

  readonly end = (): void => {
    this.#unsubscribe?.();
    this.clear();
  };
}

const countsText = (counts: Readonly<Record<string, number>>): string =>
  Object.entries(counts)
    .map(([name, count]) => `${String(count).replace(/\B(?=(?:\d{3})+$)/g, ",")} ${name}`)
    .join(", ");
