/**
 * Tests that the interpreter, the compiled engine and a worker pool produce the same coverage marks, on the bundled
 * models and on random ones. Intended warnings are listed with their reasons.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { compileAndSearch } from "../../../../../src/checker/driver/search/compiled.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../../../src/language/ir/index.ts";
import { compareGenerated, NothingCompared } from "../../../../comparisons.ts";
import { modelOf } from "../../../../e2e/models/model.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { modelOf as randomModel } from "../../../../fuzz/soundness/whole-model.ts";
import type { Sample } from "../../../../sample.ts";
import { realTime, supervised } from "../../../../supervised.ts";
import { examine } from "../../../../unit/checker/driver/vacuity/examine.ts";
import { bundleWorker, type WorkerBundle } from "../../../../unit/checker/search/worker-bundle.ts";
import { livenessModel } from "../../search/liveness/random.ts";

interface Case {
  readonly path: string;
  /** Belongs to the extended sample. */
  readonly slow?: true;
  /** A warning that the model is expected to produce, and the reason. */
  readonly warns?: { readonly rule: string; readonly because: string };
}

/** Models whose properties hold. */
const models: readonly Case[] = [
  { path: "models/byzantine-generals.spec", slow: true },
  { path: "models/conflict-resolution.spec", slow: true },
  { path: "models/consensus.spec" },
  { path: "models/paxos.spec", slow: true },
  { path: "models/replicated-log.spec" },
  { path: "models/saga.spec", slow: true },
  { path: "models/transaction-commit.spec" },
  { path: "models/two-phase-commit.spec" },
  { path: "models/voting.spec" },
  { path: "models/raft-membership.spec", slow: true },
  { path: "models/optimistic-transactions.spec", slow: true },
  { path: "models/multi-paxos.spec", slow: true },
  { path: "models/zab.spec", slow: true },
  { path: "test/fixtures/models/dining.spec" },
  { path: "test/fixtures/models/om1.spec", slow: true },
  { path: "test/fixtures/models/twophase.spec" },
  {
    path: "test/fixtures/models/pbft.spec",
    slow: true,
    warns: {
      rule: "never-enabled",
      because: "the first primary is Byzantine, so it never runs the action that proposes",
    },
  },
];

/** Tautologies over the variables of the random models: `flag`, `level` and each node's `x`. */
const claims = `define high(v: 0..9) = v > 1 => level + 1 > level
invariant I0: flag => level > 0 or flag
invariant I1: ∀ p ∈ Node: p.x > 1 => (level > 0 => p.x > 0)
invariant I2: ∀ p, q ∈ Node: (p.x > q.x and flag) => high(p.x)
step invariant I3: old(level) > level => old(level) > 0
`;

export function coverageMarkTests(sample: Sample): void {
  let bundle: WorkerBundle;
  beforeAll(async () => {
    bundle = await bundleWorker();
  });
  afterAll(() => bundle.end());

  async function marksWithWorkers(model: Model): Promise<Uint8Array> {
    const { marks } = await compileAndSearch(createMachine(model), {
      watch: supervised(realTime),
      memoryBytes: 2 ** 30,
      seed: 3,
      exact: false,
      workers: 3,
      startWorker: bundle.startWorker,
      spreadFrom: 50,
    });
    return marks;
  }

  describe("the bundled models", { tags: "slow" }, () => {
    it.each(models.filter(({ slow }) => Boolean(slow) === sample.isExtended))(
      "$path: both engines produce the same marks and no unexpected warnings",
      async ({ path, slow, warns }) => {
        const model = modelOf(path);
        const compiled = await examine(model);
        expect(compiled.verdict.findings.map(({ kind }) => kind)).toEqual([]);
        const rules = new Set(compiled.warnings.map((text) => text.split(" ")[0]));
        expect(rules, compiled.warnings.join("\n")).toEqual(new Set(warns ? [warns.rule] : []));
        expect(compiled.verdict.marks).toBeDefined();
        expect(await marksWithWorkers(model)).toEqual(compiled.verdict.marks);
        if (slow && compiled.verdict.statistics.states > 15_000) return;
        const interpreted = await examine(model, { engine: "interpreter" });
        expect(interpreted.verdict.marks).toEqual(compiled.verdict.marks);
        expect(interpreted.warnings).toEqual(compiled.warnings);
      },
    );
  });

  describe("random models", () => {
    const runs = sample.isExtended ? 100 : 5;

    it("produce the same marks with both engines and with a worker pool", async () => {
      let [compared, warned] = [0, 0];
      await compareGenerated(runs, async (run) => {
        const text = run % 2 === 0 ? livenessModel(sample.seed(91), run) : randomModel(sample.seed(91), run);
        const model = modelIn(`${text}${run % 2 === 0 ? claims : ""}`);
        const limits = { maxStates: 1500, deadlock: false };
        const compiled = await examine(model, limits);
        const { marks } = compiled.verdict;
        if (!marks) throw new NothingCompared("the search is incomplete");
        compared += 1;
        warned += compiled.warnings.length > 0 ? 1 : 0;
        const interpreted = await examine(model, { ...limits, engine: "interpreter" });
        expect(interpreted.verdict.marks, text).toEqual(marks);
        expect(interpreted.warnings, text).toEqual(compiled.warnings);
        if (compared % 5 === 0) expect(await marksWithWorkers(model), text).toEqual(marks);
      });
      if (sample.isExtended) expect(warned).toBeGreaterThan(0);
      expect(warned).toBeLessThan(compared);
    });
  });
}
