/** Enlarges a type that no growing parameter sizes, such as `0..2`. That happens only without `grow`. */
import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { maxEnumeratedValues } from "../../../checker/interpreter/index.ts";
import {
  allCodeIn,
  type Code,
  declaredSizeOf,
  type Expr,
  haveSameValues,
  isUniformMap,
  type Model,
  pairedKeys,
  placeKey,
  recordSize,
  type Type,
} from "../../../language/ir/index.ts";
import { choiceDomainsOf, type Dimension, isDeclaredAt, variesWith } from "../sizes/dimensions.ts";
import { sizedTypesIn, storedTypesOf, typesIn } from "../sizes/sized-types.ts";
import { limitKey, type ModelSource, type ResizedLimit, type Sizes } from "../witness/instance.ts";

/** All code of a model that a run may evaluate. */
export const codeOfRuns = ({ actions, properties, variables, initially, terminal }: Model): readonly Code[] =>
  allCodeIn([
    actions.map(({ parameters, guard, body, rounds }) => [parameters, guard, body, rounds]),
    properties.map(({ formula }) => formula),
    variables.map(({ initial }) => initial.value),
    initially,
    terminal,
  ]);

export const allChoiceDomainsOf = ({ actions, variables }: Model): readonly Expr[] => [
  ...choiceDomainsOf(actions),
  ...variables.flatMap(({ initial }) => (initial.mode === "value" ? [] : initial.value)),
];

/** The sets in which a formula requires values to be. A larger set would make it say less. */
function requiredSetsIn(expr: Expr): readonly Expr[] {
  if (expr.kind === "quantifier") return requiredSetsIn(expr.body);
  if (expr.kind === "setOperation") return ["in", "subset"].includes(expr.operator) ? [expr.right] : [];
  if (expr.kind !== "logic") return [];
  if (expr.operator === "implies") return requiredSetsIn(expr.operands.at(-1)!);
  return ["and", "or"].includes(expr.operator) ? expr.operands.flatMap(requiredSetsIn) : [];
}

export const requiredSetsOf = ({ properties }: Model): readonly Expr[] =>
  properties.flatMap(({ formula }) => requiredSetsIn(formula));

export const keyDomainsIn = (code: readonly Code[]): readonly Expr[] =>
  code.flatMap((one) => (one.kind === "mapOf" ? one.binders.map(({ domain }) => domain) : []));

const isKey = ({ written }: ModelSource, limit: ResizedLimit): boolean =>
  storedTypesOf(written)
    .flatMap(typesIn)
    .some((type) => type.kind === "map" && sizedTypesIn(type.key).some((key) => isDeclaredAt(key, limit)));

const keyLinks = new WeakMap<ModelSource, readonly (readonly Span[])[]>();

/** Pairs the declarations of the keys of maps that are assigned to each other, or compared. */
const keyLinksOf = (source: ModelSource): readonly (readonly Span[])[] =>
  cached(keyLinks, source, () => {
    const pairs: (readonly [Type, Type])[] = [];
    const model = source.lower([], { onUnified: (one, other) => pairs.push(...pairedKeys(one, other)) }).value;
    const maps = model ? codeOfRuns(model).filter((code) => code.kind === "mapOf") : [];
    const declarationsOf = (key: Type): Span | readonly Span[] =>
      declaredSizeOf(key)?.declaration ??
      maps.flatMap(({ type, span }) => (type.kind === "map" && type.key === key ? span : []));
    return pairs
      .filter(([one, other]) => one.kind === "int" && haveSameValues(one, other))
      .map((pair) => pair.flatMap(declarationsOf));
  });

/** Returns a limit, and the same for each type that must keep the same values, because both are the keys of one map. */
export function withLinkedKeys<Limit extends ResizedLimit>(source: ModelSource, limit: Limit): readonly Limit[] {
  if (!isKey(source, limit)) return [limit];
  const linked = new Map([[placeKey(limit.declaration), limit]]);
  // The iteration also visits the entries that it adds.
  for (const known of linked.keys())
    for (const declaration of keyLinksOf(source)
      .filter((link) => link.map(placeKey).includes(known))
      .flat())
      cached(linked, placeKey(declaration), () => ({ ...limit, declaration }));
  return [...linked.values()];
}

/** Returns the sizes with another value along one dimension. */
export function withValue<Some extends Sizes>(
  source: ModelSource,
  sizes: Some,
  dimension: Dimension,
  to: number,
): Some {
  if ("name" in dimension)
    return { ...sizes, raised: sizes.raised.map((one) => (one.name === dimension.name ? { ...one, to } : one)) };
  const limits = [...sizes.resized, ...withLinkedKeys(source, { ...dimension, to })];
  const resized = [...new Map(limits.map((one) => [limitKey(one), one])).values()];
  return { ...sizes, resized: resized.filter((one) => one.to !== one.from) };
}

/** Listing more keys than this takes longer than the rest of a typical check. */
const maxListedKeys = 1024;

/** Rounds a limit of keys up to a size at which maps no longer list them, unless something else has to. */
export function withUnlistedKeys(source: ModelSource, limit: ResizedLimit): number {
  if (limit.to <= maxListedKeys || !isKey(source, limit)) return limit.to;
  const code = codeOfRuns(source.written);
  const maps = code.filter((one) => one.kind === "mapOf");
  const unlisted = new Set<Code>([...keyDomainsIn(maps), ...allChoiceDomainsOf(source.written)]);
  const isListed = withLinkedKeys(source, limit).some(
    (linked) =>
      code.some((one) => !unlisted.has(one) && variesWith(source, one, linked)) ||
      maps.some((map) => !isUniformMap(map) && map.binders[0]!.domain.kind !== "sequence" && hasKeys(map, linked)),
  );
  return isListed ? limit.to : Math.max(limit.to, limit.from + 2 * maxEnumeratedValues);
}

/** Whether a limit applies to the keys of the map that an expression builds. */
export const hasKeys = ({ type, span }: Expr, limit: ResizedLimit): boolean =>
  type.kind === "map" &&
  (placeKey(span) === placeKey(limit.declaration) || sizedTypesIn(type.key).some((key) => isDeclaredAt(key, limit)));

/** A type with the limits that it had before they were resized. The keys of a map stay. */
function beforeResizing(type: Type, limits: readonly ResizedLimit[]): Type {
  if (!sizedTypesIn(type).some((one) => limits.some((limit) => isDeclaredAt(one, limit)))) return type;
  const inner = (part: Type): Type => beforeResizing(part, limits);
  const fieldsOf = <Holder extends { readonly fields: readonly { readonly type: Type }[] }>(
    holder: Holder,
  ): Holder => ({
    ...holder,
    fields: holder.fields.map((field) => ({ ...field, type: inner(field.type) })),
  });
  let copy = type;
  if (type.kind === "record") copy = fieldsOf(type);
  else if (type.kind === "variant") copy = { ...type, cases: type.cases.map(fieldsOf) };
  else if (type.kind === "tuple") copy = { ...type, items: type.items.map(inner) };
  else if (type.kind === "map") copy = { ...type, value: inner(type.value) };
  else if ("item" in type) copy = { ...type, item: inner(type.item) };
  for (const { end, from } of limits.filter((limit) => isDeclaredAt(type, limit)))
    if (copy.kind === "symmetric") copy = { ...copy, members: copy.members.slice(0, from) };
    else copy = { ...copy, [copy.kind === "int" ? end : "max"]: from };
  const declared = declaredSizeOf(type);
  if (declared) recordSize(copy, declared);
  return copy;
}

/** The same domain with fewer values. Other types than integers may be nominal, so their static type stays. */
export const restricted = (domain: Extract<Expr, { kind: "domain" }>, of: Type): Expr => ({
  ...domain,
  of,
  type: of.kind === "int" ? { kind: "set", item: of } : domain.type,
});

/**
 * Returns a `Resizing.rewrite` with which a choice from a resized type keeps its written values, as the throw of a die
 * must, and so does `Id` in the invariant `n in Id`.
 * For the limits in `stored`, so does every other use of the type as a set.
 */
export function withWrittenDomains(
  { written }: ModelSource,
  resized: readonly ResizedLimit[],
  stored: readonly ResizedLimit[],
): (expr: Expr) => Expr {
  const code = codeOfRuns(written);
  const keys = new Set<Code>(keyDomainsIn(code));
  const limits = new Map(
    code.flatMap((one) => (one.kind === "domain" && !keys.has(one) ? [[placeKey(one.span), stored]] : [])),
  );
  for (const { span } of [...allChoiceDomainsOf(written), ...requiredSetsOf(written)])
    limits.set(placeKey(span), resized);
  return (expr) =>
    expr.kind === "domain" ? restricted(expr, beforeResizing(expr.of, limits.get(placeKey(expr.span)) ?? [])) : expr;
}

/** Like `withWrittenDomains`, but only for the sets that properties require. */
export function withWrittenRequirements(
  { written }: ModelSource,
  resized: readonly ResizedLimit[],
): (expr: Expr) => Expr {
  const places = new Set(requiredSetsOf(written).map(({ span }) => placeKey(span)));
  return (expr) =>
    expr.kind === "domain" && places.has(placeKey(expr.span))
      ? restricted(expr, beforeResizing(expr.of, resized))
      : expr;
}
