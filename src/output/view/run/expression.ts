/** Parses and evaluates an expression that the user types, to watch along a run or to group states by. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import { type Closure, valueFormatter } from "../../../checker/counterexample/index.ts";
import { type Machine, readsPast, type State } from "../../../checker/interpreter/index.ts";
import type { Expr } from "../../../language/ir/index.ts";
import { parse } from "../../../language/syntax/index.ts";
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
  const refuse = (diagnostic: Omit<Diagnostic, "rule">): { readonly error: Diagnostic } => ({
    error: { rule: "syntax", ...diagnostic, span: undefined, related: undefined },
  });
  const opening = "model Watch define watched = ";
  const { value: file, diagnostics } = parse({ path: "", text: opening + text });
  const [declaration] = file?.units[0]?.declarations ?? [];
  const [error] = diagnostics;
  // Replace the parser's errors about files and declarations, which would be confusing for an expression.
  const end = declaration?.span.end ?? Number.POSITIVE_INFINITY;
  const rest = text
    .slice(end - opening.length)
    .replace(/\/\/.*/, "")
    .trim();
  if (rest !== "" && (!error || error.rule === "syntax"))
    return refuse({ message: `unexpected \`${rest}\` after the expression`, hint: error?.hint });
  if (error && !error.found?.includes("end of the file")) return refuse(error);
  if (error || declaration?.kind !== "define") return refuse({ message: "the expression is incomplete" });
  const typed = machine.model.query?.(declaration.value);
  assert(typed, "a model lowered from source must support queries");
  if (!typed.value) return refuse(typed.diagnostics[0]!);
  return { expr: typed.value };
}

export function showClosure({ expression, scope }: Closure, machine: Machine): ValueText {
  const show = valueFormatter(machine);
  const needsStep = readsPast(expression);
  return (state, old) => {
    const value = needsStep && !old ? undefined : machine.value(expression, state, old, scope.bindings, scope.self);
    return value === undefined ? "–" : show(value, expression.type);
  };
}
