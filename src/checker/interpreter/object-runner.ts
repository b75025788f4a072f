/**
 * Runs the operations of a sequential object outside any model, by executing their statements on the values of its
 * fields.
 */
import type { Model, TypedObject, TypedOperation } from "../../language/ir/index.ts";
import { execute } from "./actions/execute.ts";
import { evaluatorOf } from "./evaluate.ts";
import { evaluate, Scope } from "./expressions/scope.ts";
import { forEachBranch } from "./states/choices.ts";
import { attempt } from "./states/failure.ts";
import { Branch, StoredState } from "./states/state.ts";
import { Universe } from "./states/universe.ts";
import { installHashFunctions } from "./values/hashing.ts";
import type { Value } from "./values/values.ts";

/** The new field values and the result, or the reason why the operation is not allowed. */
type OperationResult =
  | { readonly fields: readonly Value[]; readonly result?: Value }
  | { readonly refusal: string; readonly isOverflow?: boolean };

interface ObjectRunner {
  readonly initial: OperationResult;
  /** Returns one result for each combination of the operation's choices. */
  perform(operation: TypedOperation, given: readonly Value[], fields: readonly Value[]): readonly OperationResult[];
  show(value: Value): string;
}

export function createObjectRunner(object: TypedObject): ObjectRunner {
  installHashFunctions();
  // All result variables share one id, and therefore one slot, which is the last.
  const results = object.operations.flatMap(({ result }) => result ?? []).slice(0, 1);
  // An object is self-contained: its code needs only variables and the members of types from a model.
  const universe = new Universe({
    processes: [],
    variables: [...object.fields, ...results],
    object,
  } as unknown as Model);
  const evaluator = evaluatorOf(universe);
  const tried = (run: () => OperationResult): OperationResult => {
    const outcome = attempt(run);
    if ("value" in outcome) return outcome.value;
    return { refusal: outcome.failure.message, isOverflow: outcome.failure.cause === "integer-overflow" };
  };
  const emptyScope = new Scope(evaluator, new StoredState(universe, [], []));
  return {
    initial: tried(() => ({ fields: object.fields.map(({ initial }) => evaluate(initial.value, emptyScope)) })),
    perform: ({ parameters, body }, given, slots) => {
      const results: OperationResult[] = [];
      forEachBranch((choices) => {
        const result = tried(() => {
          const branch = new Branch(new StoredState(universe, slots, []), choices);
          const locals = new Map(parameters.map(({ id }, at) => [id, given[at]!]));
          execute(body, new Scope(evaluator, branch, { locals }), branch);
          if (branch.blocked) return { refusal: branch.blocked.reason };
          return { fields: branch.slots.slice(0, slots.length), result: branch.slots[slots.length] };
        });
        results.push(result);
      });
      return results;
    },
    show: universe.order.text,
  };
}
