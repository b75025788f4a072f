/**
 * Lets a type store more, while its uses as a set keep their values. Such a model only tells a value that is too large
 * from a wrong one. No run passes on it.
 */
import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { maxEnumeratedValues } from "../../../checker/interpreter/index.ts";
import {
  type Code,
  declaredSizeOf,
  type Expr,
  haveSameValues,
  isUniformMap,
  pairedKeys,
  placeKey,
  recordSize,
  type Type,
} from "../../../language/ir/index.ts";
import { limitKey, type ModelSource, type ResizedLimit } from "../witness/instance.ts";
import { allChoiceDomainsOf, codeOfRuns } from "./dimensions.ts";
import { sizedTypesIn, storedTypesOf, typesIn } from "./sized-types.ts";

const isDeclaredAt = (type: Type, { declaration }: ResizedLimit): boolean => {
  const own = declaredSizeOf(type)?.declaration;
  return own !== undefined && placeKey(own) === placeKey(declaration);
};

const containsLimit = (type: Type, limit: ResizedLimit): boolean =>
  sizedTypesIn(type).some((one) => isDeclaredAt(one, limit));

const keyDomainsIn = (code: readonly Code[]): readonly Expr[] =>
  code.flatMap((one) => (one.kind === "mapOf" ? one.binders.map(({ domain }) => domain) : []));

const isKey = ({ written }: ModelSource, limit: ResizedLimit): boolean =>
  storedTypesOf(written)
    .flatMap(typesIn)
    .some((type) => type.kind === "map" && containsLimit(type.key, limit));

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
function withLinkedKeys(source: ModelSource, limit: ResizedLimit): readonly ResizedLimit[] {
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

/** Adds a limit to some others, or replaces its earlier value. */
export function withLimit(
  source: ModelSource,
  resized: readonly ResizedLimit[],
  limit: ResizedLimit,
): readonly ResizedLimit[] {
  const limits = new Map([...resized, ...withLinkedKeys(source, limit)].map((one) => [limitKey(one), one]));
  return [...limits.values()].filter(({ from, to }) => to !== from);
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
      code.some((one) => one.kind === "domain" && !unlisted.has(one) && containsLimit(one.of, linked)) ||
      maps.some((map) => !isUniformMap(map) && map.binders[0]!.domain.kind !== "sequence" && hasKeys(map, linked)),
  );
  return isListed ? limit.to : Math.max(limit.to, limit.from + 2 * maxEnumeratedValues);
}

/** Whether a limit applies to the keys of the map that an expression builds. */
const hasKeys = ({ type, span }: Expr, limit: ResizedLimit): boolean =>
  type.kind === "map" && (placeKey(span) === placeKey(limit.declaration) || containsLimit(type.key, limit));

/** A type with the limits that it had before they were resized. The keys of a map stay. */
function beforeResizing(type: Type, limits: readonly ResizedLimit[]): Type {
  if (!limits.some((limit) => containsLimit(type, limit))) return type;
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

/** Returns a `Resizing.rewrite` with which a resized type keeps its values as a set, except as the keys of a map. */
export function withWrittenDomains({ written }: ModelSource, resized: readonly ResizedLimit[]): (expr: Expr) => Expr {
  const code = codeOfRuns(written);
  const keys = new Set<Code>(keyDomainsIn(code));
  const places = new Set(code.flatMap((one) => (one.kind === "domain" && !keys.has(one) ? placeKey(one.span) : [])));
  return (expr) => {
    if (expr.kind !== "domain" || !places.has(placeKey(expr.span))) return expr;
    const of = beforeResizing(expr.of, resized);
    // Other types than integers may be nominal, so their static type stays.
    return { ...expr, of, type: of.kind === "int" ? { kind: "set", item: of } : expr.type };
  };
}
