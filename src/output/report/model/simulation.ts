/**
 * Formats the statistics of a random simulation as text and JSON: the number and depth of walks, and the actions never
 * taken.
 */

import type { JobResult, Simulation } from "../../../checker/driver/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { count, plural } from "../text/numbers.ts";
import { untakenActions } from "../verdict/search-omissions.ts";

const walkName = ({ walk, followsSmaller }: NonNullable<Simulation["found"]>): string =>
  `walk ${count(walk)}${followsSmaller ? " along that trace" : ""}`;

export const walksFacts = ({ walks, depth, seed, guided, sampled, smaller }: Simulation): readonly string[] => [
  `${plural(walks, guided ? "guided walk" : "random walk")} of at most ${plural(depth, "state")}, seed ${seed}`,
  ...(sampled ? [`the large ranges of ${sampled.join(", ")}`] : []),
  ...(smaller?.walks ? [`${plural(smaller.walks, "more walk")} along the trace of a smaller configuration`] : []),
];

export function walkStatistics(model: Model, simulation: Simulation): readonly string[] {
  const { found, taken } = simulation;
  return [
    ...(found ? [`violation found in ${walkName(found)}, after ${plural(found.steps, "step")}`] : []),
    `${taken.length - untakenActions(model, simulation).length} of ${plural(taken.length, "action")} taken`,
  ];
}

/** Describes the guided walks of an exhaustive check that did not finish. */
export const guidedWalksText = ({ walks, seed, found }: Simulation): string =>
  found
    ? `${found.followsSmaller ? "guided walks" : `guided walk ${count(found.walk)}`} of seed ${seed} found the violation before the search did`
    : `${plural(walks, "guided walk")}: no violation`;

/** Returns the violation that guided walks found in a smaller configuration, if the job itself has no finding. */
export const smallerViolationOf = ({ verdict, simulation, guidedWalks }: JobResult): Simulation["smaller"] =>
  verdict.findings.length > 0 ? undefined : (simulation ?? guidedWalks)?.smaller;

export function smallerViolationText({ property, set }: NonNullable<Simulation["smaller"]>): string {
  const values = Object.entries(set).map(([name, value]) => `${name}=${value}`);
  return `${property ? `${property} is violated` : "an assertion fails"} in a smaller configuration (${values.join(", ")}), which may be too small for the model to be correct`;
}

/** `again` is the command that finds the violation of `simulation.smaller`. */
export function simulationJson(
  model: Model,
  simulation: Simulation,
  again?: string,
): Readonly<Record<string, unknown>> {
  const { walks, steps, depth, seed, found, taken, smaller } = simulation;
  return {
    walks,
    steps,
    depth,
    seed,
    ...(simulation.guided && { guided: true }),
    ...(simulation.sampled && { sampled: simulation.sampled }),
    actions: Object.fromEntries(model.actions.map(({ name }, at) => [name, taken[at] ?? 0])),
    ...(smaller && { smaller: { ...smaller, again } }),
    ...(found ? { found } : {}),
  };
}
