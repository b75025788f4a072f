/**
 * The value of an expression, for whoever has one. An expression is made of expressions of any form: if each form imported the
 * others, all would be one knot. So they ask the unit, which is given the one function that knows all forms
 * (`expressions/forms.ts`).
 */
import type { Expr } from "../../../language/ir/index.ts";
import type { Code } from "../wasm/instructions.ts";
import type { Value } from "./representation.ts";
import type { Scope } from "./routine.ts";
import { cellOf } from "./values.ts";

export const evaluate = (expr: Expr, scope: Scope): Value => scope.routine.unit.evaluate(expr, scope);

/** A condition as code that leaves 0 or 1. */
export const holds = (expr: Expr, scope: Scope): Code => cellOf(evaluate(expr, scope));
