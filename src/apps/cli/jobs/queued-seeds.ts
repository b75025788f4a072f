/**
 * The client's side of `simulate --queue`. The campaign runs here as usual, but its simulators return the runs that
 * workers have made in advance. A run depends only on its size and seed, so the campaign cannot tell the difference. The
 * client itself shrinks and explains a failure, validates the sample, and makes any run that no job covers.
 */

import type { LimitedRunner } from "../../../api/internal/runner.ts";
import type { Supervisor } from "../../../checker/driver/index.ts";
import type { CodeWarning } from "../../../conformance/protocol/definition/index.ts";
import type { Pausable, Runner, RunResult, Stop } from "../../../conformance/search/index.ts";
import {
  type Attempt,
  type Campaign,
  type CampaignResult,
  runSeeds,
  type Simulator,
} from "../../../conformance/simulation/index.ts";
import type { Host } from "../../../host/host.ts";
import { queueError } from "../../../host/queue/job-queue.ts";
import type { LoadedCode } from "../invocation/load-code.ts";
import { decodeGraph } from "./object-graph.ts";
import type { OrderedBatch } from "./ordered-batch.ts";
import {
  protocolResultSchema,
  type SeedBatch,
  type SeedRun,
  type SeedRuns,
  seedBatchSchema,
  seedRunsSchema,
} from "./protocol-jobs.ts";
import { type ClientProtocol, referToProtocol, validateQueuedProtocol } from "./protocol-reference.ts";
import { keyOfSeeds, SeedPlan } from "./seed-plan.ts";
import { type QueueSession, withQueue } from "./session.ts";

export interface QueuedSeedOptions extends Omit<SeedBatch["options"], "set" | "fault"> {
  readonly queue: string;
  readonly uncompared?: readonly string[];
}

type LimitedCampaign = Campaign & { readonly runner: LimitedRunner };

/** At the time limit, a job that shows no progress for this long is taken to be in a step that never returns. */
const stuckSeconds = 5;

/** Like `runSeeds`, with the runs made by workers. */
export async function runSeedsInQueue(
  definition: LoadedCode,
  simulator: Simulator,
  campaign: LimitedCampaign,
  options: QueuedSeedOptions,
  host: Host,
) {
  const diagnostic = validateQueuedProtocol(definition);
  if (diagnostic) return { diagnostic };
  const protocol = referToProtocol(definition, options.uncompared, host);
  const shared = seedBatchSchema.parse({ kind: "seeds", protocol: protocol.reference, options });
  return withQueue(options.queue, host, campaign.runner.secondsLeft, (session) =>
    new QueuedCampaign(session, shared, protocol, campaign).run(simulator),
  );
}

class QueuedCampaign {
  readonly #protocol: ClientProtocol;
  readonly #campaign: LimitedCampaign;
  readonly #plan: SeedPlan;
  readonly #batch: OrderedBatch;
  /** The job that the campaign has paused for. */
  #awaited: { readonly key: string; readonly name: string; result?: SeedRuns } | undefined;
  #stuckSeed: number | undefined;

  constructor(session: QueueSession, shared: SeedBatch, protocol: ClientProtocol, campaign: LimitedCampaign) {
    this.#protocol = protocol;
    this.#campaign = campaign;
    this.#plan = new SeedPlan(campaign.from, campaign.seeds, campaign.sizes?.length ?? 0);
    this.#batch = session.submit({ shared, jobs: this.#plan.jobs(), refusalOf: protocol.refusalOf });
  }

  async run(own: Simulator): Promise<CampaignResult> {
    const sizes = this.#campaign.sizes?.map((size, at) => {
      let isFirst = true;
      // The campaign's own runs use the first simulator. Later ones only help to diagnose a failure.
      const simulator: typeof size.simulator = (change) => {
        const local = size.simulator(change);
        if (typeof local === "string" || !isFirst) return local;
        isFirst = false;
        return this.#withRemoteRuns(local, at + 1);
      };
      return { ...size, simulator };
    });
    const runner: Runner = {
      run: (work, progress) => this.#drive(work, progress),
      runBriefly: (work) => this.#campaign.runner.runBriefly(work),
    };
    const result = await runSeeds(this.#withRemoteRuns(own, 0), { ...this.#campaign, sizes, runner });
    const [{ stoppedIn }, seed] = [result, this.#stuckSeed];
    return stoppedIn && seed !== undefined ? { ...result, stoppedIn: { ...stoppedIn, seed } } : result;
  }

  /** Runs `work`, and waits whenever it pauses for a job. */
  async #drive<T>(work: Pausable<T>, progress: Parameters<Runner["run"]>[1]): Promise<RunResult<T>> {
    const { runner } = this.#campaign;
    for (;;) {
      const ran = await runner.run(this.#untilWaiting(work), progress);
      if ("stop" in ran || ran.value.done) {
        this.#batch.close();
        return "stop" in ran ? ran : { value: ran.value.value as T };
      }
      const awaited = this.#awaited!;
      const take = (watch: Supervisor) => this.#batch.take(awaited.key, awaited.name, watch, this.#decode);
      const waited = await runner.waitFor(take);
      if ("stop" in waited) return { stop: await this.#confirm(waited.stop, awaited.key) };
      awaited.result = waited.value;
      this.#awaited = undefined;
    }
  }

  *#untilWaiting<T>(work: Pausable<T>): Pausable<IteratorResult<void, T>> {
    for (;;) {
      const next = work.next();
      if (next.done || this.#awaited) return next;
      yield;
    }
  }

  /** The time limit may be the normal end of a campaign, but not if the awaited run might never have ended. */
  async #confirm(stop: Stop, key: string): Promise<Stop> {
    if (stop.limit !== "time") return stop;
    const wait = (watch: Supervisor) => this.#batch.lastProgressIfStuck(key, watch);
    const waited = await this.#campaign.runner.waitFor(wait, stuckSeconds);
    if ("stop" in waited) return waited.stop;
    this.#stuckSeed = waited.value?.seed;
    // A job that is stuck before its first seed is still loading the code, which has succeeded here.
    return { ...stop, isForced: this.#stuckSeed !== undefined };
  }

  readonly #decode = (json: unknown): SeedRuns => {
    const { graph, warnings } = this.#protocol.localize(protocolResultSchema.parse(json));
    const decoded = seedRunsSchema.parse(decodeGraph(graph));
    for (const run of decoded.runs) run.warnings.push(...warnings);
    return decoded;
  };

  *#resultOf(size: number, from: number): Pausable<SeedRuns> {
    const name = `${this.#protocol.definition.name}, from seed ${from}`;
    const awaited: { key: string; name: string; result?: SeedRuns } = { key: keyOfSeeds(size, from), name };
    this.#awaited = awaited;
    while (!awaited.result) yield;
    return awaited.result;
  }

  /** Returns a simulator that takes consecutive seeds from the jobs for this size, and leaves all else to `local`. */
  #withRemoteRuns(local: Simulator, size: number): Simulator {
    const plan = this.#plan;
    const resultOf = (from: number) => this.#resultOf(size, from);
    const warnings = new Map<string, CodeWarning>();
    const addWarnings = (found: readonly CodeWarning[]) => {
      for (const one of found) if (!warnings.has(one.message)) warnings.set(one.message, one);
    };
    const validations = new Map<number, NonNullable<SeedRun["validation"]>>();
    let next = this.#campaign.from;
    let ahead: SeedRun[] = [];
    let hasFailedLate = false;
    const notReproduced = (seed: number) =>
      queueError(`seed ${seed} fails on a worker but not on this machine, so the code depends on more than the seed`);

    function* start(seed: number): Pausable<Attempt> {
      addWarnings(local.warnings());
      if (seed !== next) return yield* local.start(seed);
      next++;
      if (plan.startsJob(size, seed) && !hasFailedLate) {
        const result = yield* resultOf(seed);
        // A late promise makes all later calls in its process fail, so only runs in this process can locate it.
        hasFailedLate = result.hasFailedLate;
        ahead = hasFailedLate ? [] : result.runs;
      }
      const run = ahead.shift();
      if (!run?.attempt) {
        const attempt = yield* local.start(seed);
        if (run && !attempt.failure) throw notReproduced(seed);
        return attempt;
      }
      const { attempt, summary, validation } = run;
      addWarnings(run.warnings);
      if (validation) validations.set(seed, validation);
      return { ...attempt, summary: summary && (() => summary) };
    }

    const validate: Simulator["validate"] = function* (seed, maxEvents) {
      const verdict = validations.get(seed);
      validations.delete(seed);
      if (verdict && verdict.kind !== "violated") return { verdict, work: 0 };
      const validation = yield* local.validate!(seed, maxEvents);
      if (verdict && !validation.failure && validation.verdict.kind !== "stopped") throw notReproduced(seed);
      return validation;
    };

    return {
      ...local,
      start,
      validate: local.validate && validate,
      warnings() {
        addWarnings(local.warnings());
        return [...warnings.values()];
      },
      hasFailedLate: async () => hasFailedLate || local.hasFailedLate(),
    };
  }
}
