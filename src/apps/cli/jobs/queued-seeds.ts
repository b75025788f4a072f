/**
 * The client's side of `simulate --queue`. The campaign runs here as usual, but its simulators return the runs that
 * workers have made in advance. A run depends only on its size and seed, so the campaign cannot tell the difference. The
 * client itself shrinks and explains a failure, validates the sample, and makes any run that no job covers.
 */

import { Awaiting, type Pausable, type Runner, type Stop } from "../../../base/row-search/index.ts";
import type { Supervisor } from "../../../base/support/index.ts";
import type { CheckerSupervisor } from "../../../checker/driver/index.ts";
import { type Campaign, type CampaignResult, runSeeds, type Simulator } from "../../../conformance/simulation/index.ts";
import type { Host } from "../../../host/host.ts";
import type { RecordedProtocol } from "../invocation/load-code.ts";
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
import { withRemoteRuns, wrapSizes } from "./remote-runs.ts";
import { keyOfSeeds, SeedPlan } from "./seed-plan.ts";
import { type QueueSession, withQueue } from "./session.ts";

export interface QueuedSeedOptions extends Omit<SeedBatch["options"], "set" | "fault"> {
  readonly queue: string;
  readonly uncompared?: readonly string[];
}

type LimitedCampaign = Campaign & { readonly runner: CheckerSupervisor };

/** At the time limit, a job that shows no progress for this long is taken to be in a step that never returns. */
const stuckSeconds = 5;

/** Like `runSeeds`, with the runs made by workers. */
export async function runSeedsInQueue(
  definition: RecordedProtocol,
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
  readonly #awaiting = new Awaiting();
  #stuckSeed: number | undefined;

  constructor(session: QueueSession, shared: SeedBatch, protocol: ClientProtocol, campaign: LimitedCampaign) {
    this.#protocol = protocol;
    this.#campaign = campaign;
    this.#plan = new SeedPlan(campaign.from, campaign.seeds, campaign.sizes?.length ?? 0);
    this.#batch = session.submit({ shared, jobs: this.#plan.jobs(), refusalOf: protocol.refusalOf });
  }

  async run(own: Simulator): Promise<CampaignResult> {
    const sizes = wrapSizes(this.#campaign, (local, size) => this.#withRemoteRuns(local, size));
    const runner: Runner = {
      run: (work, progress) =>
        this.#awaiting.run(this.#campaign.runner, work, progress).finally(() => this.#batch.close()),
      runBriefly: (work) => this.#campaign.runner.runBriefly(work),
    };
    const result = await runSeeds(this.#withRemoteRuns(own, 0), { ...this.#campaign, sizes, runner });
    const [{ stoppedIn }, seed] = [result, this.#stuckSeed];
    return stoppedIn && seed !== undefined ? { ...result, stoppedIn: { ...stoppedIn, seed } } : result;
  }

  /** The time limit may be the normal end of a campaign, but not if the awaited run might never have ended. */
  async #confirm(stop: Stop, key: string): Promise<Stop> {
    if (stop.limit !== "time") return stop;
    const wait = (watch: Supervisor) => this.#batch.lastProgressIfStuck(key, watch);
    const waited = await this.#campaign.runner.attempt(wait, { graceSeconds: stuckSeconds });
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

  #resultOf(size: number, from: number): Pausable<SeedRuns> {
    const name = `${this.#protocol.definition.name}, from seed ${from}`;
    const key = keyOfSeeds(size, from);
    return this.#awaiting.result(async () => {
      const waited = await this.#campaign.runner.attempt((watch) => this.#batch.take(key, name, watch, this.#decode));
      return "stop" in waited ? { stop: await this.#confirm(waited.stop, key) } : waited;
    });
  }

  /** Returns a simulator that takes consecutive seeds from the jobs for this size, and leaves all else to `local`. */
  #withRemoteRuns(local: Simulator, size: number): Simulator {
    const plan = this.#plan;
    const resultOf = (from: number) => this.#resultOf(size, from);
    const validations = new Map<number, SeedRun["validation"]>();
    let ahead: SeedRun[] = [];
    let hasFailedLate = false;
    const simulator = withRemoteRuns(local, this.#campaign.from, {
      *runOf(seed) {
        if (plan.startsJob(size, seed) && !hasFailedLate) {
          const result = yield* resultOf(seed);
          // A late promise makes all later calls in its process fail, so only runs in this process can locate it.
          hasFailedLate = result.hasFailedLate;
          ahead = hasFailedLate ? [] : result.runs;
        }
        const run = ahead.shift();
        if (run?.validation) validations.set(seed, run.validation);
        return run;
      },
      validationOf(seed) {
        const verdict = validations.get(seed);
        validations.delete(seed);
        return verdict;
      },
    });
    return { ...simulator, hasFailedLate: async () => hasFailedLate || local.hasFailedLate() };
  }
}
