/** Gives a map every key of a type that `Resizing` has enlarged, however the text lists the keys. */
import type { Span } from "../../../base/source/index.ts";
import { localOf } from "../model/builders.ts";
import { declaredSizeOf } from "../model/declared-sizes.ts";
import type { Binder, Expr } from "../model/model.ts";
import { innerTypesOf } from "../model/type-facts.ts";
import { integer, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { resizedLimit } from "../names/resizing.ts";

/** Returns the keys of the map at `span`, if they have been enlarged. `keys` is their expected or inferred type. */
export function resizedKeys({ resizing }: Context, keys: Type, span: Span): Type | undefined {
  if (!resizing) return undefined;
  const isResizedAt = (place: Span | undefined): boolean =>
    place !== undefined && (resizing.limitOf?.(place, "high") ?? resizing.limitOf?.(place, "low")) !== undefined;
  const isResized = (type: Type): boolean =>
    isResizedAt(declaredSizeOf(type)?.declaration) || innerTypesOf(type).some(isResized);
  if (isResized(keys)) return keys;
  if (keys.kind !== "int" || !isResizedAt(span)) return undefined;
  return integer(resizedLimit(resizing, span, "low", keys.low), resizedLimit(resizing, span, "high", keys.high));
}

/** Binds `name` to each value of a type. */
export const binderOver = (context: Context, name: string, of: Type, span: Span): Binder => ({
  local: context.local(name, of),
  domain: { kind: "domain", of, type: { kind: "set", item: of }, span },
});

/** A map with the listed entries. Its other keys have the last listed value, or `None` in a map of options. */
export function continuedMap(
  context: Context,
  type: Extract<Type, { kind: "map" }>,
  keys: readonly Expr[],
  values: readonly Expr[],
  span: Span,
): Expr {
  const binder = binderOver(context, "key", type.key, span);
  const none: Expr = { kind: "construct", caseIndex: 0, arguments: [], type: type.value, span };
  const value = type.value.kind === "option" ? none : values.at(-1)!;
  const base: Expr = { kind: "mapOf", key: localOf(binder.local, span), value, binders: [binder], type, span };
  const changes = keys.map((index, at) => ({ path: [{ kind: "index" as const, index, span }], value: values[at]! }));
  return { kind: "with", base, changes, type, span };
}
