/** Decides whether a model has properties that cannot be checked on single states and steps. */
import type { Model } from "../../../language/ir/index.ts";
import { fairRefinements } from "../fairness/abstract-fairness.ts";

/** Whether the model has a property that is decided on the state graph. */
export function needsGraph(model: Model): boolean {
  const { properties, timelock } = model.behaviours;
  return properties.length > 0 || timelock !== undefined || fairRefinements(model).length > 0;
}
