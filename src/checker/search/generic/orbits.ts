/**
 * Support for searches with symmetry reduction. An orbit is a set of states that differ only by a permutation of
 * members, and only its representative is expanded. Counterexamples are reported as real behaviours: the path of
 * representatives is replayed from a real initial state, choosing at each step a successor in the next orbit. One
 * always exists, because all states of an orbit have the same steps up to renaming.
 */

import { assert } from "../../../base/support/index.ts";
import type { Path } from "./outcome.ts";
import { type Arrival, type Predecessors, pathOf } from "./path.ts";
import { type Edge, isStepProperty, type Searchable } from "./searchable.ts";

/** Adds symmetry reduction to a machine. `representative` must return the same state for all states of an orbit. */
export function overOrbits<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  representative: (state: State) => State,
): Searchable<State, Step, Label, Failure> {
  return { ...machine, representative };
}

/**
 * Returns the real behaviour for the search path that ends with `last`. `ends` selects the last step, because steps
 * between the same two orbits may differ in whether they satisfy a step invariant.
 */
export function behaviourOf<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  history: Predecessors,
  last: Arrival,
  ends: (step: Step, from: State) => boolean = () => true,
): Path<State, Step> {
  const path = pathOf(machine, history, last);
  const { representative } = machine;
  if (!representative) return path;
  const orbit = (state: State): string => machine.key(representative(state));
  const [start, ...wanted] = path.states.map(orbit);
  const first = machine.initial().states.find((one) => orbit(one) === start);
  assert(first !== undefined, "some initial state is in the first orbit");
  let state: State = first;
  const states = [state];
  const steps: Step[] = [];
  for (const [at, goal] of wanted.entries()) {
    const from: State = state;
    const candidates = machine.expand(from).steps.filter(({ target }) => orbit(target) === goal);
    const isLast = at === wanted.length - 1;
    // No step may match if the result depends on the order of members (`orderShows`). The caller then discards the
    // result anyway.
    const step = candidates.find((one) => !isLast || ends(one, from)) ?? candidates[0];
    assert(step, "a step leads to the next orbit");
    state = step.target;
    states.push(state);
    steps.push(step);
  }
  return { states, steps };
}

/**
 * Given a failure found at a representative, finds the corresponding failure at the end of the real behaviour, which
 * uses that behaviour's member names.
 */
export function failureAt<State, Step extends Edge<State>, Label, Failure>(
  machine: Searchable<State, Step, Label, Failure>,
  known: Failure,
  state: State,
  from: State | undefined,
): { readonly failure: Failure; readonly label?: Label } | undefined {
  const { location } = machine.classify(known);
  const matches = (failure: Failure): boolean => machine.classify(failure).location === location;
  for (const fault of machine.expand(state).failures) if (matches(fault.failure)) return fault;
  const answers = [
    ...machine.properties.map((property, position) => {
      if (!isStepProperty(property)) return machine.property(position, state, undefined);
      return from === undefined ? undefined : machine.property(position, state, from);
    }),
    machine.inside(state),
    machine.terminal(state),
  ];
  for (const answer of answers) if (answer && "failure" in answer && matches(answer.failure)) return answer;
  return undefined;
}
