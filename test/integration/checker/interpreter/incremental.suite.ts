/** Compares incremental evaluation with the interpreter along random paths. */
import { describe, expect, it } from "vitest";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../../src/language/ir/index.ts";
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { modelOf as randomModel } from "../../../fuzz/soundness/whole-model.ts";
import type { Sample } from "../../../sample.ts";
import { modelOf } from "../../../unit/checker/engine/differential.ts";
import { compareAlong, mixed } from "./incremental-comparison.ts";
import { modelWithFormulas } from "./incremental-formulas.ts";

/**
 * Compares the evaluators along a random walk, in which `jumps` percent of the states are mixed with an earlier state.
 */
function compare(model: Model, dice: Dice, length: number, jumps: number, about: string): number {
  const machine = createMachine(model);
  const path = machine.initialStates().states.slice(0, 1);
  for (let tries = 0; path.length > 0 && path.length < length && tries < 20 * length; tries++) {
    const last = path.at(-1)!;
    const targets = dice.chance(jumps)
      ? [mixed(machine, last, dice.one(path), dice)]
      : machine.take(last, { action: dice.one(model.actions) }).steps.map(({ target }) => target);
    if (targets.length > 0) path.push(dice.one(targets));
  }
  return compareAlong(machine, path, dice, about);
}

const sum = (runs: number, count: (run: number) => number): number =>
  Array.from({ length: runs }, (_, run) => count(run)).reduce((all, one) => all + one, 0);

export function incrementalTests(sample: Sample): void {
  const seed = sample.seed(1);
  describe("incremental evaluation agrees with the interpreter", () => {
    it("on random formulas about logs, sets and messages", () => {
      const runs = sample.isExtended ? 150 : 4;
      const changes = sum(runs, (run) =>
        rolled(
          (dice) => {
            const text = modelWithFormulas(dice);
            return compare(modelIn(text), dice, 70, 3, text);
          },
          seed,
          run,
        ),
      );
      expect(changes).toBeGreaterThan(20 * runs);
    });

    it("on random formulas about the keys of a map that has too many to list", () => {
      const runs = sample.isExtended ? 50 : 2;
      const changes = sum(runs, (run) =>
        rolled(
          (dice) => {
            const text = modelWithFormulas(dice, "1..2000000");
            return compare({ ...modelIn(text), allowsLargeMaps: true }, dice, 40, 3, text);
          },
          seed,
          run,
        ),
      );
      expect(changes).toBeGreaterThan(runs);
    });

    it("on random models", () => {
      const runs = sample.isExtended ? 1000 : 20;
      const changes = sum(runs, (run) => {
        const text = randomModel(seed, run);
        return rolled((dice) => compare(modelIn(text), dice, 25, 20, text), seed, run);
      });
      expect(changes).toBeGreaterThan(runs / 2);
    });

    it.each(["raft", "multi-paxos", "pbft", "zab"])(
      "on models/%s.spec, also in unreachable states",
      { tags: "slow" },
      (name) => {
        const model = modelOf(`models/${name}.spec`);
        const changes = sum(sample.isExtended ? 20 : 2, (run) =>
          rolled((dice) => compare(model, dice, 120, 8, name), seed, run),
        );
        expect(changes).toBeGreaterThan(0);
      },
    );
  });
}
