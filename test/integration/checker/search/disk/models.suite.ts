/** Compares the disk-backed search with the search in memory, on bundled and random models. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type CompiledRequest, compileAndSearch } from "../../../../../src/checker/driver/search/compiled.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { type Model, symmetryOf } from "../../../../../src/language/ir/index.ts";
import { modelOf } from "../../../../e2e/models/model.ts";
import { findingsOf, interpret, limitsOf, modelIn } from "../../../../fuzz/soundness/examine.ts";
import { modelOf as randomModel } from "../../../../fuzz/soundness/whole-model.ts";
import type { Sample } from "../../../../sample.ts";
import { supervised } from "../../../../supervised.ts";
import { bundleWorker, type WorkerBundle } from "../../../../unit/checker/search/worker-bundle.ts";
import { MemoryStorage } from "./memory-storage.ts";

export const tiny = 2 ** 13;

export async function searched(model: Model, options: Partial<CompiledRequest>) {
  const machine = createMachine(model);
  const request = { watch: supervised(), memoryBytes: 2 ** 28, seed: 1, workers: 1, exact: false, ...options };
  const { outcome, marks } = await compileAndSearch(machine, request);
  return { ...findingsOf(outcome, machine), marks: outcome.kind === "holds" ? [...marks] : [] };
}

export const onDisk = (storage = new MemoryStorage()) => ({
  memoryBytes: tiny,
  disk: { storage, stage: "unreduced" as const },
});

/** Searches up to half of the states, and then resumes in another storage object, as a new process would. */
export async function resumed(model: Model, options: Partial<CompiledRequest>, states: number) {
  const storage = new MemoryStorage();
  await searched(model, {
    ...options,
    ...onDisk(storage),
    maxStates: Math.min(states / 2, options.maxStates ?? states),
  });
  return searched(model, { ...options, ...onDisk(storage.reopen()) });
}

export function diskSearchTests(sample: Sample): void {
  let bundle: WorkerBundle;
  beforeAll(async () => {
    bundle = await bundleWorker();
  });
  afterAll(() => bundle.end());
  const withWorkers = () => ({ workers: 2, spreadFrom: 30, startWorker: bundle.startWorker });

  describe("bundled models", () => {
    const cases: readonly (readonly [path: string, config: string | undefined, isReduced: boolean])[] = [
      ["models/paxos.spec", undefined, true],
      ["models/from-tla/ewd840.spec", "four", false],
      ["models/from-tla/two-phase.spec", "five", true],
      ["models/raft.spec", undefined, true],
      ["models/two-phase-commit.spec", "partitioned", false],
      ["models/from-tla/ewd998-small.spec", undefined, false],
      ["models/from-tla/mc-lamport-mutex.spec", "three", false],
      ["models/as-written/two-phase-commit-majority.spec", undefined, false],
      ["models/multi-paxos.spec", undefined, true],
      ["bench/models/peterson.spec", undefined, false],
    ];

    it.each(sample.cases(cases, 4, ([path]) => path))("%s, %s, symmetry: %s", async (path, config, isReduced) => {
      const model = modelOf(path, { config });
      const options = {
        maxStates: 50_000,
        sorts: isReduced ? symmetryOf(model).sorts : undefined,
      };
      if (isReduced) expect(options.sorts).not.toEqual([]);
      const expected = await searched(model, options);
      expect(await searched(model, { ...options, ...onDisk(), ...withWorkers() })).toEqual(expected);
      expect(await resumed(model, options, expected.states)).toEqual(expected);
    });
  });

  describe("random models", () => {
    it.each([...new Array(sample.isExtended ? 150 : 6).keys()])("model %i", async (run) => {
      const model = modelIn(randomModel(sample.seed(51), run));
      const limits = limitsOf(run, { maxStates: 3000 });
      const options = { ...limits, sorts: run % 4 === 1 ? symmetryOf(model).sorts : undefined };
      const expected = await searched(model, options);
      const storage = new MemoryStorage(run % 2 === 0 ? 0 : undefined);
      expect(await searched(model, { ...options, ...onDisk(storage), ...(run % 6 === 5 && withWorkers()) })).toEqual(
        expected,
      );
      expect(await resumed(model, options, expected.states)).toEqual(expected);
      if (!options.sorts && expected.states < 500) expect(expected).toMatchObject(await interpret(model, limits));
    });
  });
}
