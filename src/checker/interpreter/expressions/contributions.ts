/** The values that went into an expression that failed, for people to read. */

import { spanText } from "../../../base/source/index.ts";
import { type Expr, isTooLargeToBuild, partsOf } from "../../../language/ir/index.ts";
import { attempt, type ShownValue } from "../states/failure.ts";
import { evaluate, Scope } from "./scope.ts";

/** How many values are shown with a failure. */
const mostShown = 6;

const binding = new Set<Expr["kind"]>([
  "setOf",
  "mapOf",
  "sequenceOf",
  "quantifier",
  "aggregate",
  "choose",
  "match",
  "old",
]);
const leaves = new Set<Expr["kind"]>(["local", "read", "field", "index", "valueOf", "caseField", "apply", "self"]);

/** The expression itself and the names in it, each with its value; what can't be evaluated is left out. */
export function contributions(expr: Expr, scope: Scope): readonly ShownValue[] {
  if (scope.evaluator.isExplaining) return [];
  const explaining = new Scope({ ...scope.evaluator, observer: undefined, isExplaining: true }, scope.view, scope);
  const shown: ShownValue[] = [];
  const visit = (part: Expr, top: boolean) => {
    if (shown.length >= mostShown) return;
    const text = spanText(part.span);
    if ((top || leaves.has(part.kind)) && !isTooLargeToBuild(part)) {
      const result = attempt(() => evaluate(part, explaining));
      if ("value" in result && !shown.some((other) => other.text === text))
        shown.push({ text, value: result.value, type: part.type });
    }
    if (!binding.has(part.kind)) for (const inner of partsOf(part)) visit(inner, false);
  };
  visit(expr, true);
  return shown;
}
