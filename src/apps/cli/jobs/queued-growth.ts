/** The client's side of `check --grow --queue`. The searches of a round's neighbours are one batch, and run side by side. */
import type { GrowthScheduler } from "../../../checker/driver/index.ts";
import type { Library } from "../../../language/ir/index.ts";
import { bundleModels } from "./model-bundle.ts";
import { type ModelJob, modelBatchSchema } from "./model-jobs.ts";
import { addressOf, decodeResult, type PlannedCheck } from "./queued-checks.ts";
import type { QueueSession } from "./session.ts";

/** `selection` has the options that select the planned checks. */
export const queuedGrowth =
  (session: QueueSession, planned: readonly PlannedCheck[], library: Library, selection: object): GrowthScheduler =>
  (selected, raises, request) => {
    const address = addressOf(planned.find(({ check }) => check === selected)!);
    const shared = modelBatchSchema.parse({
      kind: "models",
      bundle: bundleModels([selected.path], library),
      selection,
      // The time limit covers all rounds, so it is kept here.
      request: { ...request, maxTime: undefined },
    });
    const jobs = raises.map((raise, at): [string, ModelJob] => [String(at), { ...address, raise }]);
    const batch = session.submit({ shared, jobs, size: jobs.length });
    return {
      async check(at, job, watch) {
        const result = await batch.take(String(at), job.name, watch, (json) => decodeResult(json, job));
        if (result instanceof Error) throw result;
        return result;
      },
      close: () => batch.close(),
    };
  };
