/** Runs the jobs of `check` on a worker, with the functions that a local run uses. */
import * as z from "zod/v4";
import { Supervisor } from "../../../base/support/index.ts";
import {
  type CheckerEnvironment,
  checkJob,
  checksProperty,
  DisagreementError,
  type Family,
  isJob,
  type Job,
  limitOf,
  parseSettings,
  raisedJob,
  selectJobs,
  takeWalkBlocks,
} from "../../../checker/driver/index.ts";
import type { Library } from "../../../language/ir/index.ts";
import { filesOfBundle } from "./model-bundle.ts";
import { type CheckResult, type ModelBatch, type ModelJob, modelJobSchema, walksResultSchema } from "./model-jobs.ts";
import { encodeGraph } from "./object-graph.ts";

export class ModelJobRunner {
  readonly #batch: ModelBatch;
  readonly #library: Library;
  /** The checks of the latest file. Jobs arrive in file order. */
  #selected: { readonly path: string; readonly checks: readonly (Job | Family)[] } | undefined;

  constructor(batch: ModelBatch) {
    this.#batch = batch;
    this.#library = filesOfBundle(batch.bundle).library;
  }

  async run(given: unknown, environment: CheckerEnvironment): Promise<unknown> {
    const wanted = modelJobSchema.parse(given);
    const { job, familySize } = this.#jobOf(wanted);
    // More threads than the worker's share would only slow down the jobs beside this one.
    const cores = environment.computer?.cores ?? 1;
    const workers = this.#batch.request.workers && Math.min(cores, this.#batch.request.workers);
    const request = { ...this.#batch.request, workers, familySize, compares: wanted.compares };
    if (wanted.walks) {
      const { from, to, slots } = wanted.walks;
      const range = { from, to, slots: slots.map((count) => count ?? undefined) };
      const asked = { ...request, deadlock: checksProperty("deadlock", job) };
      const watch = new Supervisor(environment);
      const blocks = await takeWalkBlocks(job.model, asked, range, watch).finally(watch.end);
      return z.encode(walksResultSchema, blocks as z.output<typeof walksResultSchema>);
    }
    const watch = new Supervisor(environment, request);
    try {
      const { job: checked, machine: _machine, ...result } = await checkJob(job, request, watch).finally(watch.end);
      const hasAllProperties = job.wanted !== undefined && checked.wanted === undefined;
      return {
        hasAllProperties,
        graph: encodeGraph(result, checked),
      } satisfies CheckResult;
    } catch (error) {
      if (error instanceof DisagreementError) return { disagreement: error.disagreement } satisfies CheckResult;
      const limit = limitOf(error);
      if (limit === undefined || limit === "interrupted") throw error;
      return { limit } satisfies CheckResult;
    }
  }

  #jobOf({ path, check, member, raise, walks }: ModelJob): { readonly job: Job; readonly familySize: number } {
    if (this.#selected?.path !== path) {
      const { selection } = this.#batch;
      const settings = parseSettings(selection.set, selection.fault).value;
      const selected =
        settings && selectJobs(path, this.#library, { ...selection, settings, skips: true, families: true });
      this.#selected = { path, checks: selected?.value?.checks ?? [] };
    }
    const found = this.#selected.checks[check];
    const values = found && !isJob(found) ? found.members[member ?? -1] : undefined;
    const job = found && (isJob(found) ? found : values && found.jobOf(values).value);
    const sized = job && raise ? raisedJob(job, raise).value : job;
    const result = walks?.hasAllProperties ? sized?.withAllProperties?.() : sized;
    if (!result) throw new Error("the models of the batch have no such configuration");
    return { job: result, familySize: found && !isJob(found) ? found.members.length : 1 };
  }
}
