/**
 * Finds where the limit of a bound is written: `Max` in `x + Step ≤ Max`, but neither `Step` nor a quantifier's domain.
 */

import type { Span } from "../../../base/source/index.ts";
import { declaredSizeOf } from "../model/declared-sizes.ts";
import type { Expr, Parameter } from "../model/model.ts";
import { operations, polarityOf } from "../model/operations.ts";
import { partsOf } from "../model/parts.ts";

/** For the parameters of the definitions that were entered, by id: the text of the argument, if it is a constant. */
type Arguments = ReadonlyMap<number, readonly Span[] | undefined>;

/**
 * The text of the limit of a condition or a domain. Empty unless the parameters in that text are evidently the limit.
 */
export function limitSpansOf(
  bound: Expr,
  parametersIn: (spans: readonly Span[]) => readonly Parameter[],
): readonly Span[] {
  return bound.type.kind === "bool" ? (limitOf(bound, new Map()) ?? []) : sizeSpansIn(bound);

  /**
   * Empty for a condition without a limit, such as a flag. Undefined if it may have a limit that is not a parameter.
   */
  function limitOf(condition: Expr, given: Arguments): readonly Span[] | undefined {
    const named = (spans: readonly Span[] = []) => (parametersIn(spans).length > 0 ? spans : undefined);
    switch (condition.kind) {
      case "literal":
        return [condition.span];
      case "apply":
        return limitOf(condition.define.body, argumentsOf(condition, given));
      case "quantifier":
        return limitOf(condition.body, given);
      case "not":
        return ["literal", "compare"].includes(condition.operand.kind) ? limitOf(condition.operand, given) : [];
      case "compare":
        if (condition.operator === "=" || condition.left.type.kind !== "int") return [];
        return named(partsOf(condition).flatMap((side) => constantSpans(side, given) ?? []));
      case "setOperation":
        return condition.operator === "in" ? named(constantSpans(condition.right, given)) : [];
      case "logic": {
        const { shortCircuit } = operations[condition.operator];
        if (!shortCircuit) return undefined;
        const limits = condition.operands
          .filter((_, at) => polarityOf(condition, at) === "positive")
          .map((operand) => limitOf(operand, given));
        if (!limits.every((limit) => limit !== undefined)) return undefined;
        // Any one conjunct may be the false one, so all must have the same limit.
        const names = new Set(limits.map((limit) => String(parametersIn(limit).map(({ name }) => name))));
        return !shortCircuit.result && names.size > 1 ? undefined : limits.flat();
      }
      default:
        // No parameter is named as the limit. That affects only the wording of a verdict.
        return [];
    }
  }
}

const argumentsOf = (call: Expr & { kind: "apply" }, given: Arguments): Arguments =>
  new Map(call.arguments.map((argument, at) => [call.define.parameters[at]!.id, constantSpans(argument, given)]));

const constantKinds: ReadonlySet<Expr["kind"]> = new Set([
  "literal",
  "checked",
  "negate",
  "arithmetic",
  "builtin",
  "record",
  "field",
]);

/** The text that a constant is computed from. Undefined if `expression` is not evidently constant. */
function constantSpans(expression: Expr, given: Arguments): readonly Span[] | undefined {
  if (expression.kind === "local") return given.get(expression.local.id);
  if (expression.kind === "range") return constantSpans(expression.high, given);
  if (expression.kind === "domain") return sizeSpansIn(expression);
  if (expression.kind === "apply") return constantSpans(expression.define.body, argumentsOf(expression, given));
  if (!constantKinds.has(expression.kind)) return undefined;
  const parts = partsOf(expression).map((part) => constantSpans(part, given));
  return parts.every((part) => part !== undefined) ? [expression.span, ...parts.flat()] : undefined;
}

/**
 * The text of an expression and of the definitions that it applies. For the values of a type, the size of that type.
 */
export function sizeSpansIn(expression: Expr): readonly Span[] {
  const size = expression.kind === "domain" ? declaredSizeOf(expression.of)?.size : undefined;
  if (size) return [size];
  const spans = new Set([expression.span]);
  const visit = (part: Expr): void => {
    // A constant may have been folded from another declaration.
    if (part.kind === "literal") spans.add(part.span);
    if (part.kind === "apply" && !spans.has(part.define.body.span)) {
      spans.add(part.define.body.span);
      visit(part.define.body);
    }
    for (const inner of partsOf(part)) visit(inner);
  };
  visit(expression);
  return [...spans];
}
