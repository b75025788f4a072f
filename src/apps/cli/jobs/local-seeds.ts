/**
 * Runs the seeds of `simulate` on all cores. Local workers make runs ahead of the campaign, which never waits: it makes
 * each run that has not arrived, and each that fails.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type Campaign, type CampaignResult, runSeeds, type Simulator } from "../../../conformance/simulation/index.ts";
import type { Host } from "../../../host/host.ts";
import type { LoadedProtocol } from "../../../runs/definition.ts";
import { type LocalOptions, type LocalWork, minIntervalsLeft, withLocalWorkers } from "./local-workers.ts";
import type { SeedBatch, SeedRun, SeedRuns } from "./protocol-jobs.ts";
import { withRemoteRuns, wrapSizes } from "./remote-runs.ts";
import { otherRuns, runsPerEstimate } from "./seed-plan.ts";

/** A worker gets its next job only between two time slices of the command, so a job should take much longer than one. */
const jobMilliseconds = 400;
/** Workers stay within this many jobs of the campaign at each size. */
const maxJobsAhead = 64;

/** The seeds at one cluster size, counted from the campaign's first. */
class SizeSeeds {
  /** The number of seeds that the campaign is done with, and the end of the last job. */
  used = 0;
  planned = 0;
  perJob = 2;
  /** The expected number of runs for each run at the definition's own size. */
  share: number;
  /** The seeds from `used` on that workers have taken, with their runs once those arrive. */
  readonly taken = new Map<number, SeedRun | undefined>();

  constructor(share: number) {
    this.share = share;
  }

  /** Where the next job starts. If the campaign is at this size, it keeps enough seeds to be busy until the job ends. */
  nextStart(isCurrent: boolean): number {
    return Math.max(this.planned, this.used + (isCurrent ? this.taken.size + 2 * this.perJob : 0));
  }

  /** Returns a worker's run of a seed, and forgets all seeds up to it. */
  finish(seed: number): SeedRun | undefined {
    const run = this.taken.get(seed);
    while (this.used <= seed) this.taken.delete(this.used++);
    return run;
  }
}

/** Like `runSeeds`, for a campaign without `write`. */
export function runSeedsOnAllCores(
  definition: LoadedProtocol,
  simulator: Simulator,
  campaign: Campaign,
  options: Omit<SeedBatch["options"], "set" | "fault"> & Record<"set" | "fault", readonly string[]> & LocalOptions,
  host: Host,
): Promise<CampaignResult> {
  const { from, seeds = Number.POSITIVE_INFINITY, sizes: others = [] } = campaign;
  const own = new SizeSeeds(1);
  const sizes = [own, ...others.map(() => new SizeSeeds(otherRuns / others.length))];
  let current = own;
  let isOver = false;

  const wrap = (local: Simulator, at: number): Simulator => {
    const size = sizes[at]!;
    const validatesAll = campaign.validate === "all" && local.validate !== undefined;
    return withRemoteRuns(local, from, {
      // biome-ignore lint/correctness/useYield: it never waits for a worker
      *runOf(seed) {
        const offset = seed - from;
        current = size;
        if (size === own && offset > 0 && offset % runsPerEstimate === 0)
          for (const other of sizes.slice(1)) other.share = other.used / offset;
        return validatesAll ? size.taken.get(offset) : size.finish(offset);
      },
      validationOf(seed) {
        current = size;
        return validatesAll ? size.finish(seed - from)?.validation : undefined;
      },
    });
  };

  /** Chooses the size that is furthest behind its share. */
  const nextJob = () =>
    sizes
      .map((size) => {
        const start = size.nextStart(size === current);
        return { size, start, end: Math.min(start + size.perJob, Math.ceil(seeds * size.share)) };
      })
      .filter(({ size, start, end }) => start < end && size.taken.size < maxJobsAhead * size.perJob)
      .sort((one, other) => one.start / one.size.share - other.start / other.size.share)[0];

  const work: LocalWork = {
    batch: { kind: "seeds", options: { ...options, set: [...options.set], fault: [...options.fault] } },
    wanted: (intervals) => {
      const left = seeds * (others.length > 0 ? 1 + otherRuns : 1) - sizes.reduce((sum, { used }) => sum + used, 0);
      const intervalsLeft = (intervals * left) / Math.max(1, own.used);
      return own.used < seeds ? Math.floor(Math.min(left / 4, intervalsLeft / minIntervalsLeft)) : 0;
    },
    async serve(worker) {
      while (!isOver) {
        const job = nextJob();
        if (!job) {
          await sleep(jobMilliseconds, undefined, { ref: false });
          continue;
        }
        const { size, start, end } = job;
        size.planned = end;
        for (let seed = start; seed < end; seed++) size.taken.set(seed, undefined);
        const began = host.now();
        const range = { size: sizes.indexOf(size), from: from + start, to: from + end };
        const result = (await worker.run(range)) as SeedRuns | undefined;
        if (!result || result.hasFailedLate) return;
        for (const [at, run] of result.runs.entries())
          if (run.attempt && run.validation?.kind !== "violated" && size.taken.has(start + at))
            size.taken.set(start + at, run);
        if (result.runs.length < end - start) size.share = 0;
        else size.perJob = Math.ceil((end - start) * Math.min(4, jobMilliseconds / (host.now() - began)));
      }
    },
  };
  const run = () => runSeeds(wrap(simulator, 0), { ...campaign, sizes: wrapSizes(campaign, wrap) });
  return withLocalWorkers(definition, options, host, work, run).finally(() => {
    isOver = true;
  });
}
