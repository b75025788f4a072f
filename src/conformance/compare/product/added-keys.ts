/** Follows a step in a model whose raised parameters give its maps more keys than the code has. */
import { equal, type MapValue, mapValue, type State, type Value } from "../../../checker/interpreter/index.ts";
import type { Variable } from "../../../language/ir/index.ts";
import { variablesOf } from "../../../traces/matching/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { CodeNode, StepEffects } from "../code/node.ts";
import { widenedState } from "../code/widening.ts";
import type { Explained } from "../model/adversary.ts";
import type { ModelSide } from "./model-side.ts";

/**
 * Gives each missing key of the node's maps its initial value, before the step and after it. Returns the model's steps, if
 * keys were missing and it can follow then. The caller has adopted the arguments.
 */
export function followWithAddedKeys(
  larger: ModelSide,
  states: readonly State[],
  node: CodeNode,
  opening: Parameters<ModelSide["follow"]>[2],
  effects: StepEffects,
): Explained["steps"] | undefined {
  const { machine } = larger;
  const fields = comparedFields(machine.model, node);
  const complete = ({ type, initial }: Variable, owner: string | undefined, value: Value): Value => {
    if (type.kind !== "map" || initial.mode !== "value" || variablesOf(initial.value).size > 0) return value;
    const first = machine.value(initial.value, states[0]!, undefined, undefined, owner) as MapValue | undefined;
    return first ? mapValue(first.entries.concat((value as MapValue).entries)) : value;
  };
  const lacksKeys = (state: State) =>
    fields.some(({ variable, owner }) => {
      const value = state.get(variable, owner);
      return !equal(value, complete(variable, owner, value));
    });
  if (!states.some(lacksKeys)) return undefined;
  // A key that the step removes is an error of the code, which its initial value must not repair.
  const losesKey = (value: Value | undefined, at: number): boolean => {
    const { variable, owner } = fields[at]!;
    if (variable.type.kind !== "map" || value === undefined) return false;
    const { entries } = states[0]!.get(variable, owner) as MapValue;
    return entries.some((_, key) => !(value as MapValue).entries.has(key));
  };
  const isDurable = (at: number): boolean => fields[at]!.variable.storage === "durable";
  const { shown, kept } = effects.after;
  if (shown.some(losesKey) || kept.some((value, at) => isDurable(at) && losesKey(value, at))) return undefined;
  const before = states.map((state) => widenedState(machine, state, machine.model, complete));
  const completeAll = (values: StepEffects["after"]["shown"]) =>
    values.map((value, at) => value && complete(fields[at]!.variable, fields[at]!.owner, value));
  const after = { ...effects.after, shown: completeAll(shown), kept: completeAll(kept) };
  return larger.follow(before, node, opening, { ...effects, after })[0]?.steps;
}
