/**
 * Follows the values of widened types into other types. The compiler omits a range check where the declared types make
 * it redundant. So with `n: 0..2` widened, `insert n into seen` stores 3 in a `Set<0..2>` that nothing has widened.
 */
import { allCodeIn, type Code, type Expr, type Model, type Type, typeAt } from "../../../language/ir/index.ts";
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

type Store = readonly [target: Type, value: Expr];

function storesOf(code: Code): readonly Store[] {
  if (code.kind === "assign") return storedParts(code.place.type, code.value);
  return code.kind === "send" ? code.message.fields.flatMap(({ type }, at) => storedParts(type, code.fields[at]!)) : [];
}

/** Splits a value that is built in place, so that one field of a record does not affect the types of the others. */
function storedParts(type: Type, value: Expr): readonly Store[] {
  if (value.kind === "record" && type.kind === "record")
    return value.fields.flatMap((one) => storedParts(typeAt(type, { kind: "field", name: one.name }), one.value));
  if (value.kind === "tuple" && type.kind === "tuple")
    return value.items.flatMap((item, at) => storedParts(type.items[at]!, item));
  if (value.kind === "mapOf" && type.kind === "map") return storedParts(type.value, value.value);
  if (value.kind === "construct" && type.kind === "option")
    return value.arguments.flatMap((item) => storedParts(type.item, item));
  if (value.kind === "builtin" && ["insert", "append"].includes(value.name) && "item" in type)
    return [[type, value.arguments[0]!], ...storedParts(type.item, value.arguments[1]!)];
  if (value.kind !== "with") return [[type, value]];
  return [[type, value.base], ...value.changes.flatMap((one) => storedParts(one.path.reduce(typeAt, type), one.value))];
}
