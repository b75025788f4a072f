/**
 * Formats the statistics of a random simulation as text and JSON: the number and depth of walks, and the actions never
 * taken.
 */
import type { Simulation } from "../../checker/checker/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { count, plural } from "./text/numbers.ts";

const untaken = (model: Model, { taken }: Simulation): readonly string[] =>
  model.actions.filter((_action, at) => taken[at] === 0).map(({ name }) => name);

export function simulationTexts(model: Model, simulation: Simulation): readonly string[] {
  const { walks, depth, seed, found, taken } = simulation;
  const never = untaken(model, simulation);
  return [
    `${plural(walks, "random walk")} of at most ${plural(depth, "state")}, seed ${seed}`,
    ...(found ? [`violation found in walk ${count(found.walk)}, after ${plural(found.steps, "step")}`] : []),
    `actions taken: ${taken.length - never.length} of ${taken.length}${never.length === 0 ? "" : `; never taken: ${never.join(", ")}`}`,
  ];
}

export function simulationJson(model: Model, simulation: Simulation): Readonly<Record<string, unknown>> {
  const { walks, steps, depth, seed, found, taken } = simulation;
  return {
    walks,
    steps,
    depth,
    seed,
    actions: Object.fromEntries(model.actions.map(({ name }, at) => [name, taken[at] ?? 0])),
    ...(found ? { found } : {}),
  };
}
