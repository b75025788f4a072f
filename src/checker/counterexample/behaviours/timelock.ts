/**
 * Detects a timelock with the interpreter. A state is a timelock if a timer is running but an urgent action blocks the
 * clock, both there and in every state that the system can reach from it. This is independent of the state graph, so it
 * can validate the graph's answer.
 */

import { type Expr, isSystemAction } from "../../../language/ir/index.ts";
import type { Failure, Label, Machine, State } from "../../interpreter/index.ts";

/**
 * Returns the failure if `start` is a timelock. Returns "unknown" after `maxStates` states, or if a bound or constraint
 * hides the answer.
 */
export function timelockIn(machine: Machine, start: State, maxStates: number): Failure | "unknown" | undefined {
  const { atoms, timelock } = machine.model.behaviours;
  if (!timelock) return undefined;
  const known = new Set([machine.key(start)]);
  const queue = [start];
  for (const state of queue) {
    if (!isTrueIn(machine, atoms[timelock.blocked], state)) return undefined;
    const { steps, cuts } = machine.expand(state);
    if (cuts.some(isSystemStep)) return "unknown";
    for (const { label, target } of steps) {
      if (!isSystemStep(label)) continue;
      if (!machine.model.constraints.every((formula) => isTrueIn(machine, formula, target))) return "unknown";
      const key = machine.key(target);
      if (known.has(key)) continue;
      if (known.size >= maxStates) return "unknown";
      known.add(key);
      queue.push(target);
    }
  }
  return timelockFailure(machine, start);
}

export function isTrueIn(machine: Machine, formula: Expr | undefined, state: State): boolean {
  const result = formula && machine.evaluate(formula, state);
  return result !== undefined && "value" in result && result.value;
}

export const isSystemStep = ({ action, forged, isAided }: Label): boolean =>
  isSystemAction(action) && !forged && !isAided;

/** Builds the model error for a timelock in `state`. */
export function timelockFailure(machine: Machine, state: State): Failure {
  const urgent = machine.expand(state).steps.filter(({ label }) => label.action.urgent);
  const names = urgent.map(({ label: { action, self } }) => (self ? `${self}.${action.name}` : action.name));
  const shown = [...new Set(names)].join(", ");
  return {
    kind: "error",
    rule: "timelock",
    message: `time can never advance: a timer is running, but ${shown || "an urgent action"} takes priority over the clock in this state and all that follow`,
    span: urgent[0]?.label.action.span ?? machine.model.actions.find((action) => action.urgent)!.span,
    values: [],
  };
}
