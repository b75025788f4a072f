/** Checks that a stored value fits its type. If it does not, the model error names the target of the assignment. */

import type { Span } from "../../../base/source/index.ts";
import type { Expr, Type } from "../../../language/ir/index.ts";
import { ModelFailure } from "../states/failure.ts";
import type { Failure } from "../states/steps.ts";
import type { Universe } from "../states/universe.ts";
import { findTypeMismatch } from "../values/domains.ts";
import type { Value } from "../values/values.ts";
import { contributingValues } from "./contributing-values.ts";
import { evaluate, type Scope } from "./scope.ts";

/** Evaluates a `checked` node. `target` names where the value is being stored, for the error message. */
export function store(expr: Extract<Expr, { kind: "checked" }>, target: string, scope: Scope): Value {
  const value = evaluate(expr.operand, scope);
  requireFit(value, expr, target, scope);
  return value;
}

/** Evaluates a value to be stored. If its range check fails, the error names `target`. */
export function storedValue(value: Expr, target: string, scope: Scope): Value {
  return value.kind === "checked" ? store(value, target, scope) : evaluate(value, scope);
}

export function requireFit(value: Value, expr: Expr, target: string, scope: Scope): void {
  if (scope.evaluator.symbolic) return;
  const operand = expr.kind === "checked" ? expr.operand : expr;
  const failure = rangeError(scope.universe, expr.type, value, target, operand.span);
  if (failure) throw new ModelFailure({ ...failure, values: contributingValues(operand, scope) });
}

export function rangeError(
  { order }: Universe,
  type: Type,
  value: Value,
  target: string,
  span: Span,
): Failure | undefined {
  const found = findTypeMismatch(type, value, order);
  if (!found) return undefined;
  const message = `${target}${found.path} becomes ${order.text(found.value)}, ${found.words}`.replace(/\s*\n\s*/g, " ");
  return {
    kind: "error",
    rule: found.rule,
    message,
    span,
    values: [],
    exceeded: found.rule === "partial-map" ? undefined : found.type,
    excessiveValue: found.type.kind === "int" ? (found.value as number) : undefined,
    limit: found.capacity,
    ...(found.isKey && { isKey: true }),
  };
}
