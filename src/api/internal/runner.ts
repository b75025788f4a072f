/** Runs user code under `--max-time`, `--max-memory` and Ctrl-C: the `Runner` of `lockstep`, `simulate` and `explore`, as commands and as functions. */

import type { Pausable, Runner, RunResult, SliceHost } from "../../base/row-search/index.ts";
import { type CheckerEnvironment, type ProgressDisplay, Supervisor } from "../../checker/driver/index.ts";
import { Cancelled } from "../../checker/search/index.ts";
import { restoreGlobals } from "../../conformance/compare/index.ts";
import type { Host } from "../../host/host.ts";
import { MemoryGuard } from "../../host/memory-guard.ts";
import { count, createProgressLine } from "../../output/report/index.ts";

const progressText = (progress: Readonly<Record<string, number>> | string): string =>
  typeof progress === "string"
    ? progress
    : Object.entries(progress)
        .map(([name, number]) => `${count(number)} ${name}`)
        .join(", ");

/**
 * The length of a time slice, after which the event loop runs. Each slice starts a watchdog thread, so it should not be
 * much shorter.
 */
const sliceSeconds = 0.05;

export interface TimeLimit {
  /** The time limit in seconds. */
  readonly maxTime?: number | undefined;
}

export class LimitedRunner implements Runner {
  readonly #world: CheckerEnvironment;
  readonly #watch: Supervisor;
  readonly #maxTime: number;
  #memory: MemoryGuard | undefined;
  /** Precedes the progress of the work. */
  heading: string | undefined;

  /** `seconds` is the part of the limit that is already used. The caller must call `end` afterwards. */
  constructor(world: CheckerEnvironment, { maxTime }: TimeLimit, seconds = 0) {
    this.#world = world;
    this.#watch = new Supervisor(world, { maxTime }, seconds);
    this.#maxTime = maxTime ?? Number.POSITIVE_INFINITY;
    this.#watch.enter("");
  }

  async run<T>(
    work: Pausable<T>,
    progress?: () => Readonly<Record<string, number>> | string,
    within?: SliceHost,
  ): Promise<RunResult<T>> {
    const watch = this.#watch;
    for (;;) {
      const text = progressText(progress?.() ?? "");
      if (text) watch.show(this.heading ? `${this.heading}, ${text}` : text);
      await watch.pause();
      if (watch.limit) return { stop: { limit: watch.limit, isForced: false } };
      const exceeded = this.#memory?.exceeded();
      if (exceeded) return { stop: { limit: "memory", isForced: false, isHeapFull: exceeded === "heap" } };
      const next = () => this.#slice(work);
      const slice = within ? { value: await within(next) } : this.runBriefly(next);
      if ("stop" in slice) return slice;
      if (slice.value.done) return { value: slice.value.value };
    }
  }

  runBriefly<T>(work: () => T): RunResult<T> {
    try {
      return { value: this.#watch.cancellable(work) };
    } catch (problem) {
      if (!(problem instanceof Cancelled)) throw problem;
      restoreGlobals();
      return { stop: { limit: problem.limit, isForced: true } };
    }
  }

  /** Awaits work that is done elsewhere. It may throw `Cancelled` at an interrupt, or `graceSeconds` after the time limit. */
  async waitFor<T>(wait: (watch: Supervisor) => Promise<T>, graceSeconds = 0): Promise<RunResult<T>> {
    const display: ProgressDisplay = { show: (progress) => this.#watch.show(progress), clear() {} };
    const world = { ...this.#world, showProgress: () => display };
    const watch = new Supervisor(world, { maxTime: this.#maxTime + graceSeconds }, this.#watch.seconds);
    watch.enter("");
    try {
      return { value: await wait(watch) };
    } catch (problem) {
      if (!(problem instanceof Cancelled)) throw problem;
      return { stop: { limit: problem.limit, isForced: false } };
    } finally {
      watch.end();
    }
  }

  /** Undefined if there is no time limit. */
  get secondsLeft(): number | undefined {
    return Number.isFinite(this.#maxTime) ? Math.max(0, this.#maxTime - this.#watch.seconds) : undefined;
  }

  /** For long work between two yields that can stop itself cleanly. */
  get isTimeUp(): boolean {
    return this.#watch.seconds >= this.#maxTime;
  }

  /** Limits the memory that is allocated from now on. Unlike the time limit, it stops only the current `run`. */
  limitMemory(maxBytes: number): void {
    this.#memory = new MemoryGuard(maxBytes);
  }

  /** Restarts the progress line for a part of the work, such as one of several searches. */
  beginPart(name: string): void {
    this.#watch.enter(name);
  }

  /** Erases the progress line, before other output is written. */
  clearProgress(): void {
    this.#watch.clear();
  }

  end(): void {
    this.#watch.end();
  }

  #slice<T>(work: Pausable<T>): IteratorResult<void, T> {
    const watch = this.#watch;
    const end = Math.min(watch.seconds + sliceSeconds, this.#maxTime);
    for (;;) {
      const next = work.next();
      if (next.done || watch.limit || watch.seconds >= end) return next;
    }
  }
}

/**
 * Creates the runner for a command that started at `began` on the host's clock. It shows progress unless `--json` or
 * `--quiet` is given.
 */
export function commandRunner(
  host: Host,
  title: string,
  request: TimeLimit & { readonly json?: boolean; readonly quiet?: boolean },
  began: number,
): LimitedRunner {
  const showProgress = (part: string) =>
    createProgressLine(host.errors, part ? `${title}, ${part}` : title, () => host.now());
  const world = request.json || request.quiet ? host : { ...host, showProgress };
  return new LimitedRunner(world, request, (host.now() - began) / 1000);
}
