/** Evaluates the operands of `sent`, `inFlight` and `copies`. */
import type { Expr } from "../../../language/ir/index.ts";
import type { Pattern } from "../states/network.ts";
import { evaluate, type Scope } from "./scope.ts";

export const patternOf = (expr: Extract<Expr, { kind: "sent" }>, scope: Scope): Pattern => ({
  message: expr.message,
  fields: expr.fields.map((field) => field && evaluate(field, scope)),
  from: expr.from && (evaluate(expr.from, scope) as string),
  to: expr.to && (evaluate(expr.to, scope) as string),
});
