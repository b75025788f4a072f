/**
 * Follows the values of widened types into other types. The compiler omits a range check where the declared types make
 * it redundant. So with `n: 0..2` widened, `insert n into seen` stores 3 in a `Set<0..2>` that nothing has widened.
 */
import {
  allCodeIn,
  type Code,
  calledBodyOf,
  childrenOf,
  type Expr,
  isExpr,
  type Model,
  type Type,
} from "../../../language/ir/index.ts";
import { sizedTypesIn } from "./enumerated-limits.ts";
import { limitText } from "./widened-types.ts";

/** Maps each type that a stored value may exceed to the widened type that is the cause, as `limitText` names them. */
export type ExceededTypes = ReadonlyMap<string, string>;

export function exceededTypes(model: Model, widened: readonly string[]): ExceededTypes {
  const exceeded = new Map(widened.map((name) => [name, name]));
  if (widened.length === 0) return exceeded;
  const flows = allCodeIn(model.actions)
    .flatMap(storesOf)
    .map(([type, value]) => ({ from: sourceTypesOf(model, value), to: namesIn(type) }));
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

/** The types from whose values `value` is computed without a range check. Conditions and indices do not count. */
function sourceTypesOf({ widening }: Model, value: Expr): readonly string[] {
  const types: string[] = [];
  const parts = new Set<Code>([value]);
  for (const part of parts) {
    if (!isExpr(part) || part.type.kind === "bool" || (part.kind === "arithmetic" && part.operator === "mod")) continue;
    types.push(...namesIn(part.type));
    if (["checked", "read", "index", "field"].includes(part.kind)) continue;
    const sources = (part.kind === "local" && widening?.sourcesOf(part.local)) || [];
    for (const inner of [...childrenOf(part), ...calledBodyOf(part), ...sources]) parts.add(inner);
  }
  return types;
}
