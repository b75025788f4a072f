/** Parses and evaluates an expression that the user types, to watch along a run or to group states by. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import { type Closure, valueFormatter } from "../../../checker/counterexample/index.ts";
import { type Machine, readsPast, type State } from "../../../checker/interpreter/index.ts";
import type { Expr } from "../../../language/ir/index.ts";
import { parseExpression } from "../../../language/syntax/index.ts";
import type { DiagnosticData } from "./data.ts";
import { diagnosticData } from "./line-ranges.ts";

/** Formats the value in a state, or in the step from `old`. Returns `–` if it cannot be evaluated. */
type ValueText = (state: State, old?: State) => string;

export function readExpression(
  text: string,
  machine: Machine,
): { readonly expr: Expr; readonly show: ValueText } | { readonly error: DiagnosticData } {
  const lowered = lowerText(text, machine);
  if ("error" in lowered) return { error: diagnosticData(lowered.error) };
  return { ...lowered, show: showClosure({ expression: lowered.expr, scope: { bindings: new Map() } }, machine) };
}

export function lowerText(text: string, machine: Machine): { readonly expr: Expr } | { readonly error: Diagnostic } {
  const { query } = machine.model;
  assert(query, "a model lowered from source must support queries");
  const parsed = parseExpression(text);
  const { value: expr, diagnostics } = parsed.value ? query(parsed.value) : { ...parsed, value: undefined };
  return expr ? { expr } : { error: { ...diagnostics[0]!, span: undefined, related: undefined } };
}

export function showClosure({ expression, scope }: Closure, machine: Machine): ValueText {
  const show = valueFormatter(machine);
  const needsStep = readsPast(expression);
  return (state, old) => {
    const value = needsStep && !old ? undefined : machine.value(expression, state, old, scope.bindings, scope.self);
    return value === undefined ? "–" : show(value, expression.type);
  };
}
