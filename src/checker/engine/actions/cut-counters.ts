/**
 * Generates the code that counts cut steps by bound. The place that detects a cut records its cause, and the place that
 * ends the step counts it, because the trial run of a body may be cut too. Without counters, no code is generated.
 */
import { conjunctsOf, type Expr, type Network } from "../../../language/ir/index.ts";
import { holds } from "../code/evaluate.ts";
import type { Compilation, Scope } from "../code/routine.ts";
import { type Code, global, i32, i64 } from "../wasm/instructions.ts";
import { jump, jumpIf, type Label, when } from "../wasm/structure.ts";

export function recordCause({ cutCounters }: Compilation, cause: Expr | Network): Code {
  const index = cutCounters?.indices.get(cause);
  return cutCounters && index !== undefined ? global.set(cutCounters.cause, i32.const(8 * index)) : [];
}

/** Records the first false conjunct of a condition that is known to be false. The last one need not be evaluated. */
export function recordFalseConjunct(condition: Expr, scope: Scope): Code {
  const { unit } = scope.routine;
  if (!unit.cutCounters) return [];
  const firstOf = ([conjunct, ...rest]: readonly Expr[]): Code =>
    rest.length === 0
      ? recordCause(unit, conjunct!)
      : when(holds(conjunct!, scope), firstOf(rest), recordCause(unit, conjunct!));
  return firstOf(conjunctsOf(condition));
}

/** Jumps to `cut` if the condition is false. */
export function cutUnless(condition: Expr, scope: Scope, cut: Label): Code {
  const isFalse = i32.eqz(holds(condition, scope));
  if (!scope.routine.unit.cutCounters) return jumpIf(isFalse, cut);
  return when(isFalse, [recordFalseConjunct(condition, scope), jump(cut)]);
}

/** Adds one to the counter of the cause that was recorded last. */
export function countCause({ cutCounters, runtime }: Compilation): Code {
  if (!cutCounters) return [];
  const [cause, counters] = [global.get(cutCounters.cause), runtime.frame + cutCounters.offset];
  return i64.store(cause, i64.add(i64.load(cause, counters), i64.const(1)), counters);
}
