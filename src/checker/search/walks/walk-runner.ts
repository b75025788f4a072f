/**
 * Runs random walks, on a worker pool or on the current thread. Walks are assigned to workers in advance (round-robin),
 * so the results do not depend on timing.
 */

import { Cancelled, millisecondsBetweenPauses, type SlicedWork, type Supervisor } from "../../../base/support/index.ts";
import type { StartWorkerFor } from "../generic/worker.ts";
import { WorkerPool } from "../generic/worker-pool.ts";
import { GuidedWalker } from "./guided-walker.ts";
import type { WalkAssignment, WalkGuide, WalkReport, WalkRequest, WalkTask } from "./messages.ts";
import { PlainWalker } from "./plain-walker.ts";
import { Walker } from "./walker.ts";

export interface WalkRunnerOptions {
  readonly workers: number;
  readonly startWorker?: StartWorkerFor<WalkTask>;
  readonly watch: Supervisor;
}

/** The number of walks in one report of the current thread. It polls after each report, and during a slow one. */
const walksPerReport = 8;
const guidedWalksPerReport = 128;
/** Reading the clock can cost as much as a step, so it is read less often while steps take under a millisecond. */
const maxStepsPerReading = 16;

export const walkerFor = (assignment: WalkAssignment): Walker =>
  assignment.assembly.loop ? new GuidedWalker(assignment) : new PlainWalker(assignment);

type GuideOf = (walk: number) => WalkGuide;

function requestFor(from: number, to: number, stride: number, guideOf: GuideOf | undefined): WalkRequest {
  if (!guideOf) return { from, to, stride };
  const guides = Array.from({ length: Math.ceil((to - from) / stride) }, (_none, at) => guideOf(from + at * stride));
  return { from, to, stride, guides };
}

export interface WalkSource {
  /** Runs the walks with numbers in `[from, to)`, or as many as the supervisor allows. */
  run(from: number, to: number): Promise<readonly WalkReport[]>;
  terminate(): Promise<void>;
}

export class WalkRunner implements WalkSource {
  readonly watch: Supervisor;
  readonly #workers: number;
  /** A flag in shared memory that asks the workers to stop. */
  readonly #stop: Int32Array;
  readonly #executor: Walker | WorkerPool<WalkRequest, WalkReport>;

  constructor(assignment: WalkAssignment, options: WalkRunnerOptions) {
    const { workers, startWorker } = options;
    this.watch = options.watch;
    this.#workers = workers;
    this.#stop = new Int32Array(assignment.stop);
    this.#executor =
      workers < 2 || !startWorker
        ? walkerFor(assignment)
        : new WorkerPool(workers, () => startWorker<WalkRequest, WalkReport>({ kind: "walks", assignment }));
  }

  async run(from: number, to: number, guideOf?: GuideOf): Promise<readonly WalkReport[]> {
    if (this.#executor instanceof Walker) return this.#runHere(this.#executor, from, to, guideOf);
    const reports: WalkReport[] = [];
    const responses = this.#executor.broadcast({
      request: (index) => requestFor(from + index, to, this.#workers, guideOf),
      onResponse: (report, index) => {
        reports[index] = report;
      },
      poll: async (done) => {
        await this.watch.untilPause(done);
        if (!(await this.watch.pause())) return "continue";
        Atomics.store(this.#stop, 0, 1);
        return "stopping";
      },
    });
    try {
      await responses;
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
    }
    // A worker that is stuck in a step has not reported. The caller knows the limit, and keeps the other results.
    return reports.filter((report) => report !== undefined);
  }

  async terminate(): Promise<void> {
    if (this.#executor instanceof WorkerPool) await this.#executor.terminate();
  }

  async #runHere(walker: Walker, from: number, to: number, guideOf?: GuideOf): Promise<WalkReport[]> {
    const reports: WalkReport[] = [];
    const count = guideOf ? guidedWalksPerReport : walksPerReport;
    for (let at = from; at < to; at += count) {
      const request = requestFor(at, Math.min(to, at + count), 1, guideOf);
      try {
        await this.watch.runInSlices(this.#slices(walker, request));
      } catch (error) {
        // The finished walks still count.
        if (!(error instanceof Cancelled)) throw error;
      }
      reports.push(walker.takeReport());
      if (await this.watch.pause()) break;
    }
    return reports;
  }

  /** The clock decides only when to poll. It never divides a report, so the results do not depend on it. */
  *#slices(walker: Walker, request: WalkRequest): SlicedWork<void> {
    const { now } = this.watch.environment;
    let polled = now();
    let lastReading = polled;
    let stepsPerReading = 1;
    let steps = 0;
    const isPauseDue = (): boolean => {
      if (++steps < stepsPerReading) return false;
      const reading = now();
      stepsPerReading = reading - lastReading < 1 ? Math.min(maxStepsPerReading, 2 * stepsPerReading) : 1;
      steps = 0;
      lastReading = reading;
      return reading - polled >= millisecondsBetweenPauses;
    };
    for (const _ of walker.steps(request, isPauseDue)) {
      if (yield this.watch.pause) Atomics.store(this.#stop, 0, 1);
      polled = now();
    }
  }
}
