/**
 * Divides the seeds of a campaign into jobs. How many runs the other cluster sizes get depends on the lengths of earlier
 * runs, so their jobs follow an estimate. A wrong estimate costs time, but never changes the result.
 */
import type { SeedJob } from "./protocol-jobs.ts";

export const keyOfSeeds = (size: number, from: number): string => `${size} ${from}`;

/** The first estimate of the runs at all other sizes, for each run at the definition's own. */
export const otherRuns = 0.6;
/** The estimates are revised after this many runs at the definition's own size. */
export const runsPerEstimate = 100;

interface SizePlan {
  /** The number of seeds that jobs cover or that the client has taken on, and the number that the campaign has used. */
  planned: number;
  used: number;
  /** The expected number of runs for each run at the definition's own size. */
  share: number;
  /** The first seeds of the jobs that the campaign has not reached. */
  readonly starts: Set<number>;
}

export class SeedPlan {
  readonly #from: number;
  readonly #seeds: number;
  readonly #perJob: number;
  /** The definition's own size comes first. */
  readonly #sizes: readonly SizePlan[];

  /** `seeds` is undefined if only time limits the campaign. */
  constructor(from: number, seeds: number | undefined, otherSizes: number) {
    this.#from = from;
    this.#seeds = seeds ?? Number.POSITIVE_INFINITY;
    // A short campaign still gets a job for each of several workers.
    this.#perJob = seeds === undefined ? 10 : Math.min(25, Math.ceil(seeds / 10));
    const shares = [1, ...Array.from({ length: otherSizes }, () => otherRuns / otherSizes)];
    this.#sizes = shares.map((share) => ({ planned: 0, used: 0, share, starts: new Set() }));
  }

  *jobs(): Generator<readonly [string, SeedJob]> {
    const own = this.#sizes[0]!;
    while (own.planned < this.#seeds) {
      yield this.#nextJob(0, Math.min(this.#perJob, this.#seeds - own.planned));
      for (const [size, plan] of this.#sizes.entries())
        while (size > 0 && plan.planned < own.planned * plan.share) yield this.#nextJob(size, this.#perJob);
    }
  }

  /** Records that the campaign has reached a seed, and returns whether a job starts with it. */
  startsJob(size: number, seed: number): boolean {
    const plan = this.#sizes[size]!;
    const offset = seed - this.#from;
    if (size === 0 && offset > 0 && offset % runsPerEstimate === 0)
      for (const other of this.#sizes.slice(1)) other.share = other.used / offset;
    plan.used = offset + 1;
    // The jobs of the own size are certain to come, even if the queue has not read them yet.
    if (size === 0) return offset < this.#seeds && offset % this.#perJob === 0;
    plan.planned = Math.max(plan.planned, plan.used);
    return plan.starts.delete(seed);
  }

  #nextJob(size: number, seeds: number): readonly [string, SeedJob] {
    const plan = this.#sizes[size]!;
    const from = this.#from + plan.planned;
    plan.planned += seeds;
    if (size > 0) plan.starts.add(from);
    return [keyOfSeeds(size, from), { size, from, to: from + seeds }];
  }
}
