/** Who asks whether a history is linearizable. Its monitor multiplies the states, so it is left out where nobody does. */
import type { Model, ModelHistory, Property, TemporalProperty } from "../model/model.ts";
import { reachableFrom } from "../model/nodes.ts";

export const asks = (part: unknown, { witness }: ModelHistory): boolean =>
  [...reachableFrom(part)].some(({ local }) => local === witness);

/** Whether a property says `linearizable` of this history; a refinement may, in its mapping. */
export function isAboutHistory(property: Property | TemporalProperty, history: ModelHistory, model: Model): boolean {
  const { atoms, goals } = model.behaviours;
  const isIn = (part: unknown): boolean =>
    asks(part, history) ||
    [...reachableFrom(part)].some(
      ({ kind, atom, goal }) =>
        (kind === "state" && isIn(atoms[Number(atom)])) || (kind === "canReach" && isIn(goals[Number(goal)])),
    );
  return asks(property, history) || isIn(property.formula);
}

/** The names of the histories that neither these properties ask about, nor anything else in the model. */
export function unreadHistories(model: Model, looksAt: (property: string) => boolean): readonly string[] {
  const { histories, variables, actions, terminal, constraints, initially, runs } = model;
  const properties = [...model.properties, ...model.behaviours.properties].filter(({ name }) => looksAt(name));
  return histories
    .filter((history) => !properties.some((property) => isAboutHistory(property, history, model)))
    .filter((history) => !asks([variables, actions, terminal, constraints, initially, runs], history))
    .map(({ name }) => name);
}
