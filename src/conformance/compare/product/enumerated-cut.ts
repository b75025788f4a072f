/**
 * Recognizes a step that outgrows a type whose limit the same model actions enumerate up to, as when they append to a
 * full log and send `log[1..Most]`. Widening the type does not make the model follow such a step.
 */
import { equal, type State } from "../../../checker/interpreter/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import { furtherKeyTypes, outgrownLimit, outgrownTypesIn, rebuiltKeyType } from "../../../traces/logs/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { CodeNode, StepEffects } from "../code/node.ts";
import type { Explained } from "../model/adversary.ts";
import type { ModelSide } from "./model-side.ts";

/**
 * Returns that type, provided that one of `nearMisses`, which are ways of the larger model, gives the outgrown variables the
 * same values as the code does, or lacks only further keys of a map that it builds.
 * In a round, the step has a part for each node.
 */
export function enumeratedLimitOf(
  larger: ModelSide,
  parts: readonly { readonly node: CodeNode; readonly effects: StepEffects }[],
  nearMisses: () => readonly Explained[],
): Type | undefined {
  const { machine } = larger;
  const shown = parts.flatMap(({ node, effects }) =>
    comparedFields(machine.model, node).map((field, at) => ({ field, value: effects.after.shown[at] })),
  );
  const outgrown = shown.flatMap(({ field, value }) => {
    const isOutgrown =
      value !== undefined && outgrownLimit(machine, [[field.variable.type, value]], machine.model.actions);
    return isOutgrown ? [{ ...field, value }] : [];
  });
  if (outgrown.length === 0) return undefined;
  const values = outgrown.map(({ variable, value }) => [variable.type, value] as const);
  const ways = nearMisses().toSorted((one, other) => one.steps.length - other.steps.length);
  const actionsOf = ({ steps }: Explained) => steps.map(({ label }) => label.action);
  const shortest = ways.find(({ state }) =>
    outgrown.every(({ variable, owner, value }) => equal(state.get(variable, owner), value)),
  );
  if (shortest) return outgrownLimit(machine, values, actionsOf(shortest));
  const keyTypesOf = ({ state }: Explained) =>
    shown.map(({ field: { variable, owner }, value }) =>
      furtherKeyTypes(variable.type, state.get(variable, owner), value),
    );
  return ways.flatMap((way) => rebuiltKeyType(keyTypesOf(way), actionsOf(way)) ?? [])[0];
}

/**
 * Returns the key type of a map to which the code adds a key, if an enabled step of the node fails on a further key of it.
 * That happens if the model does not say what such a key holds at first.
 */
export function missingKeyLimitOf(
  { machine }: ModelSide,
  states: readonly State[],
  node: CodeNode,
  { after }: StepEffects,
): Type | undefined {
  const fields = comparedFields(machine.model, node);
  const outgrown = fields.flatMap(({ variable: { type } }, at) => {
    const value = after.shown[at];
    return value === undefined ? [] : outgrownTypesIn(machine, type, value);
  });
  if (outgrown.length === 0) return undefined;
  const failures = states.flatMap((state) => machine.expand(state).failures);
  return outgrown.find((type) =>
    failures.some(
      ({ label: { self }, failure }) =>
        self && node.isCalled(self) && failure.rule === "missing" && failure.exceeded === type,
    ),
  );
}
