/** Parses and evaluates an expression that the user types, to watch along a run or to group states by. */

import { assert, type Diagnostic } from "../../../base/source/index.ts";
import { type Closure, shower } from "../../../checker/counterexample/index.ts";
import { type Machine, readsPast, type State } from "../../../checker/interpreter/index.ts";
import type { Expr } from "../../../language/ir/index.ts";
import { parse } from "../../../language/syntax/index.ts";
import type { MistakeData } from "./data.ts";
import { mistakeData } from "./places.ts";

/** Formats the value in a state, or in the step from `old`. Returns `–` if it cannot be evaluated. */
type Shown = (state: State, old?: State) => string;

export function readExpression(
  text: string,
  machine: Machine,
): { readonly expr: Expr; readonly show: Shown } | { readonly mistake: MistakeData } {
  const refuse = (diagnostic: Omit<Diagnostic, "rule">) => ({
    mistake: mistakeData({ ...diagnostic, span: undefined }),
  });
  const opening = "model Watch define watched = ";
  const { value: file, diagnostics } = parse({ path: "", text: opening + text });
  const [declaration] = file?.units[0]?.declarations ?? [];
  const [mistake] = diagnostics;
  // Replace the parser's errors about files and declarations, which would be confusing for an expression.
  const end = declaration?.span.end ?? Number.POSITIVE_INFINITY;
  const rest = text
    .slice(end - opening.length)
    .replace(/\/\/.*/, "")
    .trim();
  if (rest !== "" && (!mistake || mistake.rule === "syntax"))
    return refuse({ message: `unexpected \`${rest}\` after the expression`, hint: mistake?.hint });
  if (mistake && !mistake.found?.includes("end of the file")) return refuse(mistake);
  if (mistake || declaration?.kind !== "define") return refuse({ message: "the expression is incomplete" });
  const typed = machine.model.query?.(declaration.value);
  assert(typed, "a model lowered from source must support queries");
  if (!typed.value) return refuse(typed.diagnostics[0]!);
  return { expr: typed.value, show: showClosure({ expression: typed.value, scope: { bindings: new Map() } }, machine) };
}

export function showClosure({ expression, scope }: Closure, machine: Machine): Shown {
  const show = shower(machine);
  const needsStep = readsPast(expression);
  return (state, old) => {
    const value = needsStep && !old ? undefined : machine.value(expression, state, old, scope.bindings, scope.self);
    return value === undefined ? "–" : show(value, expression.type);
  };
}
