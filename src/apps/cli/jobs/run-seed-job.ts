/** Runs a range of seeds of `simulate` on a worker, with the simulators that a local run uses. */

import type { Pausable } from "../../../base/row-search/index.ts";
import type { CheckerEnvironment } from "../../../checker/driver/index.ts";
import type { Simulator } from "../../../conformance/simulation/index.ts";
import { codeSupervisor } from "../../../runs/code-supervisor.ts";
import { usesFlags } from "../../../runs/inherited-settings.ts";
import { type PreparedCampaign, prepareCampaign } from "../../../runs/simulation.ts";
import { encodeGraph } from "./object-graph.ts";
import {
  type ProtocolResult,
  type SeedBatch,
  type SeedJob,
  type SeedRun,
  seedJobSchema,
  seedRunsSchema,
} from "./protocol-jobs.ts";
import type { WorkerProtocol } from "./protocol-reference.ts";

export class SeedJobRunner {
  readonly #batch: SeedBatch;
  readonly #protocol: WorkerProtocol;
  #campaign: PreparedCampaign;
  /** For each size, its simulator (or why there is none), and the seed after the last that it has run. */
  readonly #sizes = new Map<number, { readonly simulator: Simulator | string; next: number }>();

  constructor(batch: SeedBatch, protocol: WorkerProtocol) {
    this.#batch = batch;
    this.#protocol = protocol;
    this.#campaign = this.#prepare();
  }

  /** `onSeed` is called when a run starts. */
  async run(given: unknown, environment: CheckerEnvironment, onSeed: (seed: number) => void): Promise<ProtocolResult> {
    const job = seedJobSchema.parse(given);
    const simulator = this.#simulatorFor(job);
    const runs: SeedRun[] = [];
    let hasFailedLate = false;
    if (typeof simulator !== "string") {
      const runner = codeSupervisor(environment);
      await runner.run(this.#runSeeds(simulator, job, runs, onSeed)).finally(runner.end);
      hasFailedLate = await simulator.hasFailedLate();
    }
    const graph = encodeGraph(seedRunsSchema.parse({ runs, hasFailedLate }));
    return { graph };
  }

  #prepare(): PreparedCampaign {
    const { definition, files } = this.#protocol;
    const campaign = prepareCampaign(
      definition,
      { ...this.#batch.options, usesFlags: usesFlags(definition.file) },
      files,
    );
    if ("diagnostics" in campaign) throw new Error(campaign.diagnostics[0]?.message);
    return campaign;
  }

  /** A simulator collects warnings, so one that has run later seeds would report them too early, and is replaced. */
  #simulatorFor({ size, from, to }: SeedJob): Simulator | string {
    let known = this.#sizes.get(size);
    if (!known || from < known.next) {
      if (known && size === 0) this.#campaign = this.#prepare();
      const simulator = size === 0 ? this.#campaign.simulator : this.#campaign.sizes[size - 1]?.simulator();
      if (simulator === undefined) throw new Error("the campaign has no such size");
      known = { simulator, next: from };
      this.#sizes.set(size, known);
    }
    known.next = to;
    return known.simulator;
  }

  *#runSeeds(simulator: Simulator, job: SeedJob, runs: SeedRun[], onSeed: (seed: number) => void): Pausable<void> {
    let validate = this.#campaign.validate === "all" ? simulator.validate : undefined;
    for (let seed = job.from; seed < job.to; seed++) {
      yield;
      onSeed(seed);
      const attempt = yield* simulator.start(seed);
      if (attempt.failure) return void runs.push({ warnings: [...simulator.warnings()] });
      const summary = this.#campaign.validate === "none" ? undefined : attempt.summary?.();
      const checked = validate && !attempt.isCutShort ? yield* validate(seed, Number.POSITIVE_INFINITY) : undefined;
      const validation = checked?.verdict.kind === "stopped" ? undefined : checked?.verdict;
      // The later runs still count, because a campaign validates its runs only after a batch of them.
      if (validation?.kind === "violated") validate = undefined;
      const warnings = [...simulator.warnings()];
      runs.push({ attempt, summary: summary && { ...summary, kinds: new Map(summary.kinds) }, validation, warnings });
    }
  }
}
