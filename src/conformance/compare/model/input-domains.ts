/** Enumerates the values that the search gives the code: the arguments of requests, and the fields of forged messages. */
import { isEvaluatorLimit, type Machine, type State, type Value } from "../../../checker/interpreter/index.ts";
import type { Expr } from "../../../language/ir/index.ts";
import { UndecidedError } from "../../protocol/runtime/index.ts";

interface InputScope {
  readonly machine: Machine;
  readonly state: State;
  readonly locals?: ReadonlyMap<number, Value>;
  readonly self?: string;
}

/**
 * Returns no values if the domain has a model error. If it is beyond a limit of the evaluator, inputs exist that the
 * search cannot try, so this throws. `inputs` describes them, and `remedy` what to change.
 */
export function inputValues(domain: Expr, scope: InputScope, inputs: string, remedy: string): readonly Value[] {
  const { machine, state, locals, self } = scope;
  const items = machine.items(domain, state, undefined, locals, self);
  if (items) return items;
  const failure = machine.itemsFailure(domain, state, locals, self);
  if (failure && isEvaluatorLimit(failure))
    throw new UndecidedError(`the code cannot be given every ${inputs}: ${failure.message}; ${remedy}`);
  return [];
}
