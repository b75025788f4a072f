/** Determines the model variables that an implementation must expose for comparison. */

import { cached } from "../../../base/support/index.ts";
import type { Model, Variable } from "../../../language/ir/index.ts";
import type { Processes } from "../../protocol/definition/index.ts";
import type { Actor } from "../model/adversary.ts";
import { isListed } from "../model/uncompared.ts";

/**
 * Returns the compared variables of a process type: its durable and volatile fields, but not ghosts, internal variables,
 * or those that its code lists as `uncompared`.
 */
export const comparedVariables = (model: Model, kind: string, uncompared?: readonly string[]): readonly Variable[] =>
  model.variables.filter(
    (variable) =>
      variable.process?.name === kind &&
      variable.role === "field" &&
      (variable.storage === "durable" || variable.storage === "volatile") &&
      !isListed(variable, uncompared),
  );

/** Returns the code's `uncompared` list, and the model's `optional` fields that its `shows` does not map. */
export function uncomparedBy(model: Model, { uncompared = [], shows = {} }: Processes[string]): readonly string[] {
  const omitted = model.variables.filter((variable) => variable.isOptional && !isListed(variable, Object.keys(shows)));
  return [...uncompared, ...omitted.map(({ name, process }) => `${process?.name}.${name}`)];
}

/** Returns the variables that the code of a process type leaves uncompared, or undefined if it has no code. */
export function uncomparedOf(model: Model, processes: Processes, kind: string): readonly string[] | undefined {
  const process = processes[kind] ?? Object.values(processes).find(({ also }) => also?.includes(kind));
  return process && uncomparedBy(model, process);
}

/** Returns the qualified names of all variables that are left uncompared. */
export const uncomparedNames = (model: Model, processes: Processes): readonly string[] =>
  model.processes.flatMap(({ name: kind }) =>
    comparedVariables(model, kind)
      .filter((variable) => isListed(variable, uncomparedOf(model, processes, kind)))
      .map(({ name }) => `${kind}.${name}`),
  );

export type ComparedFields = readonly { readonly variable: Variable; readonly owner: string }[];

const fieldsOfModels = new WeakMap<Model, Map<Actor["parts"], ComparedFields>>();

/** Returns the compared variables of all processes that a node implements. */
export function comparedFields(model: Model, { parts, uncompared }: Actor): ComparedFields {
  const known = cached(fieldsOfModels, model, () => new Map<Actor["parts"], ComparedFields>());
  return cached(known, parts, () =>
    parts.flatMap(({ name: owner, kind }) =>
      comparedVariables(model, kind.name, uncompared).map((variable) => ({ variable, owner })),
    ),
  );
}
