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
  const nameOf = ({ label }: Cut): string => graph.labels[label]!.name!;
  const cuts = watch.cancellable(() => cached(knownCuts, graph, () => cutsOf(search)));
  for (const { example, images } of watch.cancellable(() => casesToSearch(graph, formula, true, shared))) {
    const product = await productOf(graph, example, watch);
    if (!product || product === "large") return product ?? "stopped";
    const { automaton, width } = product;
    const openingStatesOf = openingStates(product);
    /** The automaton can wait in its initial state, so every state of the graph is reached with it. */
    const waits = automaton.initialLoops || automaton.initial === automaton.acceptAllState;
    const ofFairSteps = new BitSet((graph.size + 1) * width);
    let reached: BitSet | undefined;
    for (const cut of cuts) {
      const opening = isFair[cut.label] || !unfair.has(nameOf(cut)) ? openingStatesOf(cut) : [];
      if (opening.length === 0) continue;
      if (!isFair[cut.label] && waits && opening.includes(automaton.initial)) {
        unfair.add(nameOf(cut));
        continue;
      }
      reached ??= await reachedNodes(product, watch);
      if (!reached) return "stopped";
      const nodes = opening.flatMap((from) =>
        cut.states.map((state) => state * width + from).filter((node) => reached!.has(node)),
      );
      if (nodes.length === 0) continue;
      if (!isFair[cut.label]) {
        unfair.add(nameOf(cut));
        continue;
      }
      for (const image of images) for (const at of graph.labels[cut.label]!.fair) fair.add(image?.[at] ?? at);
      for (const node of nodes) ofFairSteps.add(node);
    }
    if (fair.size > 0) path ??= watch.cancellable(() => prefixInto(product, { good: ofFairSteps }));
  }
  return { fair: [...fair].sort((one, other) => one - other), unfair: [...unfair].sort(), path };
}

/** The steps that are cut, and that no formula can tell apart. */
interface Cut {
  readonly label: number;
  readonly valuation: number;
  /** For a step that leaves the constraints: the valuation after it. */
  readonly valuationAfter: number | undefined;
  /** The states from which it is cut. */
  readonly states: number[];
}

/** Returns a function that lists the states of the automaton in which the claim is open at a cut. */
function openingStates(product: Product): (cut: Cut) => readonly number[] {
  const { automaton, eventsOf } = product;
  const accepting = new Set(automaton.components.flatMap(({ states, accepts }) => (accepts ? states : [])));
  /** The automaton reads a state with the step from it, so `from` does not yet reflect the valuation. */
  const isOpen = (from: number, valuation: number): boolean =>
    product.moves(from, valuation, 0).some(({ target }) => accepting.has(target));
  return ({ label, valuation, valuationAfter }) =>
    [...automaton.moves.keys()].filter((from) =>
      valuationAfter === undefined
        ? isOpen(from, valuation)
        : product.moves(from, valuation, eventsOf[label]!).some(({ target }) => isOpen(target, valuationAfter)),
    );
}

const knownCuts = new WeakMap<StateGraph, readonly Cut[]>();

/** Of the states outside the constraints, only initial ones count. The others come after a step that is cut. */
function cutsOf({ graph, isExcluded }: CutSearch): readonly Cut[] {
  const { offsets, size, labels, valuations } = graph;
  const initial = new Set(graph.initial);
  const cuts = new Map<number, Cut>();
  for (let state = 1; state <= size; state++) {
    if (isExcluded?.(state) && !initial.has(state)) continue;
    for (let step = offsets[state]!, end = offsets[state + 1]!; step < end; step++) {
      const target = graph.target(step);
      if (target !== outside && (target === state || !isExcluded?.(target))) continue;
      const [label, valuation] = [graph.label(step), graph.valuation[state]!];
      // The label of steps that fail has no name. It counts only for fairness.
      if (labels[label]!.fair.length === 0 && labels[label]!.name === undefined) continue;
      const valuationAfter = target === outside ? undefined : graph.valuation[target]!;
      const key = (((valuationAfter ?? -1) + 1) * valuations.length + valuation) * labels.length + label;
      const { states } = cached(cuts, key, (): Cut => ({ label, valuation, valuationAfter, states: [] }));
      if (states.at(-1) !== state) states.push(state);
    }
  }
  return [...cuts.values()];
}
