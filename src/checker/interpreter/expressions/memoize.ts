/**
 * Memoizes defines, which are pure, within one state. For example, a property that reads `decided[p]` for every p
 * computes the map `decided` only once.
 */
import { type Define, type Expr, partsOf } from "../../../language/ir/index.ts";
import type { Value } from "../values/values.ts";
import { evaluate, type Scope } from "./scope.ts";

/** Evaluates a define whose parameters are already bound to `values`, using the memo table if possible. */
export function evaluateMemoized(define: Define, values: readonly Value[], scope: Scope): Value {
  if (!scope.memo || scope.inboxes || (scope.before && mentionsPast(define))) return evaluate(define.body, scope);
  let name = scope.self ?? "";
  for (const value of values) {
    if (typeof value === "object") return evaluate(define.body, scope);
    name += ` ${value}`;
  }
  let known = scope.memo.get(define);
  if (!known) {
    known = new Map();
    scope.memo.set(define, known);
  }
  let value = known.get(name);
  if (value === undefined) {
    value = evaluate(define.body, scope);
    known.set(name, value);
  }
  return value;
}

const past = new WeakMap<Define, boolean>();

/** Whether a define reads the state before the step. If so, its value depends on two states. */
function mentionsPast(define: Define): boolean {
  let answer = past.get(define);
  if (answer === undefined) {
    answer = readsPast(define.body);
    past.set(define, answer);
  }
  return answer;
}

export function readsPast(expr: Expr): boolean {
  if (expr.kind === "old" || (expr.kind === "apply" && mentionsPast(expr.define))) return true;
  return partsOf(expr).some(readsPast);
}
