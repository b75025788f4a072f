/**
 * Optimizes indexing into a map comprehension, `{ p: p.vote for p in Node }[q]`, even through a definition: only the
 * requested item is computed. The symbols of theories are such maps, and axioms look up their items one at a time.
 */
import { canFail, type Expr } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { after, hold } from "../code/values.ts";
import { asParameter, convert, fits } from "../values/conversion.ts";
import { i32 } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { coversAll } from "./comprehensions.ts";

/** Returns undefined if the map does not have this form, or if computing the whole map could fail. */
export function lookUpItem({ collection, index }: Extract<Expr, { kind: "index" }>, scope: Scope): Value | undefined {
  const applied =
    collection.kind === "apply" && !collection.self && !collection.arguments.some(canFail) ? collection : undefined;
  const map = applied?.define.body ?? collection;
  if (map.kind !== "mapOf" || map.type.kind !== "map" || !coversAll(map, map.type.key) || canFail(map.value))
    return undefined;
  const { routine } = scope;
  const parameters = applied?.define.parameters ?? [];
  const given = parameters.map(({ type }, at) =>
    hold(routine, asParameter(routine, evaluate(applied!.arguments[at]!, scope), type)),
  );
  const asked = hold(routine, evaluate(index, scope));
  const isKey = fits(routine, asked.value, map.type.key);
  const key = hold(routine, convert(routine, asked.value, map.type.key));
  for (const [at, { id }] of parameters.entries()) scope.names.set(id, given[at]!.value);
  scope.names.set(map.binders[0]!.local.id, key.value);
  const before = [
    given.map((one) => one.before),
    asked.before,
    isKey ? when(i32.eqz(isKey), routine.fail()) : [],
    key.before,
  ];
  return after(before, evaluate(map.value, scope));
}
