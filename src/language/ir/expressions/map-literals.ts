/**
 * Lowers a map literal such as `{ [Red]: 3, [Green]: 5 }` to a comprehension over its entries. It must have exactly as
 * many entries as the key type has values. A duplicate key then leaves another key missing, which the comprehension
 * detects at run time.
 */

import { type Span, spanText } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { localOf } from "../model/builders.ts";
import type { Expr } from "../model/model.ts";
import { includes, showType } from "../model/relations.ts";
import { cardinality } from "../model/type-facts.ts";
import { constantText, isConstant, valuesOf } from "../model/type-values.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { coerce, itemList } from "./expected.ts";
import { checkedKeys } from "./map-joins.ts";
import { continuedMap, resizedKeys } from "./resized-keys.ts";

export function mapLiteral(
  context: Context,
  scope: Scope,
  { entries, span }: Extract<Expression, { kind: "map" }>,
  expected?: Type,
): Expr {
  const hint = expected?.kind === "map" ? expected : undefined;
  const column = (side: "key" | "value") =>
    itemList(
      context,
      scope,
      entries.map((entry) => entry[side]),
      hint?.[side],
      `this map ${side}`,
    );
  const errorsBefore = context.diagnostics.length;
  const [keys, values] = [column("key"), column("value")];
  const key = hint?.key ?? keys.type;
  const resized = resizedKeys(context, key, span);
  if (resized)
    return continuedMap(context, { kind: "map", key: resized, value: values.type }, keys.items, values.items, span);
  context.sizes?.pinType(key, "a map literal lists all its keys", span);
  const pair: Type = { kind: "tuple", items: [key, values.type] };
  const items = keys.items.map((item, at): Expr => {
    const fitting = coerce(context, item, key, "this map key", includes(key, item.type));
    return { kind: "tuple", items: [fitting, checkedKeys(context, values.items[at]!, values.type)], type: pair, span };
  });
  if (context.diagnostics.length === errorsBefore) checkKeys(context, keys.items, key, span);
  const local = context.local("entry", pair);
  const part = (name: string, type: Type): Expr => ({ kind: "field", record: localOf(local, span), name, type, span });
  const domain: Expr = { kind: "sequence", items, type: { kind: "seq", item: pair, max: items.length }, span };
  const type: Type = { kind: "map", key, value: values.type };
  return {
    kind: "mapOf",
    key: part("0", key),
    value: part("1", values.type),
    binders: [{ local, domain }],
    type,
    span,
  };
}

/** The key formatted for a message, if it is a constant. */
function constantKey(key: Expr): string | undefined {
  if (key.type.kind === "int" && key.type.low === key.type.high) return String(key.type.low);
  return isConstant(key)
    ? constantText(key)
        .replace(/\btrue\b/g, "True")
        .replace(/\bfalse\b/g, "False")
    : undefined;
}

function checkKeys(context: Context, keys: readonly Expr[], type: Type, span: Span): void {
  const report = (at: Span, message: string) =>
    context.report("partial-map", at, message, { expected: `each value of ${showType(type)} exactly once` });
  const given = new Set<string | undefined>();
  for (const key of keys) {
    const text = constantKey(key);
    if (text === undefined) continue;
    if (given.has(text) || !includes(type, key.type)) {
      report(
        key.span,
        given.has(text) ? `duplicate key ${text}` : `\`${spanText(key.span)}\` is not a key of this map`,
      );
      return;
    }
    given.add(text);
  }
  const missingCount = cardinality(type) - keys.length;
  if (missingCount === 0) return;
  const missingKeys = (valuesOf(type, span) ?? []).map(constantKey).filter((text) => !given.has(text));
  if (missingKeys.length !== missingCount) report(span, `the map has too ${missingCount > 0 ? "few" : "many"} keys`);
  else report(span, `the map has no value for ${missingKeys.slice(0, 5).join(", ")}${missingCount > 5 ? ", …" : ""}`);
}
