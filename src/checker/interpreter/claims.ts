/** Evaluates `reachable` claims outside a search. */
import type { Property } from "../../language/ir/index.ts";
import type { Machine } from "./machine.ts";
import type { State } from "./states/steps.ts";

/** Whether `state`, or the step to it from `old`, meets the claim. A model error does not. */
export function meetsClaim(machine: Machine, claim: Property, state: State, old?: State): boolean {
  const result = machine.property(claim, state, old);
  return "value" in result && result.value;
}
