/** Words the sizes and faults of one or more searches of code. */
import { groupBy } from "../../../../base/support/index.ts";
import type { Fault, Model } from "../../../../language/ir/index.ts";
import type { Verbosity } from "../../summary/facts.ts";
import { capacityText, faultText, limitFacts, listedParameters, parameterTexts } from "../../verdict/pass-scope.ts";
import type { ComparisonResult } from "./comparison.ts";

/**
 * For several searches, a parameter has all its values, as in `Clients=1|2`, and a fault or a network its largest
 * limit.
 */
export function limitsOfSearches(results: readonly ComparisonResult[], verbosity: Verbosity): readonly string[] {
  const models = results.map(({ model }) => model);
  const values = groupBy(
    results.flatMap(({ model, settings }) => listedParameters(model, settings, verbosity)),
    ({ name }) => name,
  );
  const merged = [...values].map(([name, alike]) => {
    const all = new Set(models.flatMap((model) => model.parameters.find((one) => one.name === name)?.shown ?? []));
    const isSwitch = all.has("True") && all.has("False");
    const shown = [...all].sort((a, b) => Number(a) - Number(b) || Number(a > b) - Number(a < b)).join("|");
    return { name, shown, isMain: !isSwitch && alike.some(({ isMain }) => isMain) };
  });
  const parameters = parameterTexts(merged, verbosity);
  if (models.length === 1) return limitFacts(models[0]!, parameters);
  const faults = largest(
    models,
    ({ faults }) => faults,
    ({ kind }) => kind,
    budgetOf,
  ).map(([one, model]) => faultText(one, model));
  const networks = largest(
    models,
    ({ networks }) => networks,
    ({ id }) => id,
    ({ capacity = 0 }) => capacity,
  );
  const capacities = networks.flatMap(([one, model]) => capacityText(one, model) ?? []);
  return [parameters.join(", "), [...faults, ...capacities].join(", ")].filter(Boolean);
}

const budgetOf = ({ total, atOnce = 0 }: Fault): number => total ?? Number.MAX_SAFE_INTEGER / 2 + atOnce;

/** The largest item with each key, and its model. */
function largest<Item>(
  models: readonly Model[],
  itemsOf: (model: Model) => readonly Item[],
  keyOf: (item: Item) => unknown,
  sizeOf: (item: Item) => number,
): readonly (readonly [Item, Model])[] {
  const all = models.flatMap((model) => itemsOf(model).map((item) => [item, model] as const));
  return Array.from(groupBy(all, ([item]) => keyOf(item)).values(), (alike) =>
    alike.reduce((best, one) => (sizeOf(one[0]) > sizeOf(best[0]) ? one : best)),
  );
}
