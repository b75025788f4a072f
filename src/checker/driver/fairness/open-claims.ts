/** Completes the result of a claim that holds, with the steps that a bound cuts while it is open. */
import type { Model } from "../../../language/ir/index.ts";
import type { PropertyResult, Trace } from "../../counterexample/index.ts";
import { type CutSearch, findOpenCuts, type Lasso, type StateGraph } from "../../search/index.ts";

export interface OpenClaimSearch extends CutSearch {
  /** Absent if the states of the graph cannot be mapped to those of the model. */
  readonly traceOf?: (path: Omit<Lasso, "loop">) => Trace;
}

/** Tells the states that fail a constraint, by the atom that follows those of the properties. */
export const excludedIn = (graph: StateGraph, { constraints, behaviours }: Model): CutSearch["isExcluded"] =>
  constraints.length === 0 ? undefined : (state) => !graph.isTrue(graph.valuation[state]!, behaviours.atoms.length);

/** The claim holds in each of the searches. */
export async function withOpenCuts(
  name: string,
  searches: readonly OpenClaimSearch[],
): Promise<{ readonly verdict: PropertyResult; readonly open?: "formula" }> {
  const [heldUp, ifStops] = [new Set<string>(), new Set<string>()];
  let runToCut: Trace | undefined;
  for (const search of searches) {
    const found = await findOpenCuts(search);
    if (found === "stopped") return { verdict: { name, verdict: "unknown" } };
    if (found === "large") return { verdict: { name, verdict: "unknown" }, open: "formula" };
    const { fair, unfair, path } = found;
    for (const at of fair) heldUp.add(search.conditions[at]!.name);
    for (const step of unfair) ifStops.add(step);
    if (path) runToCut ??= search.watch.cancellable(() => search.traceOf?.(path));
  }
  return {
    verdict: {
      name,
      verdict: "holds",
      ...(heldUp.size > 0 && { heldUp: [...heldUp], runToCut }),
      ...(ifStops.size > 0 && { ifStops: [...ifStops].sort() }),
    },
  };
}
