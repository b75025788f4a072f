/** Searches one case (disjunct) of a formula for a fair behaviour. Cases are independent, so any thread can run one. */

import type { Supervisor } from "../../../base/support/index.ts";
import { productOf } from "./automata/product.ts";
import { type FairCondition, FairnessChecker } from "./fairness/fairness-checker.ts";
import { type Lasso, lassoIn } from "./fairness/lasso.ts";
import { findRegion, isEmptyWithin } from "./fairness/region.ts";
import type { Disjunct } from "./formulas/cases.ts";
import type { BitSet } from "./graph/bit-set.ts";
import type { StateGraph } from "./graph/graph.ts";

export interface FairGraph {
  readonly graph: StateGraph;
  readonly conditions: readonly FairCondition[];
  /** The fair core: every fair behaviour eventually stays within these states. */
  readonly core?: BitSet;
}

export interface CaseRequest {
  readonly disjunct: Disjunct;
  readonly needsLasso: boolean;
}

export type CaseOutcome =
  | { readonly kind: "violated"; readonly lasso: Lasso }
  /** There is a fair behaviour, but its lasso was not requested. */
  | { readonly kind: "exists" }
  | { readonly kind: "none" }
  | { readonly kind: "stopped" }
  | { readonly kind: "large" };

export async function searchCase(
  { graph, conditions, core }: FairGraph,
  { disjunct, needsLasso }: CaseRequest,
  watch: Supervisor,
): Promise<CaseOutcome> {
  const product = await productOf(graph, disjunct, watch);
  if (!product || product === "large") return { kind: product ?? "stopped" };
  const isExcluded = core ? await isEmptyWithin(core, product, conditions, watch) : false;
  if (isExcluded === undefined) return { kind: "stopped" };
  if (isExcluded) return { kind: "none" };
  const region = await findRegion(product, conditions, watch);
  if (!region) return { kind: "stopped" };
  if (region.isEmpty) return { kind: "none" };
  if (!needsLasso) return { kind: "exists" };
  return { kind: "violated", lasso: lassoIn(product, region, new FairnessChecker(product, conditions)) };
}
