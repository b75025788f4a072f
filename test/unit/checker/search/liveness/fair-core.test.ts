/** Compares the fair core, which treats acyclic states separately, with a search of all components of random graphs. */
import { expect, it } from "vitest";
import { productOf } from "../../../../../src/checker/search/liveness/automata/product.ts";
import { acyclicStates } from "../../../../../src/checker/search/liveness/fairness/acyclic.ts";
import { FairCore } from "../../../../../src/checker/search/liveness/fairness/fair-core.ts";
import { findRegionWithin } from "../../../../../src/checker/search/liveness/fairness/region.ts";
import { trueFormula } from "../../../../../src/checker/search/liveness/formulas/formula.ts";
import { BitSet } from "../../../../../src/checker/search/liveness/graph/bit-set.ts";
import { GraphDraft } from "../../../../../src/checker/search/liveness/graph/graph.ts";
import { range } from "../../../../fuzz/reference/types.ts";
import { type Dice, rolled } from "../../../../fuzz/soundness/dice.ts";
import { supervised } from "../../../../supervised.ts";

const watch = supervised();
const conditions = [
  { name: "weak", strength: "weak" },
  { name: "strong", strength: "strong" },
] as const;
const labels = [[], [0], [0], [1], [0, 1]].map((fair) => ({ fair, events: [] }));

/** Most steps lead forwards. The others are self-loops, are cut off (target 0), or lead anywhere. */
function randomGraph(dice: Dice) {
  const states = range(1, dice.between(20, 70));
  const targetFrom = (state: number) =>
    dice.chance(85) ? dice.between(state, states.length) : dice.chance(70) ? dice.one(states) : 0;
  const targets = [[], ...states.map((state) => range(1, dice.between(1, 3)).map(() => targetFrom(state)))];
  const draft = new GraphDraft({ states: states.length, steps: targets.flat().length, hasMore: false }, labels, 0);
  for (const state of states) {
    draft.startState();
    for (const target of targets[state]!) draft.addStep(target, dice.between(0, labels.length - 1));
  }
  draft.initial.push(1);
  return { graph: draft.finish(), states, targets };
}

it("finds the acyclic states and the fair core", async () => {
  let compared = 0;
  for (const seed of range(1, 200)) {
    const { graph, states, targets } = rolled(randomGraph, seed, 0);
    // The least fixed point of "all other successors are acyclic".
    const expected = new Set([0]);
    for (const _round of states)
      for (const state of states)
        if (targets[state]!.every((to) => to === state || expected.has(to))) expected.add(state);
    const acyclic = (await acyclicStates(graph, watch))!;
    expect(states.filter((state) => acyclic.has(state))).toEqual(states.filter((state) => expected.has(state)));

    const all = new BitSet(states.length + 1);
    for (const state of states) all.add(state);
    const product = await productOf(graph, { rest: trueFormula, recurring: [], pairs: [] }, watch);
    const { good } = (await findRegionWithin(all, product, conditions, watch))!;
    const core = await new FairCore(graph, conditions).states(watch);
    expect(core?.words).toEqual(good.size > states.length / 4 ? undefined : good.words);
    if (core) compared += 1;
  }
  expect(compared).toBeGreaterThan(50);
});
