/**
 * Follows the values of widened types into other types. The compiler omits a range check where the declared types make
 * it redundant. So with `n: 0..2` widened, `insert n into seen` stores 3 in a `Set<0..2>` that nothing has widened.
 */
import { allCodeIn, type Code, type Expr, type Model, type Type } from "../../../language/ir/index.ts";
import { sizedTypesIn } from "./enumerated-limits.ts";
import { localValuesIn, sourcePartsOf } from "./local-values.ts";
import { limitText } from "./widened-types.ts";

/** Maps each type that a stored value may exceed to the widened type that is the cause, as `limitText` names them. */
export type ExceededTypes = ReadonlyMap<string, string>;

export function exceededTypes(model: Model, widened: readonly string[]): ExceededTypes {
  const exceeded = new Map(widened.map((name) => [name, name]));
  if (widened.length === 0) return exceeded;
  const valuesOf = localValuesIn(
    model.actions,
    model.actions.flatMap(({ parameters }) => parameters),
  );
  const flows = allCodeIn(model.actions)
    .flatMap(storesOf)
    .map(([type, value]) => ({
      from: sourcePartsOf(value, valuesOf).flatMap((part) => namesIn(part.type)),
      to: namesIn(type),
    }));
  // The iteration also visits the entries that it adds.
  for (const [source, cause] of exceeded)
    for (const { from, to } of flows)
      if (from.includes(source) && !to.includes(source))
        for (const target of to) if (!exceeded.has(target)) exceeded.set(target, cause);
  return exceeded;
}

const namesIn = (type: Type): readonly string[] =>
  sizedTypesIn(type).flatMap((one) => (one.kind === "symmetric" ? [] : limitText(one)));

function storesOf(code: Code): readonly (readonly [Type, Expr])[] {
  if (code.kind === "assign") return [[code.place.type, code.value]];
  return code.kind === "send" ? code.message.fields.map(({ type }, at) => [type, code.fields[at]!]) : [];
}
