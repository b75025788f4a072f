/**
 * Compares a search with helpers to one without. The clock and the helpers' turns are random, so levels fall on both
 * sides of each threshold, and results are early, late or never there.
 */
import { createHash } from "node:crypto";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { type CompiledRequest, compileAndSearch } from "../../../../src/checker/driver/search/compiled.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { Explorer } from "../../../../src/checker/search/compiled/explorer.ts";
import { createGenerator } from "../../../../src/checker/search/index.ts";
import { type Model, stepClasses, symmetryOf } from "../../../../src/language/ir/index.ts";
import { findingsOf, modelIn } from "../../../fuzz/soundness/examine.ts";
import { modelOf } from "../../../fuzz/soundness/whole-model.ts";
import type { Sample } from "../../../sample.ts";
import { supervised } from "../../../supervised.ts";
import { bundleWorker } from "../../../unit/checker/search/worker-bundle.ts";
import { livenessModel } from "./liveness/random.ts";
import { workersOnThisThread } from "./workers-on-this-thread.ts";

/** The outcome, and a digest of all states in their order and of the graph. */
async function searched(model: Model, options: Partial<CompiledRequest>) {
  const machine = createMachine(model);
  let hash = createHash("sha256");
  const { outcome, marks, resources, graph } = await compileAndSearch(machine, {
    ...{ watch: supervised(), memoryBytes: 2 ** 28, seed: 1, workers: 1, exact: false },
    observeLevel({ depth, chunks }) {
      // Only the first search of a model restarts with larger capacities.
      if (depth === 1) hash = createHash("sha256");
      for (const chunk of chunks()) hash.update(chunk);
      return "continue";
    },
    ...options,
  });
  if (graph) hash.update(graph.graph.steps).update(graph.graph.offsets).update(graph.graph.valuation);
  return {
    findings: findingsOf(outcome, machine),
    statistics: { ...outcome.statistics, seconds: 0 },
    properties: outcome.properties,
    complete: outcome.kind === "holds" && { marks, resources },
    digest: hash.digest("hex"),
  };
}

/** Returns the number of slices that helpers have expanded. */
export async function expectSameWithHelpers(model: Model, seed: number, options: Partial<CompiledRequest> = {}) {
  const alone = await searched(model, options);
  const random = createGenerator(seed, 1);
  const [tick, turnsIn8] = [[0.01, 0.2, 4][random(3)]!, 1 + random(8)];
  let time = 0;
  const now = () => {
    time += tick * random(8);
    return time;
  };
  const merge = vi.spyOn(Explorer.prototype, "merge");
  const helped = await searched(model, {
    watch: supervised({ now }),
    workers: 2 + random(4),
    spreadFrom: random(2) === 0 ? undefined : 1 + random(20),
    startWorker: workersOnThisThread(() => random(8) < turnsIn8),
    ...options,
  });
  const merged = merge.mock.calls.length;
  vi.restoreAllMocks();
  expect(helped, `seed ${seed}`).toEqual(alone);
  return merged;
}

export function helperTests(sample: Sample): void {
  afterEach(() => void vi.restoreAllMocks());

  it.each<[string, typeof modelOf, (model: Model) => Partial<CompiledRequest>]>([
    ["up to the first violation", modelOf, () => ({})],
    ["with symmetry", modelOf, (model) => ({ continueAfterViolation: true, sorts: symmetryOf(model).sorts })],
    ["with a graph", livenessModel, (model) => ({ continueAfterViolation: true, classes: stepClasses(model) })],
  ])("helpers change nothing in random models, %s", { tags: "slow" }, async (_name, textOf, optionsOf) => {
    for (const seed of sample.seeds(sample.isExtended ? 150 : 8)) {
      const model = modelIn(textOf(seed, seed % 100));
      await expectSameWithHelpers(model, seed, { maxStates: 3000, ...optionsOf(model) });
    }
  });

  it("real threads change nothing in wide levels with many duplicates", { timeout: 240_000 }, async () => {
    const bundle = await bundleWorker();
    onTestFinished(() => bundle.end());
    const last = sample.isExtended ? 9 : 7;
    const model = modelIn(`model Counters
      state c: Map<0..${last}, 0..3> = { d: 0 for d in 0..${last} }
      action up(d in 0..${last}) when c[d] < 3 { c[d] += 1 }
      invariant P: c[1] + c[3] + c[5] + c[7] < 12 ∨ c[0] + c[2] < 5`);
    for (const tables of sample.isExtended ? [{}, { memoryBytes: 2 ** 34, maxTablePages: 100 }] : [{}]) {
      const options = { continueAfterViolation: true, memoryBytes: 2 ** 30, ...tables };
      const alone = await searched(model, options);
      expect(alone.statistics.states).toBe(4 ** (last + 1));
      for (const workers of [2, 8])
        for (const spreadFrom of [undefined, 100])
          expect(await searched(model, { ...options, workers, spreadFrom, startWorker: bundle.startWorker })).toEqual(
            alone,
          );
    }
  });
}
