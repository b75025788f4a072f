/**
 * Adapts a machine to the search's `Searchable` interface. The types match structurally, so the interpreter does not
 * import the search.
 */
import type { Property } from "../../language/ir/index.ts";
import type { Evaluation, Machine } from "./machine.ts";
import type { Expansion, Failure, State } from "./states/steps.ts";

export interface SearchableMachine {
  readonly properties: readonly Property[];
  initial(onProgress?: (count: number) => void): {
    readonly states: readonly State[];
    readonly failures: readonly Failure[];
  };
  expand(state: State, randoms?: readonly number[]): Expansion;
  key(state: State): string;
  property(position: number, state: State, old?: State): Evaluation;
  terminal(state: State): Evaluation;
  inside(state: State): Evaluation;
  classify(failure: Failure): { readonly kind: "error" | "assertion"; readonly location: string };
}

export function asSearchable(machine: Machine): SearchableMachine {
  const { properties, terminal, constraints } = machine.model;
  return {
    properties,
    initial: (onProgress) => machine.initialStates(onProgress),
    expand: (state, randoms) => (randoms ? machine.expand(state, undefined, { randoms }) : machine.expand(state)),
    key: (state) => machine.key(state),
    property: (position, state, old) => machine.property(properties[position]!, state, old),
    terminal: (state) => {
      for (const formula of terminal) {
        const result = machine.evaluate(formula, state);
        if ("failure" in result || result.value) return result;
      }
      return { value: false };
    },
    inside: (state) => {
      for (const formula of constraints) {
        const result = machine.evaluate(formula, state);
        if ("failure" in result || !result.value) return result;
      }
      return { value: true };
    },
    classify: ({ kind, span }) => ({ kind, location: `${span.source.path}:${span.start}-${span.end}` }),
  };
}
