/**
 * Finds the lasso to show to a reader, who suspects every fault in it. It runs only after a formula is decided.
 *
 * Kinds of fault are banned one at a time for as long as a lasso remains: first from the whole lasso, and then from its
 * loop. A ban only removes behaviours, so each attempt searches just the accepting region of the last successful one.
 */

import type { Supervisor } from "../../../base/support/index.ts";
import { type Product, productOf } from "./automata/product.ts";
import { casesToSearch, type DecisionContext } from "./decide.ts";
import { type FairCondition, FairnessChecker } from "./fairness/fairness-checker.ts";
import { type Lasso, loopIn, prefixInto } from "./fairness/lasso.ts";
import { findRegion, findRegionAmong, type Region } from "./fairness/region.ts";
import type { Formula } from "./formulas/formula.ts";
import { BitSet } from "./graph/bit-set.ts";
import type { GraphStep, StateGraph } from "./graph/graph.ts";
import { stepsFrom } from "./graph/steps-from.ts";

/** A search for the fair behaviours that violate `formula`. */
export interface LassoSearch {
  readonly graph: StateGraph;
  readonly formula: Formula;
  readonly conditions: readonly FairCondition[];
  readonly watch: Supervisor;
  readonly shared: DecisionContext;
}

/** Returns a counterexample with a minimal set of kinds of fault. That is `found` itself unless another has fewer faults. */
export async function withFewestFaults(found: Lasso, search: LassoSearch): Promise<Lasso> {
  const costOf = ({ prefix, loop }: Lasso): readonly number[] => {
    const [all, repeated] = [faultsOf([...prefix, ...loop], search.graph), faultsOf(loop, search.graph)];
    return [new Set(all).size, new Set(repeated).size, repeated.length, all.length];
  };
  let [best, least] = [found, costOf(found)];
  if (least[0] === 0) return best;
  for await (const lasso of lassoOfEachCase(search)) {
    const cost = costOf(lasso);
    const at = cost.findIndex((count, position) => count !== least[position]);
    if (at >= 0 && cost[at]! < least[at]!) [best, least] = [lasso, cost];
    if (least[0] === 0) break;
  }
  return best;
}

const faultsOf = (steps: readonly GraphStep[], { labels }: StateGraph): readonly string[] =>
  steps.flatMap(({ label }) => labels[label]!.fault ?? []);

async function* lassoOfEachCase(search: LassoSearch): AsyncGenerator<Lasso> {
  const { graph, formula, conditions, watch, shared } = search;
  const cases = watch.cancellable(() => casesToSearch(graph, formula, true, shared));
  for (const { example } of cases) {
    const product = await productOf(graph, example, watch);
    if (!product) return;
    if (product === "large" || (cases.length > 1 && (await shared.core?.excludes(product, watch)))) continue;
    const region = await findRegion(product, conditions, watch);
    if (!region) return;
    if (!region.isEmpty) yield await minimalLassoIn(product, region, search);
  }
}

async function minimalLassoIn(
  product: Product,
  whole: Region,
  { graph, conditions, watch }: LassoSearch,
): Promise<Lasso> {
  const fairness = new FairnessChecker(product, conditions);
  const lassoWithout = (region: Region, inPrefix: readonly string[], inLoop: readonly string[]): Lasso | undefined => {
    const path = prefixInto(product, region, inPrefix);
    return path && { ...path, loop: loopIn(product, region, fairness, path.entry, inLoop) };
  };
  let [region, lasso] = [whole, lassoWithout(whole, [], [])!];
  const kinds = [...new Set(graph.labels.flatMap(({ fault }) => fault ?? []))];
  const absentFrom = (steps: readonly GraphStep[]) => kinds.filter((kind) => !faultsOf(steps, graph).includes(kind));
  for (const part of ["lasso", "loop"])
    for (const kind of kinds) {
      const unused = absentFrom([...lasso.prefix, ...lasso.loop]);
      const absent = part === "lasso" ? unused : absentFrom(lasso.loop);
      if (absent.includes(kind)) continue;
      if (await watch.pause()) return lasso;
      const banned = [...absent, kind];
      const restricted = withoutFaults(product, region, banned);
      const smaller = await findRegionAmong(region.good, restricted, conditions, watch);
      if (!smaller || smaller.isEmpty) continue;
      const better = lassoWithout(smaller, part === "lasso" ? banned : unused, banned);
      if (better) [region, lasso] = [smaller, better];
    }
  return lasso;
}

/** Keeps the steps that start in the region, and cuts off these faults. No fault enables a fairness condition. */
function withoutFaults(product: Product, { good }: Region, banned: readonly string[]): Product {
  const states = new BitSet(product.graph.size + 1);
  good.each((node) => states.add(Math.floor(node / product.width)));
  const graph = stepsFrom(states, product.graph);
  const isBanned = graph.labels.map(({ fault }) => fault !== undefined && banned.includes(fault));
  for (let step = 0; step < graph.steps.length; step++)
    if (isBanned[graph.label(step)]) graph.steps[step] = graph.wide ? 0 : graph.label(step);
  return product.withStepsOf(graph);
}
