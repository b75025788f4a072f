/** Which models have more to be decided than what single states and steps show. */
import type { Model } from "../../language/ir/index.ts";
import { fairRefinements } from "./abstract-fairness.ts";

/** Whether a model says anything that is decided on the graph of its states and steps. */
export function needsGraph(model: Model): boolean {
  const { properties, timelock } = model.behaviours;
  return properties.length > 0 || timelock !== undefined || fairRefinements(model).length > 0;
}
