/** Summarizes the steps that a search has cut: how many by each bound, and which bound to raise first. */
import type { ReachedCapacity } from "../../../checker/counterexample/index.ts";
import { type Bound, withinBound } from "../model/bound.ts";
import type { CutCauses, CutStep } from "./cut-causes.ts";

export interface CutSummary {
  /** The bounds that cut steps, starting with the one that cut the most. */
  readonly cutBy: readonly { readonly bound: Bound; readonly steps: number }[];
  /**
   * The bound that the code met first, or else the one that the rest of the model met first. `step` is the step that it
   * cut, if that is known.
   */
  readonly firstCut?: { readonly bound: Bound; readonly step?: CutStep | undefined };
  /** The networks that dropped or blocked a send. */
  readonly fullNetworks?: readonly ReachedCapacity[];
}

/** `counts` must be in the order in which the bounds were first met. */
export function summarizeCuts(counts: ReadonlyMap<Bound, number>, { firstCuts }: CutCauses): CutSummary {
  const bounds = [...counts.keys()];
  const bound = bounds.find((one) => firstCuts.has(one) || one === withinBound) ?? bounds[0];
  const cutBy = [...counts]
    .map(([bound, steps]) => ({ bound, steps }))
    .sort((a, b) => b.steps - a.steps || (a.bound.text < b.bound.text ? -1 : 1));
  return { cutBy, ...(bound ? { firstCut: { bound, step: firstCuts.get(bound) } } : {}) };
}
