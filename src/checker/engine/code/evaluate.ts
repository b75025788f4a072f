/**
 * Compiles an expression. The modules for the different forms of expression are mutually recursive, so to avoid an
 * import cycle they all call through the compilation unit, which holds the dispatcher from `expressions/forms.ts`.
 */
import type { Expr } from "../../../language/ir/index.ts";
import type { Code } from "../wasm/instructions.ts";
import type { Value } from "./representation.ts";
import type { Scope } from "./routine.ts";
import { cellOf } from "./values.ts";

export const evaluate = (expr: Expr, scope: Scope): Value => scope.routine.unit.evaluate(expr, scope);

/** Compiles a condition to code that leaves 0 or 1 on the stack. */
export const holds = (expr: Expr, scope: Scope): Code => cellOf(evaluate(expr, scope));
