/** Attributes the cut steps of a search to the bounds that cut them, and names the capacities that it reached. */
import { conjunctsOf, coverageMarksOf, cuttingBoundsOf, type Model } from "../../../language/ir/index.ts";
import { namedFullNetworks, type Statistics } from "../../counterexample/index.ts";
import type { asSearchable, Machine, Obstacle, State } from "../../interpreter/index.ts";
import type { SearchStatistics } from "../../search/index.ts";

/** Whether a search must count cut steps by bound. A model's only bound has cut all of them. */
export const needsCutCounters = (model: Model): boolean => cuttingBoundsOf(model).bounds.length > 1;

/** Extends `searchable` so that a search counts by bound what the interpreter cuts. */
export function withCutCounters(searchable: ReturnType<typeof asSearchable>, machine: Machine) {
  const { model } = machine;
  if (!needsCutCounters(model)) return searchable;
  const { indices } = cuttingBoundsOf(model);
  const boundOf = ({ network, formula }: Obstacle): number => indices.get(network ?? formula!)!;
  const conjuncts = model.constraints.flatMap(conjunctsOf);
  return {
    ...searchable,
    expand(state: State) {
      const expansion = searchable.expand(state);
      return { ...expansion, cutBy: expansion.obstacles?.map(boundOf) };
    },
    excludedBy(state: State): number {
      const formula = conjuncts.find((conjunct) => {
        const result = machine.evaluate(conjunct, state);
        return !("value" in result && result.value);
      });
      return boundOf({ formula });
    },
  };
}

/** Names the bounds that cut steps. Returns undefined if the search has not attributed every cut step. */
export function cutsByBound(
  model: Model,
  { cut, constrained, cutBy = [] }: Pick<SearchStatistics, "cut" | "constrained" | "cutBy">,
): Statistics["cutBy"] {
  const total = cut + constrained;
  if (total === 0) return [];
  const counts = needsCutCounters(model) ? cutBy : [total];
  const named = cuttingBoundsOf(model).bounds.map(({ text, settings }, at) => ({
    bound: text,
    parameters: settings.map(({ name }) => name),
    steps: counts[at] ?? 0,
  }));
  if (named.reduce((sum, { steps }) => sum + steps, 0) !== total) return undefined;
  return named.filter(({ steps }) => steps > 0).sort((a, b) => b.steps - a.steps);
}

/** Returns undefined if the search had no marks for networks. */
export function markedFullNetworks(model: Model, marks: Uint8Array): Statistics["fullNetworks"] {
  const numbers = [...coverageMarksOf(model).fullNetworks];
  if (numbers.some(([, mark]) => mark >= marks.length)) return undefined;
  return namedFullNetworks(model, new Set(numbers.flatMap(([id, mark]) => (marks[mark] ? id : []))));
}
