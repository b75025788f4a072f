/** Records what the explored runs did in the model, for the verdict. It holds only names, so it outlasts raised bounds. */

import type { Action, Variable } from "../../language/ir/index.ts";
import { actionName, type FittedMachine, faultActionKinds } from "../../traces/logs/index.ts";
import { summaryOf } from "../../traces/matching/index.ts";
import { actionsLeadingTo, type ChangeSearch } from "./change-search.ts";
import { noKey, type Observation } from "./projections.ts";
import type { ExploredModel } from "./results.ts";

const qualifiedName = ({ process, name }: Variable): string => `${process?.name}.${name}`;

export class ModelCoverage {
  /** The texts of the projections with which a key started, although no initial state has them. */
  readonly seeded = new Set<string>();
  readonly #exercised = new Set<string>();
  /** The actions that have explained a step that no other action explains. */
  readonly #certain = new Set<string>();
  readonly #shown = new Set<string>();
  readonly #keys = new Set<string>();
  readonly #seededKeys = new Set<string>();

  get hasSteps(): boolean {
    return this.#exercised.size > 0;
  }

  addObservation({ instances }: Observation, isFirst: boolean): void {
    for (const [key, { text, values }] of instances) {
      this.#keys.add(key);
      if (isFirst && this.seeded.has(text)) this.#seededKeys.add(key);
      for (const { variable } of values) this.#shown.add(qualifiedName(variable));
    }
  }

  addExplanation({ ends }: ChangeSearch): void {
    for (const alternatives of actionsLeadingTo(ends)) {
      const names = new Set(alternatives.map(actionName));
      for (const name of names) this.#exercised.add(name);
      for (const name of names.size === 1 ? names : []) this.#certain.add(name);
    }
  }

  summary({ machine: { model }, lifted }: FittedMachine): ExploredModel {
    const namesOf = (actions: readonly Action[]) => [...new Set(actions.map(actionName))];
    const own = model.actions.filter(({ kind }) => !faultActionKinds.has(kind));
    const visible = namesOf(
      own.filter((action) => [...summaryOf(action).writes.keys()].some((one) => this.#shown.has(qualifiedName(one)))),
    );
    const temporalProperties = model.behaviours.properties.map(({ name }) => name);
    const ambiguous = namesOf(own).filter((name) => this.#exercised.has(name) && !this.#certain.has(name));
    return {
      name: model.name,
      ...(ambiguous.length > 0 && { ambiguous }),
      ...(temporalProperties.length > 0 && { temporalProperties }),
      exercised: namesOf(own).filter((name) => this.#exercised.has(name)),
      neverExercised: namesOf(own).filter((name) => !this.#exercised.has(name)),
      hidden: namesOf(own).filter((name) => !visible.includes(name)),
      ...(!this.#keys.has(noKey) && { keys: this.#keys.size, seededKeys: this.#seededKeys.size }),
      lifted: lifted.map(({ name, from, to }) => ({ name, from, to })),
    };
  }
}
