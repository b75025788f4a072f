/** Drops the keys that the maps in an initial value or a parameter have beyond those of their declared types. */
import { allCodeOf } from "../byzantine/queries.ts";
import { checkedKeys, hasKeysOf } from "../expressions/map-joins.ts";
import { conjunctionOf, isIn, localOf } from "../model/builders.ts";
import { haveSameKeys } from "../model/map-keys.ts";
import type { Expr, Model } from "../model/model.ts";
import { compatible, includes, join } from "../model/relations.ts";
import { boundedPartsOf } from "../model/type-facts.ts";
import { fieldNamed, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";

/** Returns `value` itself if it has no key to drop. A missing key remains a model error. */
export function withoutExtraKeys(context: Context, value: Expr, type: Type): Expr {
  if (!compatible(type, value.type)) return value;
  const { span } = value;
  if (value.kind === "if") {
    const [yes, no] = [withoutExtraKeys(context, value.then, type), withoutExtraKeys(context, value.otherwise, type)];
    if (yes === value.then && no === value.otherwise) return value;
    const [then, otherwise] = [checkedKeys(context, yes, type), checkedKeys(context, no, type)];
    return { ...value, then, otherwise, type: join(then.type, otherwise.type) };
  }
  if (value.kind === "record" && type.kind === "record") {
    const fields = value.fields.map(({ name, value: field }, at) => ({
      name,
      value: withoutExtraKeys(context, field, fieldNamed(type.fields, name, at)!.type),
    }));
    if (fields.every((field, at) => field.value === value.fields[at]!.value)) return value;
    const types = fields.map((field) => ({ name: field.name, type: field.value.type }));
    return { ...value, fields, type: { kind: "record", fields: types } };
  }
  if (type.kind !== "map" || value.type.kind !== "map") return value;
  const keys: Expr = { kind: "domain", of: type.key, type: { kind: "set", item: type.key }, span };
  if (value.kind === "mapOf") {
    const entry = withoutExtraKeys(context, value.value, type.value);
    const where = staysWithin(context, value, type.key)
      ? value.where
      : conjunctionOf([...(value.where ? [value.where] : []), isIn(value.key, keys, span)], span);
    if (entry === value.value && where === value.where) return value;
    if (!includes(type.key, value.key.type)) context.trimmedMaps.push(value);
    return { ...value, value: entry, where, type: { ...type, value: entry.type } };
  }
  // A proof also covers sizes at which no key is missing.
  if (hasKeysOf(context, value.type, type) || !(context.sizes || includes(value.type.key, type.key))) return value;
  if (!haveSameKeys(value.type, type)) context.trimmedMaps.push(value);
  const [whole, local] = [context.local("map", value.type), context.local("key", type.key)];
  const key = localOf(local, span);
  const read: Expr = { kind: "index", collection: localOf(whole, span), index: key, type: value.type.value, span };
  const entry = withoutExtraKeys(context, read, type.value);
  const binders = [{ local, domain: keys }];
  const body: Expr = { kind: "mapOf", key, value: entry, binders, type: { ...type, value: entry.type }, span };
  return { kind: "letIn", local: whole, value, body, type: body.type, span };
}

/** Whether every key of the comprehension is in `keys`. For a proof, that must be so at every size. */
function staysWithin({ sizes }: Context, { key, binders }: Extract<Expr, { kind: "mapOf" }>, keys: Type): boolean {
  if (!includes(keys, key.type)) return false;
  if (!sizes || key.type === keys || boundedPartsOf(keys).length === 0) return true;
  const domain = binders.find(({ local }) => key.kind === "local" && key.local === local)?.domain;
  const bounds = sizes.bounds.get(keys);
  if (domain?.kind !== "range" || !bounds) return false;
  const ends = [domain.low, domain.high].map((end) => (end.kind === "literal" ? (end.size ?? end.value) : undefined));
  return JSON.stringify(ends) === JSON.stringify([bounds.low, bounds.high]);
}

/** After `state done: Map<1..2, Bool> = fresh` has dropped a key, `done = fresh` is false even in the initial state. */
export function checkTrimmedComparisons(context: Context, model: Model): void {
  const [trimmed] = context.trimmedMaps;
  if (!trimmed) return;
  for (const code of allCodeOf(model)) {
    if (code.kind !== "compare" || !compatible(code.left.type, code.right.type)) continue;
    if (haveSameKeys(code.left.type, code.right.type)) continue;
    context.reportAmbiguity({
      rule: "type-mismatch",
      span: code.span,
      message: "these maps have different keys, so they are never equal",
      hint: "give each map exactly the keys of its type",
      related: [{ span: trimmed.span, message: "the extra keys of this value are dropped" }],
    });
  }
}
