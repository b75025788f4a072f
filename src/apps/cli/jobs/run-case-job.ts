/** Explores cases of `operations` on a local worker, with the functions that the command uses. */
import * as z from "zod/v4";
import type { CheckerEnvironment } from "../../../checker/driver/index.ts";
import type { Host } from "../../../host/host.ts";
import { searchSystem } from "../../../runs/exploration-search.ts";
import { type AsyncSystem, loadSystems, withOverrides } from "../invocation/explore-module.ts";
import { encodeGraph } from "./object-graph.ts";

const batchSchema = z.object({
  kind: z.literal("cases"),
  exportName: z.string(),
  overrides: z.record(z.string(), z.unknown()).readonly(),
});
export type CaseBatch = z.infer<typeof batchSchema>;

/** A job without `operations` only waits for the file to load. */
const jobSchema = z.object({ operations: z.array(z.string()).optional(), maxTime: z.number().optional() });

type CaseJobRunner = (job: unknown, environment: CheckerEnvironment) => Promise<object>;

/** `file` is the one that the command has loaded. */
export async function openCases(shared: unknown, file: string, host: Host): Promise<CaseJobRunner> {
  const { exportName, overrides } = batchSchema.parse(shared);
  const only = exportName === undefined ? undefined : [exportName];
  const loaded = await loadSystems(file, only, host, async () => undefined);
  if ("diagnostic" in loaded) throw new Error(loaded.diagnostic.message);
  const [{ options, scenario, realTime }] = loaded.systems as [AsyncSystem];
  host.tuneForConformance?.();
  return async (job, environment) => {
    const { operations, maxTime } = jobSchema.parse(job);
    if (!operations) return { graph: encodeGraph({}) };
    const selected = withOverrides(options, { ...overrides, case: operations, maxTime });
    const source = { file, scenario, realTime };
    const result = await searchSystem(selected, { ...source, syntax: "flags", files: host, environment });
    return { graph: encodeGraph({ found: "outcome" in result ? result.outcome.operations?.cases[0] : undefined }) };
  };
}
