/**
 * Detects properties that hold trivially, because they are true in every well-typed state, reachable or not. This
 * usually happens when a theory's symbols are mapped to everything, to nothing, or twice to the same thing. Checking
 * such a property proves nothing.
 */

import {
  allCodeIn,
  type CodeHolder,
  type Expr,
  isOwnInvariant,
  type Model,
  type Property,
  type Formula as Said,
} from "../../language/ir/index.ts";
import { trueInEveryState, valuesInAnyState } from "../interpreter/index.ts";
import { type Formula, isTriviallyTrue } from "../search/index.ts";

/** The work that every check can afford, in evaluated expressions. */
const defaultWork = 20_000;

/** Whether code asks what actions can do. Such a property tests the rules, even if it is true in every state. */
export const dependsOnRules = (holder: CodeHolder): boolean =>
  allCodeIn(holder).some(({ kind }) => kind === "enabled" || kind === "urgent");

/**
 * Returns the invariants and step invariants that no well-typed state violates, as far as `maxWork` decides it. A million
 * units take about half a second. Lemmas and axioms are left out.
 */
export function invariantsThatCannotFail(model: Model, maxWork: number = defaultWork): readonly Property[] {
  const invariants = model.properties.filter((one) => isOwnInvariant(one) && !dependsOnRules(one.formula));
  if (invariants.length === 0) return [];
  const trivial = trueInEveryState(
    model,
    invariants.map(({ formula }) => formula),
    maxWork,
  );
  return invariants.filter(({ formula }) => trivial.includes(formula));
}

/**
 * Whether an invariant is another way to write `condition => False`. It is not if a state is found that satisfies
 * both, or if no state has the condition. Undefined if not all states could be tried.
 */
export function isDenialOf(
  model: Model,
  invariant: Expr,
  condition: Expr,
  maxWork: number = defaultWork,
): boolean | undefined {
  const { type, span } = invariant;
  const isImpossible = (operand: Expr) =>
    trueInEveryState(model, [{ kind: "not", operand, type, span }], maxWork).length > 0;
  const both: Expr = { kind: "logic", operator: "and", operands: [condition, invariant], type, span };
  if (isImpossible(condition)) return false;
  if (isImpossible(both)) return true;
  const { found, complete } = valuesInAnyState(model, both, (values) => values.has(true));
  return found.has(true) ? false : complete || undefined;
}

/**
 * Whether any state would make the named property false. For an axiom, pass its `theory`. Undefined if no such state
 * was found but there were too many to try them all.
 */
export function couldFail(model: Model, name: string, theory?: string): boolean | undefined {
  const matches = (item: { readonly name: string; readonly theory?: string }) =>
    item.name === name && item.theory === theory;
  const { behaviours } = model;
  const property = model.properties.find(matches);
  if (property) {
    const { found, complete } = valuesInAnyState(model, property.formula, (values) => values.has(false));
    return found.has(false) ? true : complete ? false : undefined;
  }
  const temporal = behaviours.properties.find(matches);
  if (!temporal || !isLinearTime(temporal.formula)) return undefined;
  let isKnown = true;
  const isTrue = isTriviallyTrue(temporal.formula, (kind, number) => {
    if (kind !== "state") return undefined;
    const { found, complete } = valuesInAnyState(model, behaviours.atoms[number]!, ({ size }) => size === 2);
    isKnown &&= complete || found.size === 2;
    return complete && found.size === 1 ? found.has(true) : undefined;
  });
  return isTrue ? false : isKnown ? true : undefined;
}

/** Whether the formula is linear-time, that is, does not use `canReach`. */
function isLinearTime(formula: Said): formula is Formula {
  switch (formula.kind) {
    case "canReach":
      return false;
    case "not":
    case "always":
    case "eventually":
      return isLinearTime(formula.operand);
    case "and":
    case "or":
      return formula.operands.every(isLinearTime);
    case "until":
      return isLinearTime(formula.left) && isLinearTime(formula.right);
    case "constant":
    case "state":
    case "taken":
      return true;
  }
}
