/**
 * Finds the steps that a bound cuts while a claim is *open*: the automaton of the negated claim is in an accepting
 * component. For `P leadsto Q`, that is from P until Q. The model would have gone on there, so the bound, and not the
 * design, may have ended a run that violates the claim.
 *
 * A constraint cuts the step that leaves it. The state after that step is known, so the claim must be open there.
 */
import { cached } from "../../../base/support/index.ts";
import { type Product, productOf } from "./automata/product.ts";
import { casesToSearch } from "./decide.ts";
import { type Lasso, prefixInto } from "./fairness/lasso.ts";
import { reachedNodes } from "./fairness/region.ts";
import type { LassoSearch } from "./fewest-faults.ts";
import { BitSet } from "./graph/bit-set.ts";
import { enablingLabels, outside, type StateGraph } from "./graph/graph.ts";

export interface OpenCuts {
  /** The indices of the fairness conditions that have such a step. */
  readonly fair: readonly number[];
  /** The names of such steps that no fairness condition requires. */
  readonly unfair: readonly string[];
  /** A shortest path, for one case of the formula, to a state in which a fair step is cut while the claim is open. */
  readonly path?: Omit<Lasso, "loop">;
}

export interface CutSearch extends LassoSearch {
  /** Whether a state fails a constraint. Absent if the graph has no such states. */
  readonly isExcluded?: ((state: number) => boolean) | undefined;
}

export async function findOpenCuts(search: CutSearch): Promise<OpenCuts | "large" | "stopped"> {
  const { graph, formula, watch, shared } = search;
  const [fair, unfair] = [new Set<number>(), new Set<string>()];
  let path: OpenCuts["path"];
  const isFair = enablingLabels(graph.labels);
  for (const { example, images } of watch.cancellable(() => casesToSearch(graph, formula, true, shared))) {
    const product = await productOf(graph, example, watch);
    if (!product || product === "large") return product ?? "stopped";
    const found = await openCutsIn(product, isFair, search);
    if (!found) return "stopped";
    for (const label of found.labels) {
      const { fair: conditions, name } = graph.labels[label]!;
      if (isFair[label]) for (const image of images) for (const at of conditions) fair.add(image?.[at] ?? at);
      else if (name !== undefined) unfair.add(name);
    }
    if (fair.size > 0) path ??= watch.cancellable(() => prefixInto(product, { good: found.ofFairSteps }));
  }
  return { fair: [...fair].sort((one, other) => one - other), unfair: [...unfair].sort(), path };
}

/** Returns the labels of the steps, and the nodes in which one of them is fair. Undefined if stopped. */
async function openCutsIn(
  product: Product,
  isFair: Uint8Array,
  { watch, isExcluded }: CutSearch,
): Promise<{ readonly labels: ReadonlySet<number>; readonly ofFairSteps: BitSet } | undefined> {
  const { graph, width, automaton } = product;
  const labels = new Set<number>();
  const ofFairSteps = new BitSet((graph.size + 1) * width);
  const accepting = new Set(automaton.components.flatMap(({ states, accepts }) => (accepts ? states : [])));
  /** The automaton reads a state with the step from it, so the node of a state does not yet reflect it. */
  const isOpen = (state: number, from: number): boolean =>
    product.moves(from, graph.valuation[state]!, 0).some(({ target }) => accepting.has(target));
  const cutStates = accepting.size === 0 ? [] : cached(knownCutStates, graph, () => cutStatesOf(graph, isExcluded));
  if (cutStates.length === 0) return { labels, ofFairSteps };
  const reached = await reachedNodes(product, watch);
  if (!reached) return undefined;
  const isCutWhileOpen = (state: number, from: number, step: number): boolean => {
    const next = graph.target(step);
    if (next === outside) return isOpen(state, from);
    if (next === state || !isExcluded?.(next)) return false;
    const moves = product.moves(from, graph.valuation[state]!, product.eventsOf[graph.label(step)]!);
    return moves.some(({ target }) => isOpen(next, target));
  };
  for (const state of cutStates)
    for (let from = 0; from < width; from++) {
      if (!reached.has(state * width + from) || !(isExcluded || isOpen(state, from))) continue;
      for (let step = graph.offsets[state]!; step < graph.offsets[state + 1]!; step++) {
        if (!isCutWhileOpen(state, from, step)) continue;
        labels.add(graph.label(step));
        if (isFair[graph.label(step)]) ofFairSteps.add(state * width + from);
      }
    }
  return { labels, ofFairSteps };
}

const knownCutStates = new WeakMap<StateGraph, readonly number[]>();

/** The states from which a step is cut. Of those outside the constraints, only initial ones have no such step before them. */
function cutStatesOf(graph: StateGraph, isExcluded: CutSearch["isExcluded"]): readonly number[] {
  const { offsets, size } = graph;
  const states = graph.initial.filter((state) => isExcluded?.(state));
  for (let state = 1; state <= size; state++) {
    if (isExcluded?.(state)) continue;
    for (let step = offsets[state]!, end = offsets[state + 1]!; step < end; step++) {
      const target = graph.target(step);
      if (target !== outside && !isExcluded?.(target)) continue;
      states.push(state);
      break;
    }
  }
  return states;
}
