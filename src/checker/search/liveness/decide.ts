/**
 * Decides whether a temporal property holds in all fair behaviours of a graph. The negated formula is split into cases
 * (disjuncts), and each is searched for a fair behaviour, which is returned as a lasso.
 */

import { assert, type Supervisor } from "../../../base/support/index.ts";
import { productOf } from "./automata/product.ts";
import type { FairCore } from "./fairness/fair-core.ts";
import type { FairCondition } from "./fairness/fairness-checker.ts";
import type { Lasso } from "./fairness/lasso.ts";
import { casesOf } from "./formulas/cases.ts";
import { constantsIn } from "./formulas/constants.ts";
import { type Formula, normalForm } from "./formulas/formula.ts";
import { type MemberSwap, representatives } from "./formulas/symmetric-cases.ts";
import type { StateGraph } from "./graph/graph.ts";
import type { ParallelCaseSearch } from "./parallel-cases.ts";
import { searchCase } from "./search-case.ts";

/** Context shared by all formulas that are checked on one graph. */
export interface DecisionContext {
  /** Swaps of members that are interchangeable in the model. */
  readonly exchanges?: readonly MemberSwap[];
  /** The fair core of the graph, under the same fairness conditions. */
  readonly core?: FairCore;
  /** The number of formulas that use the core (default: 1). */
  readonly formulas?: number;
  readonly sideBySide?: ParallelCaseSearch;
}

/** The minimum number of cases, over all formulas, for which computing the fair core pays off. */
const minCasesForCore = 2;

/**
 * Returns whether the fair core alone proves that the formula holds in all fair behaviours, or undefined if stopped.
 * The formula must depend only on what holds eventually always or infinitely often. Only the steps that start in the
 * core need to be in the graph.
 */
export async function holdsByCore(
  graph: StateGraph,
  formula: Formula,
  core: FairCore,
  watch: Supervisor,
): Promise<boolean | undefined> {
  for (const disjunct of casesOf(normalForm(formula, true, constantsIn(graph)))) {
    const product = await productOf(graph, disjunct, watch);
    if (product === "large") return false;
    const isExcluded = product && (await core.excludes(product, watch));
    if (!isExcluded) return isExcluded;
  }
  return true;
}

export type Behaviour =
  | { readonly kind: "none" }
  | { readonly kind: "violated"; readonly lasso: Lasso }
  /** The caller asked the search to stop. */
  | { readonly kind: "stopped" }
  /** No counterexample was found, but some case of the formula was too large to check. */
  | { readonly kind: "large" };

/** Finds a fair behaviour that satisfies the formula, or one that violates it if `negated` is set. */
export async function findBehaviour(
  graph: StateGraph,
  formula: Formula,
  negated: boolean,
  conditions: readonly FairCondition[],
  watch: Supervisor,
  shared: DecisionContext = {},
): Promise<Behaviour> {
  const found = await searchCases(graph, formula, { negated, needsLasso: true }, conditions, watch, shared);
  assert(found.kind !== "exists", "a lasso was requested");
  return found;
}

/** Like `findBehaviour`, but without `needsLasso` it only reports that a behaviour exists, which is faster. */
export async function searchCases(
  graph: StateGraph,
  formula: Formula,
  { negated, needsLasso }: { readonly negated: boolean; readonly needsLasso: boolean },
  conditions: readonly FairCondition[],
  watch: Supervisor,
  shared: DecisionContext = {},
): Promise<Behaviour | { readonly kind: "exists" }> {
  const cases = watch.cancellable(() => casesToSearch(graph, formula, negated, shared));
  const hasMany = cases.length * (shared.formulas ?? 1) >= minCasesForCore;
  const fair = { graph, conditions, core: hasMany ? await shared.core?.states(watch) : undefined };
  shared.sideBySide?.plan(cases.map(({ example }) => ({ disjunct: example, needsLasso })));
  let isLarge = false;
  for (const { example } of cases) {
    const request = { disjunct: example, needsLasso };
    const found = await (shared.sideBySide?.search(fair, request, watch) ?? searchCase(fair, request, watch));
    if (found.kind === "stopped" || found.kind === "violated" || found.kind === "exists") return found;
    if (found.kind === "large") isLarge = true;
  }
  return { kind: isLarge ? "large" : "none" };
}

/** Announces upcoming `findBehaviour` calls, so that workers stay busy even when a formula has few cases. */
export function planSearches(
  graph: StateGraph,
  questions: readonly (readonly [formula: Formula, negated: boolean])[],
  shared: DecisionContext,
): void {
  shared.sideBySide?.plan(
    questions
      .flatMap((question) => casesToSearch(graph, ...question, shared))
      .map(({ example }) => ({ disjunct: example, needsLasso: true })),
  );
}

export const casesToSearch = (
  graph: StateGraph,
  formula: Formula,
  negated: boolean,
  { exchanges = [] }: DecisionContext,
) => representatives(casesOf(normalForm(formula, negated, constantsIn(graph))), exchanges);
