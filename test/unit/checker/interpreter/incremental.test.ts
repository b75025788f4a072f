/** Incremental evaluation agrees with the interpreter in every state of a path, and its work grows slowly with the path. */
import { describe, expect, it } from "vitest";
import { createMachine, IncrementalEvaluator } from "../../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../../src/language/ir/index.ts";
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { modelOf as randomModel } from "../../../fuzz/soundness/whole-model.ts";
import { includesSlow, isFull } from "../../../sample.ts";
import { modelOf } from "../engine/differential.ts";
import { compareAlong, mixed } from "./incremental-comparison.ts";
import { modelWithFormulas } from "./incremental-formulas.ts";

const seed = Number(process.env.LOCKSTEP_SEED ?? 1);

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

describe("incremental evaluation agrees with the interpreter", () => {
  it("on random formulas about logs, sets and messages", () => {
    const runs = includesSlow ? 150 : isFull ? 50 : 4;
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

  it("on random models", () => {
    const runs = isFull ? 1000 : 20;
    const changes = sum(runs, (run) => {
      const text = randomModel(seed, run);
      return rolled((dice) => compare(modelIn(text), dice, 25, 20, text), seed, run);
    });
    expect(changes).toBeGreaterThan(runs / 2);
  });

  it.each(["raft", "multi-paxos", "pbft", "zab"])("on models/%s.spec, also in unreachable states", (name) => {
    const model = modelOf(`models/${name}.spec`);
    const changes = sum(isFull ? 20 : 2, (run) => rolled((dice) => compare(model, dice, 120, 8, name), seed, run));
    expect(changes).toBeGreaterThan(0);
  });
});

describe("the work along a growing log", () => {
  const workOf = (invariant: string, length: number): number => {
    const model = modelIn(`model Growing
      type Slot = 1..${length}
      message Vote { slot: Slot, value: Slot }
      network set
      process Node as n[1..2] {
        durable log: Seq<Slot, ${length}> = []
        action add when len(log) < ${length} {
          append len(log) + 1 to log
          send Vote { slot: len(log), value: len(log) } to self
        }
        on Vote { }
      }
      invariant P: ${invariant}`);
    const machine = createMachine(model);
    const evaluator = new IncrementalEvaluator(model);
    let state = machine.initialStates().states[0];
    for (let step = 0; state; step++) {
      evaluator.advance(state);
      expect(evaluator.evaluate(model.properties[0]!)).toEqual({ value: true });
      state = machine.take(state, { action: model.actions[0]!, self: `n${(step % 2) + 1}` }).steps[0]?.target;
    }
    return evaluator.work;
  };

  // The interpreter's work grows 64-fold or more when each of these logs gets four times as long. Pairs of entries
  // need 16-fold work, times the growth in the number of blocks that each loop looks up.
  it.each([
    [8, "∀ a, b ∈ Node, i ∈ Slot: i ≤ len(a.log) ∧ i ≤ len(b.log) → a.log[1..i] = b.log[1..i]"],
    [8, "∀ a, b ∈ Node: ∀ i ∈ 1..min(len(a.log), len(b.log)): ∀ j ∈ 1..i: a.log[j] = b.log[j]"],
    [32, "∀ a ∈ Node: ∀ i, j ∈ 1..len(a.log): i < j → a.log[i] < a.log[j]"],
    [32, "∀ a ∈ Node: ∀ x, y ∈ toSet(a.log): x + y > 1"],
    [20, "∀ i, v, w ∈ Slot: sent(Vote { slot: i, value: v }) ∧ sent(Vote { slot: i, value: w }) → v = w"],
  ])("grows less than %i-fold for a log four times as long: %s", (factor, invariant) => {
    expect(workOf(invariant, 160) / workOf(invariant, 40)).toBeLessThan(factor);
  });
});
