/**
 * Keeps the values that a body computes before a choice point. In `if exists q in quorums: … { pick … }`, each branch of
 * the `pick` runs the body from its start. The later branches repeat the first up to there, so they need not evaluate
 * the condition again.
 */
import { type Expr, enumerates } from "../../../language/ir/index.ts";
import { evaluate, holds } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { after, keep } from "../code/values.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import type { Choices } from "./choices.ts";
import type { Flow } from "./flow.ts";

/** A value has one place in memory, so it is kept only outside loops. */
const choicesToReuse = (expr: Expr, { routine }: Scope, { runsOnce, choices }: Flow): Choices | undefined =>
  routine.unit.features.listedPicks && runsOnce && enumerates(expr) ? choices : undefined;

/** Like `evaluate`. */
export function evaluateOnce(expr: Expr, scope: Scope, flow: Flow): Value {
  const choices = choicesToReuse(expr, scope, flow);
  if (!choices) return evaluate(expr, scope);
  const { before, value } = keep(scope.routine, evaluate(expr, scope));
  return after(when(i32.eqz(choices.isKnown), before), value);
}

/** Like `holds`. */
export function holdsOnce(expr: Expr, scope: Scope, flow: Flow): Code {
  const choices = choicesToReuse(expr, scope, flow);
  if (!choices) return holds(expr, scope);
  const result = scope.routine.local();
  return [when(i32.eqz(choices.isKnown), local.set(result, holds(expr, scope))), local.get(result)];
}
