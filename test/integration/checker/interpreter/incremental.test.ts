/** Incremental evaluation agrees with the interpreter in every state of a path, and its work grows slowly with the path. */
import { describe, expect, it } from "vitest";
import { createMachine, IncrementalEvaluator } from "../../../../src/checker/interpreter/index.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";
import { standardSample } from "../../../sample.ts";
import { incrementalTests } from "./incremental.suite.ts";

describe("the work along a growing log", { tags: "slow" }, () => {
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

incrementalTests(standardSample);
