/**
 * Formats the statistics of a random simulation as text and JSON: the number and depth of walks, and the actions never
 * taken.
 */

import type { Verdict } from "../../checker/counterexample/index.ts";
import type { JobResult, Simulation } from "../../checker/driver/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { count, plural } from "./text/numbers.ts";

const untaken = (model: Model, { taken }: Simulation): readonly string[] =>
  model.actions.filter((_action, at) => taken[at] === 0).map(({ name }) => name);

const walkName = ({ walk, followsSmaller }: NonNullable<Simulation["found"]>): string =>
  `walk ${count(walk)}${followsSmaller ? " along that trace" : ""}`;

export function simulationTexts(model: Model, simulation: Simulation): readonly string[] {
  const { walks, depth, seed, found, taken, smaller } = simulation;
  const never = untaken(model, simulation);
  return [
    `${plural(walks, simulation.guided ? "guided walk" : "random walk")} of at most ${plural(depth, "state")}, seed ${seed}`,
    ...(simulation.sampled ? [`sampled where the range is large: ${simulation.sampled.join(", ")}`] : []),
    ...(smaller?.walks ? [`${plural(smaller.walks, "more walk")} along the trace of a smaller configuration`] : []),
    ...(found ? [`violation found in ${walkName(found)}, after ${plural(found.steps, "step")}`] : []),
    `actions taken: ${taken.length - never.length} of ${taken.length}${never.length === 0 ? "" : `; never taken: ${never.join(", ")}`}`,
  ];
}

/** Describes the guided walks of an exhaustive check that did not finish. */
export const guidedWalksText = ({ walks, seed, found }: Simulation): string =>
  found
    ? `${found.followsSmaller ? "guided walks" : `guided walk ${count(found.walk)}`} of seed ${seed} found the violation before the search did`
    : `also took ${plural(walks, "guided walk")}; \`--simulate --guided\` takes only those`;

/** Returns the violation that guided walks found in a smaller configuration, if the job itself has no finding. */
export const smallerViolationOf = ({ verdict, simulation, guidedWalks }: JobResult): Simulation["smaller"] =>
  verdict.findings.length > 0 ? undefined : (simulation ?? guidedWalks)?.smaller;

export function smallerViolationText({ property, set }: NonNullable<Simulation["smaller"]>): string {
  const values = Object.entries(set).map(([name, value]) => `${name}=${value}`);
  return `${property ? `${property} is violated` : "an assertion fails"} in a smaller configuration (${values.join(", ")}), which may be too small for the model to be correct`;
}

/** Names the `reachable` claims that walks without a violation have not met. */
export function unreachedByWalks(model: Model, { properties, findings }: Verdict): readonly string[] {
  const decided = new Set(properties.filter(({ verdict }) => verdict !== "unknown").map(({ name }) => name));
  const names = model.properties.flatMap(({ kind, name }) => (kind === "reachable" && !decided.has(name) ? name : []));
  return findings.length > 0 || names.length === 0 ? [] : [`not reached in any walk: ${names.join(", ")}`];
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
