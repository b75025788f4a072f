/** Determines the model variables that an implementation must expose for comparison. */

import { cached } from "../../../base/source/index.ts";
import type { Model, Variable } from "../../../language/ir/index.ts";
import type { Actor } from "../model/adversary.ts";

/**
 * Returns the compared variables of a process type: its durable and volatile fields, but not ghosts or internal
 * variables.
 */
export const comparedVariables = (model: Model, kind: string): readonly Variable[] =>
  model.variables.filter(
    ({ process, role, storage }) =>
      process?.name === kind && role === "field" && (storage === "durable" || storage === "volatile"),
  );

export type ComparedFields = readonly { readonly variable: Variable; readonly owner: string }[];

const fieldsOfModels = new WeakMap<Model, Map<Actor["parts"], ComparedFields>>();

/** Returns the compared variables of all processes that a node implements. */
export function comparedFields(model: Model, { parts }: Actor): ComparedFields {
  const known = cached(fieldsOfModels, model, () => new Map<Actor["parts"], ComparedFields>());
  return cached(known, parts, () =>
    parts.flatMap(({ name: owner, kind }) =>
      comparedVariables(model, kind.name).map((variable) => ({ variable, owner })),
    ),
  );
}
