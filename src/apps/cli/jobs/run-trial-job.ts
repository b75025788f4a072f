/** Runs trials of `--mutate` on a local worker, with the functions that the command uses. */
import * as z from "zod/v4";
import { Supervisor } from "../../../base/support/index.ts";
import { type CheckerEnvironment, parseSettings } from "../../../checker/driver/index.ts";
import { TrialRunner } from "../../../checker/mutation/index.ts";
import { link } from "../../../language/ir/index.ts";
import { filesOfBundle } from "./model-bundle.ts";
import { modelBatchSchema } from "./model-jobs.ts";
import { encodeGraph } from "./object-graph.ts";

const { bundle, selection, request } = modelBatchSchema.shape;

export const trialBatchSchema = z.object({
  kind: z.literal("trials"),
  bundle,
  path: z.string(),
  model: z.string(),
  selection: selection.pick({ only: true, set: true, fault: true }),
  request: request.pick({ engine: true, exact: true, seed: true, symmetry: true, reduce: true }),
});
export type TrialBatch = z.infer<typeof trialBatchSchema>;

const trialSchema = z.object({
  setup: request.pick({ maxStates: true, symmetry: true, reduce: true }).extend({
    config: z.string(),
    set: z.string().optional(),
    counts: z.object({ states: z.number(), transitions: z.number() }).optional(),
  }),
  edit: z.int().optional(),
  compares: z.boolean().optional(),
  part: z.object({ property: z.string(), key: z.string() }).optional(),
});

export function openTrials(shared: unknown): (job: unknown, environment: CheckerEnvironment) => Promise<object> {
  const batch = trialBatchSchema.parse(shared);
  const { only, set, fault } = batch.selection;
  const program = link(batch.path, filesOfBundle(batch.bundle).library).value!;
  const runner = new TrialRunner(
    { program, model: batch.model, only, settings: parseSettings(set, fault).value! },
    batch.request,
  );
  return async (job, environment) => {
    const watch = new Supervisor(environment);
    return { graph: encodeGraph(await runner.run(trialSchema.parse(job), watch).finally(watch.end)) };
  };
}
