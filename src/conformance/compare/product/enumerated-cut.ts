/**
 * Recognizes a step that outgrows a type whose limit the same model actions enumerate up to, as when they append to a
 * full log and send `log[1..Most]`. Widening the type does not make the model follow such a step.
 */
import { equal, type State } from "../../../checker/interpreter/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import { outgrownLimit } from "../../logs/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { CodeNode, StepEffects } from "../code/node.ts";
import type { ModelSide, Opening } from "./model-side.ts";

/** Returns that type, provided that the larger model gives the outgrown variable the same value as the code does. */
export function enumeratedLimitOf(
  larger: ModelSide,
  states: readonly State[],
  node: CodeNode,
  opening: Opening,
  given: StepEffects,
): Type | undefined {
  const { machine } = larger;
  const effects = larger.adoptedEffects(node, given);
  const outgrown = comparedFields(machine.model, node).flatMap((field, at) => {
    const value = effects.after.shown[at];
    const isOutgrown =
      value !== undefined && outgrownLimit(machine, [[field.variable.type, value]], machine.model.actions);
    return isOutgrown ? [{ ...field, value }] : [];
  });
  if (outgrown.length === 0) return undefined;
  const values = outgrown.map(({ variable, value }) => [variable.type, value] as const);
  const [shortest] = larger
    .nearMisses(states, node, larger.adoptedOpening(opening), effects)
    .filter(({ state }) => outgrown.every(({ variable, owner, value }) => equal(state.get(variable, owner), value)))
    .sort((one, other) => one.steps.length - other.steps.length);
  return (
    shortest &&
    outgrownLimit(
      machine,
      values,
      shortest.steps.map(({ label }) => label.action),
    )
  );
}
