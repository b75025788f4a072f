/**
 * Searches a model with and without symmetry reduction. The verdicts must match, the number of representatives must
 * equal the number of orbits, and every counterexample must be a behaviour of the model.
 */
import { compileAndSearch } from "../../../../../src/checker/driver/search/compiled.ts";
import { toPlain } from "../../../../../src/checker/driver/search/plain-states.ts";
import { layOut, limitsOf, type PlainState } from "../../../../../src/checker/engine/index.ts";
import {
  asSearchable,
  createMachine,
  type Failure,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../../../../../src/checker/interpreter/index.ts";
import type { Violation } from "../../../../../src/checker/search/index.ts";
import { type Model, type Sort, symmetryOf } from "../../../../../src/language/ir/index.ts";
import { NothingCompared } from "../../../../comparisons.ts";
import type { Found } from "../../../../fuzz/soundness/examine.ts";
import { realTime, supervised } from "../../../../supervised.ts";
import { countOrbits } from "./orbits.ts";

export interface Compared {
  /** One line per difference. */
  readonly differences: readonly string[];
  readonly verdict: string;
  readonly states: number;
  /** Undefined if the search ended early or the orbits were not counted. */
  readonly orbits?: number;
}

const options = { watch: supervised(realTime), memoryBytes: 2 ** 28, seed: 1, workers: 1, exact: false };

/** Temporal properties need the state graph, and would prevent the reduction. */
export const withoutTemporalProperties = (model: Model): Model => ({
  ...model,
  behaviours: { ...model.behaviours, properties: [], timelock: undefined },
});

/**
 * Throws `NothingCompared` if the model cannot be compiled or reduced, or has more than `maxStates` states. Orbits are
 * counted by brute force only for models with at most `maxCounted` states.
 */
export async function compareReduced(whole: Model, maxStates: number, maxCounted = maxStates): Promise<Compared> {
  const model = withoutTemporalProperties(whole);
  const { sorts } = symmetryOf(model);
  if (sorts.length === 0) throw new NothingCompared("the model has no symmetric type");
  if (limitsOf(model).length > 0) throw new NothingCompared("the engine does not support the model");
  const machine = createMachine(model);
  const full = await exploreReduced(machine, [], { maxStates });
  const verdict = verdictOf(full);
  const compared = { verdict, states: full.statistics.states };
  if (full.kind === "inconclusive") throw new NothingCompared(`the search reached its limit of ${full.limit}`);
  const { outcome: reduced, resources } = await compileAndSearch(machine, { ...options, sorts, maxStates });
  if (resources.orderShows) throw new NothingCompared("the order of members matters, so the checker does not reduce");
  const differences = [
    ...differing("verdict", verdict, verdictOf(reduced)),
    ...differing("properties", propertiesOf(full), propertiesOf(reduced)),
    ...(reduced.kind === "violated" ? validateCounterexample(machine, reduced.violations[0]) : []),
  ];
  if (full.kind !== "holds") return { ...compared, differences };
  differences.push(...differing("depth", full.statistics.depth, reduced.statistics.depth));
  if (full.statistics.states > maxCounted) return { ...compared, differences };
  const layout = layOut(model, { slots: layOut(model).slots.map((count) => count && count * 8) });
  const { count, unreachableImages } = countOrbits(
    layout,
    sorts,
    plainStates(machine, (state) => toPlain(layout, state)),
  );
  differences.push(...differing("orbits", count, reduced.statistics.states));
  if (unreachableImages > 0) differences.push(`${unreachableImages} permuted states are unreachable`);
  const { statistics } = await exploreReduced(machine, sorts, { exact: true });
  differences.push(...differing("representatives", count, statistics.states));
  return { ...compared, differences, orbits: count };
}

/**
 * Searches with reduction over `sorts`, or without reduction if it is empty. With `exact`, whole representatives are
 * stored and compared.
 */
export async function exploreReduced(
  machine: Machine,
  sorts: readonly Sort[],
  { maxStates, exact = false }: { readonly maxStates?: number; readonly exact?: boolean } = {},
): Promise<Found> {
  return (await compileAndSearch(machine, { ...options, sorts, maxStates, exact })).outcome;
}

const differing = <T>(what: string, full: T, reduced: T): readonly string[] =>
  full === reduced ? [] : [`${what}: ${full} without symmetry, ${reduced} with it`];

const propertiesOf = ({ properties }: Found): string =>
  properties.map(({ name, verdict }) => `${name} ${verdict}`).join();

export function verdictOf(outcome: Found): string {
  if (outcome.kind !== "violated") return outcome.kind;
  const [first] = outcome.violations;
  if ("property" in first) return `${first.kind} ${first.property} at ${first.depth}`;
  return `${first.kind} at ${first.depth}`;
}

function plainStates(machine: Machine, plainOf: (state: State) => PlainState): readonly PlainState[] {
  const searchable = asSearchable(machine);
  const known = new Map<string, State>();
  const enter = (state: State): void => {
    const inside = searchable.inside(state);
    if ("value" in inside && inside.value) known.set(machine.key(state), state);
  };
  for (const state of machine.initialStates().states) enter(state);
  for (const state of known.values()) for (const { target } of machine.expand(state).steps) enter(target);
  return [...known.values()].map(plainOf);
}

/**
 * Validates a counterexample and returns its problems: an invalid start, an invalid step, or an end that shows no
 * violation.
 */
export function validateCounterexample(
  machine: Machine,
  violation: Violation<State, Step, Label, Failure>,
): readonly string[] {
  const path = "path" in violation ? violation.path : undefined;
  if (!path) return [];
  const { states, steps } = path;
  const wrong: string[] = [];
  const isSame = (left: State, right: State) => machine.key(left) === machine.key(right);
  if (!machine.initialStates().states.some((state) => isSame(state, states[0]!)))
    wrong.push("the trace does not start in an initial state");
  for (const [at, { label, target }] of steps.entries()) {
    const others = machine.expand(states[at]!).steps;
    const isStep = others.some(
      (other) => other.label.action === label.action && other.label.self === label.self && isSame(other.target, target),
    );
    if (!isStep || !isSame(target, states[at + 1]!)) wrong.push(`step ${at + 1} is not a step of the model`);
  }
  const last = states.at(-1)!;
  if (violation.kind === "property") {
    const property = machine.model.properties.find(({ name }) => name === violation.property)!;
    const answer = machine.property(property, last, property.kind === "step invariant" ? states.at(-2) : undefined);
    if (!("value" in answer) || answer.value) wrong.push(`${violation.property} is not false in the last state`);
  } else if (violation.kind === "deadlock" && !machine.expand(last).deadlocked)
    wrong.push("the last state is not a deadlock");
  else if (violation.kind === "error" || violation.kind === "assertion") {
    const { label, failure } = violation;
    const isThere = ({ label: other, failure: found }: { label: Label; failure: Failure }) =>
      other.action === label?.action && other.self === label.self && found.span === failure.span;
    if (label && !machine.expand(last).failures.some(isThere)) wrong.push("no step fails in the last state");
  }
  return wrong;
}
