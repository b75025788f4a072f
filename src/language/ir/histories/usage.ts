/**
 * Finds the uses of `linearizable`. A history's monitor multiplies the number of states, so it is omitted if nothing
 * uses it.
 */
import type { Model, ModelHistory, Property, TemporalProperty } from "../model/model.ts";
import { reachableFrom } from "../model/nodes.ts";

export const usesLinearizable = (part: unknown, { witness }: ModelHistory): boolean =>
  [...reachableFrom(part)].some(({ local }) => local === witness);

/** Whether a property, or the mapping of a refinement, uses `linearizable` on this history. */
export function propertyUsesHistory(
  property: Property | TemporalProperty,
  history: ModelHistory,
  model: Model,
): boolean {
  const { atoms, goals } = model.behaviours;
  const isIn = (part: unknown): boolean =>
    usesLinearizable(part, history) ||
    [...reachableFrom(part)].some(
      ({ kind, atom, goal }) =>
        (kind === "state" && isIn(atoms[Number(atom)])) || (kind === "canReach" && isIn(goals[Number(goal)])),
    );
  return usesLinearizable(property, history) || isIn(property.formula);
}

/**
 * The names of the histories whose `linearizable` is not used by any checked property, or anywhere else in the model.
 */
export function unusedHistories(model: Model, isChecked: (property: string) => boolean): readonly string[] {
  const { histories, variables, actions, terminal, constraints, initially, runs } = model;
  const properties = [...model.properties, ...model.behaviours.properties].filter(({ name }) => isChecked(name));
  return histories
    .filter((history) => !properties.some((property) => propertyUsesHistory(property, history, model)))
    .filter((history) => !usesLinearizable([variables, actions, terminal, constraints, initially, runs], history))
    .map(({ name }) => name);
}
