/**
 * Decides reachability with a breadth-first search in the interpreter, ignoring fairness. It is slow, but independent
 * of the state graph, so it can validate the graph's answers.
 */

import { assert, InternalError } from "../../../base/support/index.ts";
import type { Formula } from "../../../language/ir/index.ts";
import type { Machine, State } from "../../interpreter/index.ts";
import type { Reaching } from "./behaviour.ts";

/**
 * Returns a reachability test. The test gives undefined after `maxStates` states, or if a bound or constraint hides the
 * answer.
 */
export function reachingBySearch(machine: Machine, maxStates: number): Reaching {
  const { goals, atoms } = machine.model.behaviours;
  const { constraints } = machine.model;
  const holds = (expr: (typeof atoms)[number] | undefined, state: State): boolean | undefined => {
    const result = expr && machine.evaluate(expr, state);
    return result && "value" in result ? result.value : undefined;
  };
  // A nested `canReach` asks about the same states in every outer search.
  const answers = new Map<string, boolean | undefined>();
  const reaching: Reaching = (goal, start) => {
    const question = `${goal} ${machine.key(start)}`;
    if (!answers.has(question)) answers.set(question, search(goal, start));
    return answers.get(question);
  };
  const search: Reaching = (goal, start) => {
    const formula = goals[goal];
    assert(formula, "the goal number must be known");
    const known = new Set([machine.key(start)]);
    const queue = [start];
    let isHidden = false;
    for (const state of queue) {
      const value = truth(formula, state);
      if (value) return true;
      isHidden ||= value === undefined;
      const { steps, cut, failures } = machine.expand(state);
      isHidden ||= cut > 0;
      if (constraints.some((constraint) => holds(constraint, state) !== true)) {
        const own = machine.key(state);
        isHidden ||= failures.length > 0 || steps.some(({ target }) => machine.key(target) !== own);
        continue;
      }
      for (const { target } of steps) {
        const key = machine.key(target);
        if (known.has(key)) continue;
        if (known.size >= maxStates) return undefined;
        known.add(key);
        queue.push(target);
      }
    }
    return isHidden ? undefined : false;
  };
  const truth = (formula: Formula, state: State): boolean | undefined => {
    switch (formula.kind) {
      case "constant":
        return formula.value;
      case "state":
        return holds(atoms[formula.atom], state);
      case "canReach":
        return reaching(formula.goal, state);
      case "not": {
        const value = truth(formula.operand, state);
        return value === undefined ? undefined : !value;
      }
      case "and":
      case "or": {
        const values = formula.operands.map((operand) => truth(operand, state));
        const decisive = formula.kind === "or";
        if (values.includes(decisive)) return decisive;
        return values.includes(undefined) ? undefined : !decisive;
      }
      default:
        throw new InternalError("a goal must be a state formula");
    }
  };
  return reaching;
}
