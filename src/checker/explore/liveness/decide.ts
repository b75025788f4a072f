/**
 * Whether a property holds of all fair behaviours of a graph: a behaviour that it is false of is looked for, in each of the
 * cases that the negated formula falls into, and shown as a lasso.
 */

import { productOf } from "./automata/product.ts";
import type { FairCore } from "./fairness/core.ts";
import type { FairCondition } from "./fairness/fair.ts";
import type { Lasso } from "./fairness/lasso.ts";
import { type Exchange, representatives } from "./formulas/alike.ts";
import { casesOf } from "./formulas/cases.ts";
import { type Formula, normalForm } from "./formulas/formula.ts";
import { knownIn } from "./formulas/known.ts";
import type { StateGraph } from "./graph/graph.ts";
import type { Pause } from "./graph/pause.ts";
import { searchCase } from "./one-case.ts";
import type { SideBySide } from "./side-by-side.ts";

export type Decision =
  /** `heldUp`: names of conditions of fairness whose steps bounds have cut where a behaviour would otherwise have stayed. */
  | { readonly kind: "holds"; readonly heldUp: readonly string[] }
  | { readonly kind: "violated"; readonly lasso: Lasso }
  /** It was told to stop. */
  | { readonly kind: "stopped" }
  /** Nothing was found, but a case of the formula is too large to be looked at. */
  | { readonly kind: "large" };

/** What holds for all formulas that are asked of one graph. */
export interface Shared {
  /** Of members that nothing tells apart in what the graph is the graph of. */
  readonly exchanges?: readonly Exchange[];
  /** Of the graph with the same conditions. */
  readonly core?: FairCore;
  /** How many formulas ask for the core; one when absent. */
  readonly formulas?: number;
  readonly sideBySide?: SideBySide;
}

/** From so many cases on, of all formulas, it is worth knowing where any of them could be. */
const manyCases = 2;

export async function decide(
  graph: StateGraph,
  formula: Formula,
  conditions: readonly FairCondition[],
  stop: Pause,
  shared: Shared = {},
): Promise<Decision> {
  const found = await findBehaviour(graph, formula, true, conditions, stop, shared);
  if (found.kind !== "none") return found;
  return { kind: "holds", heldUp: found.heldUp };
}

/**
 * Whether the core shows that the formula holds of all fair behaviours. It is one that asks only what is so for ever or again
 * and again; of the graph, no steps are needed but those from the core. Undefined when the caller wanted it to stop.
 */
export async function holdsByCore(
  graph: StateGraph,
  formula: Formula,
  core: FairCore,
  stop: Pause,
): Promise<boolean | undefined> {
  for (const disjunct of casesOf(normalForm(formula, true, knownIn(graph)))) {
    const product = await productOf(graph, disjunct, stop);
    if (product === "large") return false;
    const isExcluded = product && (await core.excludes(product, stop));
    if (!isExcluded) return isExcluded;
  }
  return true;
}

export type Behaviour =
  | Exclude<Decision, { kind: "holds" }>
  | { readonly kind: "none"; readonly heldUp: readonly string[] };

/** A fair behaviour of which the formula is true, or with `negated` one of which it is false. */
export async function findBehaviour(
  graph: StateGraph,
  formula: Formula,
  negated: boolean,
  conditions: readonly FairCondition[],
  stop: Pause,
  shared: Shared = {},
): Promise<Behaviour> {
  const heldUp = new Set<string>();
  const cases = casesToSearch(graph, formula, negated, shared);
  const hasMany = cases.length * (shared.formulas ?? 1) >= manyCases;
  const fair = { graph, conditions, core: hasMany ? await shared.core?.states(stop) : undefined };
  shared.sideBySide?.plan(cases.map(({ example }) => example));
  let isLarge = false;
  for (const { example, images } of cases) {
    const found = await (shared.sideBySide?.search(fair, example, stop) ?? searchCase(fair, example, stop));
    if (found.kind === "stopped" || found.kind === "violated") return found;
    if (found.kind === "large") isLarge = true;
    else
      for (const image of images) for (const at of found.heldUp) heldUp.add(conditions[image?.[at] ?? at]?.name ?? "");
  }
  if (isLarge) return { kind: "large" };
  return { kind: "none", heldUp: [...heldUp] };
}

/** Says what `findBehaviour` is going to be asked, so that workers have something to do while a formula has few cases. */
export function foresee(
  graph: StateGraph,
  questions: readonly (readonly [formula: Formula, negated: boolean])[],
  shared: Shared,
): void {
  shared.sideBySide?.plan(
    questions.flatMap((question) => casesToSearch(graph, ...question, shared)).map(({ example }) => example),
  );
}

const casesToSearch = (graph: StateGraph, formula: Formula, negated: boolean, { exchanges = [] }: Shared) =>
  representatives(casesOf(normalForm(formula, negated, knownIn(graph))), exchanges);
