/** Reconstructs traces by replaying steps, because only predecessor numbers are kept for an expanded state. */
import { assert } from "../../../base/support/index.ts";
import type { Path } from "./outcome.ts";
import type { Edge, Searchable } from "./searchable.ts";

/** How a state was reached: by step number `ordinal` of state `parent`, or as initial state number `ordinal`. */
export interface Arrival {
  readonly parent: number | undefined;
  readonly ordinal: number;
}

/** Records how each state was first reached. */
export interface Predecessors {
  arrival(number: number): Arrival;
}

/** Returns the search path that ends with `last`. With symmetry reduction, its states are representatives. */
export function pathOf<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  history: Predecessors,
  last: Arrival,
): Path<State, Step> {
  const ordinals: number[] = [];
  let start = last;
  while (start.parent !== undefined) {
    ordinals.push(start.ordinal);
    start = history.arrival(start.parent);
  }
  const first = machine.initial().states;
  assert(start.ordinal < first.length, "the initial states are the same on replay");
  const { representative = (found: State) => found } = machine;
  let state = representative(first[start.ordinal] as State);
  const states = [state];
  const steps: Step[] = [];
  for (const ordinal of ordinals.reverse()) {
    const step: Step | undefined = machine.expand(state).steps[ordinal];
    assert(step, "the steps of a state are the same on replay");
    state = representative(step.target);
    states.push(state);
    steps.push(step);
  }
  return { states, steps };
}
