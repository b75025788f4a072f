/**
 * Converts a lasso of state numbers to a trace by replaying it in the interpreter, which must reach the same states as
 * the graph. The trace is then validated independently: it must be a fair behaviour that violates the property. Any
 * mismatch is an internal error.
 */

import { InternalError } from "../../../base/support/index.ts";
import type { TemporalProperty } from "../../../language/ir/index.ts";
import type { Label, Machine, State, Step } from "../../interpreter/index.ts";
import type { GraphStep, Lasso } from "../../search/index.ts";
import { fairnessOn, holdsOn, type Reaching } from "./behaviour.ts";
import { valueOfPrefix } from "./finite-prefix.ts";
import type { Trace } from "./trace.ts";

/** A step of the interpreter. One that a bound cuts has no target. */
export interface LabelledStep {
  readonly label: Label;
  readonly target?: State;
}

/** Maps states and step labels to their numbers in a graph. */
export interface Numbering {
  readonly numberOf: (state: State) => number | undefined;
  readonly labelOf: (from: State, step: LabelledStep) => number;
  /** In a graph of orbits, each step may rename members. Returns the numbering after a step with this annotation. */
  readonly after?: (annotation: number) => Numbering;
  /** In a graph of orbits: the number of the state's representative, under any naming of its members. */
  readonly orbitOf?: (state: State) => number | undefined;
}

export function traceOfPath(path: Omit<Lasso, "loop">, machine: Machine, numbering: Numbering): Trace {
  const { model, initial, steps } = traceOfLasso({ ...path, loop: [] }, machine, numbering);
  return { model, initial, steps };
}

export function traceOfLasso(lasso: Lasso, machine: Machine, numbering: Numbering): Trace {
  const initial = machine.initialStates().states.find((state) => numbering.numberOf(state) === lasso.initial);
  if (!initial) throw new InternalError("the lasso does not start in an initial state of the model");
  const steps: Step[] = [];
  let [state, here] = [initial, numbering];
  const take = ({ target, label, annotation = 0 }: GraphStep): void => {
    const there = here.after?.(annotation) ?? here;
    const step = machine
      .expand(state)
      .steps.find((item) => here.labelOf(state, item) === label && there.numberOf(item.target) === target);
    if (!step)
      throw new InternalError(`the graph and the interpreter disagree about step ${steps.length + 1} of a lasso`);
    steps.push(step);
    [state, here] = [step.target, there];
  };
  lasso.prefix.forEach(take);
  const start = machine.key(state);
  // In a graph of orbits, each pass applies the same permutation of members, so repeating the loop eventually returns
  // to the concrete start state.
  do lasso.loop.forEach(take);
  while (numbering.after && machine.key(state) !== start);
  return { model: machine.model, initial, steps, loop: lasso.prefix.length };
}

/**
 * Checks that the trace is a fair behaviour that violates the property, or for `possible`, that satisfies it. Returns
 * an error message if not. A trace without a loop must decide the property for every continuation. For an invariant
 * that uses `canReach`, only the last state matters.
 */
export function validateTemporalTrace(
  trace: Trace,
  property: TemporalProperty,
  machine: Machine,
  reaching: Reaching,
): string | undefined {
  const { behaviours } = machine.model;
  const { initial, steps, loop } = trace;
  const isWitness = property.kind === "possible";
  const checkFormula = () => {
    const value = holdsOn(trace, property.formula, behaviours, machine, reaching, !isWitness);
    if (value === undefined) return `${property.name} cannot be evaluated on the trace`;
    if (value === isWitness) return undefined;
    return isWitness ? `the trace does not satisfy ${property.name}` : `the trace satisfies ${property.name}`;
  };
  if (property.kind === "invariant") return checkFormula();
  if (loop === undefined) {
    const value = valueOfPrefix(trace, property.formula, behaviours, machine, reaching);
    if (value === isWitness) return undefined;
    return value === undefined
      ? `whether ${property.name} holds depends on how the trace continues`
      : `${property.name} ${value ? "holds" : "does not hold"} for every continuation of the trace`;
  }
  const last = steps.at(-1)?.target ?? initial;
  const back = loop === 0 ? initial : steps[loop - 1]?.target;
  if (!back || machine.key(last) !== machine.key(back)) return "its loop does not close";
  const unfair = fairnessOn(trace, behaviours, machine).find(({ how }) => how === "unmet");
  if (unfair) return `${unfair.strength} fairness of ${unfair.name} rules out its loop`;
  return checkFormula();
}
