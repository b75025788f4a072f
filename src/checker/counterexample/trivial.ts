/**
 * Properties that can't fail in a model: they are true of every state that it could be in, reached or not, mostly because what
 * they speak about was said to be everything, nothing, or the same thing twice. That such a property holds is no news.
 */

import type { Model, Formula as Said } from "../../language/ir/index.ts";
import { type Formula, isTrueByForm } from "../explore/index.ts";
import { valuesInAnyState } from "../interpreter/index.ts";

/**
 * Whether some state would make the property with this name false, of this theory if it is an axiom. Undefined where nobody
 * knows: there are too many to go through, and none was found.
 */
export function couldFail(model: Model, name: string, theory?: string): boolean | undefined {
  const isMeant = (item: { readonly name: string; readonly theory?: string }) =>
    item.name === name && item.theory === theory;
  const { behaviours } = model;
  const property = model.properties.find(isMeant);
  if (property) {
    const { found, complete } = valuesInAnyState(model, property.formula, (values) => values.has(false));
    return found.has(false) ? true : complete ? false : undefined;
  }
  const temporal = behaviours.properties.find(isMeant);
  if (!temporal || !isOfTime(temporal.formula)) return undefined;
  let isKnown = true;
  const isTrue = isTrueByForm(temporal.formula, (kind, number) => {
    if (kind !== "state") return undefined;
    const { found, complete } = valuesInAnyState(model, behaviours.atoms[number]!, ({ size }) => size === 2);
    isKnown &&= complete || found.size === 2;
    return complete && found.size === 1 ? found.has(true) : undefined;
  });
  return isTrue ? false : isKnown ? true : undefined;
}

/** Of one behaviour, and not of what else could become of it. */
function isOfTime(formula: Said): formula is Formula {
  switch (formula.kind) {
    case "canReach":
      return false;
    case "not":
    case "always":
    case "eventually":
      return isOfTime(formula.operand);
    case "and":
    case "or":
      return formula.operands.every(isOfTime);
    case "until":
      return isOfTime(formula.left) && isOfTime(formula.right);
    case "constant":
    case "state":
    case "taken":
      return true;
  }
}
