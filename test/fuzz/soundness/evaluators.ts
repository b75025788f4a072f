/**
 * The evaluators that are compared with the interpreter: several engine configurations, and the interpreter on
 * formatted text.
 */

import { type CompiledRequest, compileAndSearch } from "../../../src/checker/driver/search/compiled.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import type { StartWorker } from "../../../src/checker/search/index.ts";
import { realTime, supervised } from "../../supervised.ts";
import { bundleWorker } from "../../unit/checker/search/worker-bundle.ts";
import { type Examiner, interpretedFormatted } from "./compare.ts";
import { findingsOf, modelIn } from "./examine.ts";

const compiled =
  (overrides: Partial<CompiledRequest>): Examiner =>
  async (text, limits) => {
    const machine = createMachine(modelIn(text));
    const { outcome } = await compileAndSearch(machine, {
      ...limits,
      watch: supervised(realTime, limits),
      memoryBytes: 2 ** 28,
      seed: 1,
      workers: 1,
      exact: false,
      ...overrides,
    });
    return findingsOf(outcome, machine);
  };

/** The single-threaded engine and the formatter. */
export const evaluators: Readonly<Record<string, Examiner>> = {
  engine: compiled({}),
  formatted: interpretedFormatted,
};

/** The engine with exact state comparison and a different fingerprint seed. */
export const exact: Readonly<Record<string, Examiner>> = { exact: compiled({ exact: true, seed: 2 }) };

/** The engine with three workers, which take over even small frontiers. Call `end` to delete the worker bundle. */
export async function withWorkers(): Promise<{
  readonly workers: Readonly<Record<string, Examiner>>;
  readonly startWorker: StartWorker;
  readonly end: () => void;
}> {
  const { startWorker, end } = await bundleWorker();
  const several = {
    workers: 3,
    spreadFrom: 20,
    startWorker,
  };
  return { workers: { workers: compiled(several) }, startWorker, end };
}
