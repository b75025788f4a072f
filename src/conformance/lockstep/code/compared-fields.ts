/** The variables of the model that code has to show. */

import { cached } from "../../../base/source/index.ts";
import type { Model, Variable } from "../../../language/ir/index.ts";
import type { Actor } from "../model/adversary.ts";

/** What the code of a kind has to show: not the model's own memory, nor what is hidden in it. */
export const comparedVariables = (model: Model, kind: string): readonly Variable[] =>
  model.variables.filter(
    ({ process, role, storage }) =>
      process?.name === kind && role === "field" && (storage === "durable" || storage === "volatile"),
  );

export type ComparedFields = readonly { readonly variable: Variable; readonly owner: string }[];

const fieldsOfModels = new WeakMap<Model, Map<Actor["parts"], ComparedFields>>();

/** The same of all processes that a node is. */
export function comparedFields(model: Model, { parts }: Actor): ComparedFields {
  const known = cached(fieldsOfModels, model, () => new Map<Actor["parts"], ComparedFields>());
  return cached(known, parts, () =>
    parts.flatMap(({ name: owner, kind }) =>
      comparedVariables(model, kind.name).map((variable) => ({ variable, owner })),
    ),
  );
}
