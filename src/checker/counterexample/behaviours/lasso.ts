/**
 * From a lasso of numbers to a trace: the machine takes the steps again and has to arrive where the graph says. Then the
 * trace is judged by itself: it has to be a behaviour, fair, and one that the property is false of. Anything else is a
 * mistake of ours.
 */

import { InternalError } from "../../../base/source/index.ts";
import type { TemporalProperty } from "../../../language/ir/index.ts";
import type { GraphStep, Lasso } from "../../explore/index.ts";
import type { Label, Machine, State, Step } from "../../interpreter/index.ts";
import { valueFrom } from "./beginning.ts";
import { fairnessOn, holdsOn, type Reaching } from "./behaviour.ts";
import type { Trace } from "./trace.ts";

/** What is known of a graph's numbers. */
export interface Numbering {
  readonly numberOf: (state: State) => number | undefined;
  readonly labelOf: (label: Label) => number;
  /** Among orbits, where the graph calls members otherwise after each step: what is known behind a step with this annotation. */
  readonly after?: (annotation: number) => Numbering;
  /** Among orbits: the number of the state's representative, whatever its members are called. */
  readonly orbitOf?: (state: State) => number | undefined;
}

export function traceOfLasso(lasso: Lasso, machine: Machine, numbering: Numbering): Trace {
  const initial = machine.initialStates().states.find((state) => numbering.numberOf(state) === lasso.initial);
  if (!initial) throw new InternalError("the lasso's initial state is none of the machine's");
  const steps: Step[] = [];
  let [state, here] = [initial, numbering];
  const take = ({ target, label, annotation = 0 }: GraphStep): void => {
    const there = here.after?.(annotation) ?? here;
    const step = machine
      .expand(state)
      .steps.find((item) => here.labelOf(item.label) === label && there.numberOf(item.target) === target);
    if (!step)
      throw new InternalError(`the graph and the interpreter disagree about step ${steps.length + 1} of a lasso`);
    steps.push(step);
    [state, here] = [step.target, there];
  };
  lasso.prefix.forEach(take);
  const start = machine.key(state);
  // Among orbits each round renames members in the same way, so that they come back to their places at last.
  do lasso.loop.forEach(take);
  while (numbering.after && machine.key(state) !== start);
  return { model: machine.model, initial, steps, loop: lasso.prefix.length };
}

/**
 * A sentence when the trace is no fair behaviour that violates the property, or of a `possible` that shows it; undefined
 * when it is one. Without a loop, all behaviours that begin like it have to. Of what can be reached, a finite trace is
 * enough: what matters is the state in which it ends.
 */
export function problemWith(
  trace: Trace,
  property: TemporalProperty,
  machine: Machine,
  reaching: Reaching,
): string | undefined {
  const { behaviours } = machine.model;
  const { initial, steps, loop } = trace;
  const shows = property.kind === "possible";
  const judged = () => {
    const value = holdsOn(trace, property.formula, behaviours, machine, reaching, !shows);
    if (value === undefined) return `${property.name} has no value on it`;
    if (value === shows) return undefined;
    return shows ? `${property.name} does not hold of it` : `${property.name} holds of it`;
  };
  if (property.kind === "invariant") return judged();
  if (loop === undefined) {
    const value = valueFrom(trace, property.formula, behaviours, machine, reaching);
    if (value === shows) return undefined;
    return value === undefined
      ? `it depends on what follows whether ${property.name} holds`
      : `${property.name} ${value ? "holds" : "does not hold"} of what begins like this`;
  }
  const last = steps.at(-1)?.target ?? initial;
  const back = loop === 0 ? initial : steps[loop - 1]?.target;
  if (!back || machine.key(last) !== machine.key(back)) return "its loop does not close";
  const unfair = fairnessOn(trace, behaviours, machine).find(({ how }) => how === "unmet");
  if (unfair) return `it is not fair: ${unfair.strength} fairness of ${unfair.name}`;
  return judged();
}
