/**
 * Compiles the application of a definition. The arguments are evaluated and bound first, and the body is then inlined
 * unless it is expensive enough to memoize.
 */
import type { Expr } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { after, cellOf, hold } from "../code/values.ts";
import { callMemoized } from "../memo/definitions.ts";
import { asParameter } from "../values/conversion.ts";
import type { Code } from "../wasm/instructions.ts";

type Application = Extract<Expr, { kind: "apply" }>;

export function applyDefine(expr: Application, scope: Scope): Value {
  const { before, inner, known } = enterDefine(expr, scope);
  return after(before, callMemoized(expr.define, inner, known) ?? evaluate(expr.define.body, inner));
}

/**
 * Evaluates the arguments and returns the scope for the definition's body. `known` holds the argument values, which are
 * valid once `before` has run.
 */
export function enterDefine(expr: Application, scope: Scope): { before: Code; inner: Scope; known: readonly Value[] } {
  const { define } = expr;
  const { routine } = scope;
  const values = expr.arguments.map((argument, at) => {
    const value = evaluate(argument, scope);
    return hold(routine, asParameter(routine, value, define.parameters[at]?.type ?? value.type));
  });
  const self = expr.self && hold(routine, evaluate(expr.self, scope));
  for (const [position, { id }] of define.parameters.entries()) {
    const value = values[position]?.value;
    if (value) scope.names.set(id, value);
  }
  const around = define.process ? scope : { ...scope, self: undefined, selfNumber: undefined };
  const inner = self ? { ...scope, self: cellOf(self.value), selfNumber: numberOf(self.value) } : around;
  const known = values.map(({ value }) => value);
  return { before: [values.map(({ before }) => before), self?.before ?? []], inner, known };
}

const numberOf = (value: Value): number | undefined => (value.form === "scalar" ? value.constant : undefined);
