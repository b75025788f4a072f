/** Finds the properties that say less in a model that was fitted to a log than in the model as it was written. */

import { spanText, wordsOfText } from "../../../base/source/index.ts";
import { allCodeIn, declaredSizeOf, type Expr, type Model, type Type } from "../../../language/ir/index.ts";
import { variablesOf } from "../../matching/index.ts";
import { sizedTypesIn } from "./enumerated-limits.ts";
import type { RaisedBound } from "./raised-bounds.ts";
import { limitText } from "./widened-types.ts";

/** A property whose upper limit was raised with a `bound`, or that misses the further values of a widened `type`. */
export type WeakenedProperty = { readonly name: string } & (
  | { readonly bound: RaisedBound }
  | { readonly type: string }
);

/** `widened` names types as `limitText` does. */
export function weakenedProperties(
  { properties, messages }: Model,
  lifted: readonly RaisedBound[],
  widened: readonly string[],
): readonly WeakenedProperty[] {
  const fields = messages.flatMap((message) => message.fields);
  return properties.flatMap(({ name, formula }): readonly WeakenedProperty[] => {
    const words = upperLimitsOf(formula).flatMap(({ span }) => wordsOfText(spanText(span)));
    const bound = lifted.find((one) => one.to > one.from && words.includes(one.name));
    if (bound) return [{ name, bound }];
    if (widened.length === 0) return [];
    const type = [...variablesOf(formula), ...fields]
      .flatMap((one) => sizedTypesIn(one.type))
      .find((one) => widened.includes(limitText(one)) && enumerates(formula, one));
    return type ? [{ name, type: limitText(type) }] : [];
  });
}

/**
 * Returns the constants below which a formula requires a value to stay, although its type goes beyond them. So `Max`
 * is one in `n <= Max` if `n` is a `0..Max + 1`, but not if it is a `0..Max`.
 */
function upperLimitsOf(formula: Expr): readonly Expr[] {
  switch (formula.kind) {
    case "logic":
      return formula.operands.slice(formula.operator === "implies" ? -1 : 0).flatMap(upperLimitsOf);
    case "quantifier":
    case "letIn":
      return upperLimitsOf(formula.body);
    case "if":
      return [formula.then, formula.otherwise].flatMap(upperLimitsOf);
    case "match":
      return formula.arms.flatMap(({ body }) => upperLimitsOf(body));
    case "compare": {
      const { operator, left, right } = formula;
      const [{ type }, limit] = operator.startsWith("<") ? [left, right] : [right, left];
      if (!/^[<>]/.test(operator) || type.kind !== "int" || limit.type.kind !== "int") return [];
      const { low, high } = limit.type;
      return low === high && type.high > high ? [limit] : [];
    }
    default:
      return [];
  }
}

/**
 * Whether a formula ranges over the declared values of a type. Equal numbers are often a coincidence, so a range counts
 * only if it is written like the type, or ends at its capacity or at the parameter that sizes it.
 */
function enumerates(formula: Expr, type: Type): boolean {
  const textOf = (span: Expr["span"]) => spanText(span).replace(/\s+/g, "");
  const size = textOf(declaredSizeOf(type)!.size);
  const end = size.split("..").at(-1)!;
  return allCodeIn(formula).some((part) => {
    if (part.kind === "domain") return sizedTypesIn(part.of).some((one) => limitText(one) === limitText(type));
    if ((part.kind !== "range" && part.kind !== "slice") || textOf(part.high.span) !== end) return false;
    return end === size || !/^\d+$/.test(end) || size === `${textOf(part.low.span)}..${end}`;
  });
}
