/** Keeps a model evaluable on a log after the guess has resized a type beyond what can be enumerated. */

import { type Span, spanText } from "../../../base/source/index.ts";
import { maxEnumeratedValues } from "../../../checker/interpreter/index.ts";
import {
  allCodeIn,
  boundBy,
  type Code,
  type CodeHolder,
  cardinality,
  type Expr,
  isExpr,
  isStateRead,
  isUniformMap,
  type Model,
  mentions,
  type Property,
  placeKey,
  rangesOverKeys,
  type Type,
} from "../../../language/ir/index.ts";
import { quoted, typesIn } from "../sizes/sized-types.ts";
import type { ModelSource } from "../witness/instance.ts";
import { codeOfRuns, restricted } from "./resized-types.ts";

const shortened = new WeakSet<Type>();

const isHuge = (type: Type): boolean => cardinality(type) > maxEnumeratedValues;

/** The types over which a quantifier, a comprehension or a loop ranges, by the place of that use. */
const enumeratedTypesIn = (model: Model): ReadonlyMap<string, Type> =>
  new Map(
    codeOfRuns(model)
      .flatMap((one) => ("binders" in one && one.kind !== "mapOf" && one.kind !== "pick" ? one.binders : []))
      .flatMap(({ domain }) => (domain.kind === "domain" ? [[placeKey(domain.span), domain.of]] : [])),
  );

/** Returns a source in which an enumeration of a huge resized type is shortened to its written values. */
export function withHugeTypes(source: ModelSource): ModelSource {
  const lower: ModelSource["lower"] = (raised, resizing) => {
    if (!resizing?.limitOf) return source.lower(raised, resizing);
    let before: ReadonlyMap<string, Type> | undefined;
    const rewrite = (given: Expr): Expr => {
      const expr = resizing.rewrite?.(given) ?? given;
      if (expr.kind !== "domain" || !isHuge(expr.of)) return expr;
      // Only the types of a lowering that nothing else uses can serve as marks.
      before ??= enumeratedTypesIn(source.lower(raised).value ?? source.lower([]).value!);
      const written = before.get(placeKey(expr.span));
      if (!written || isHuge(written)) return expr;
      shortened.add(written);
      return restricted(expr, written);
    };
    const { value, diagnostics } = source.lower(raised, { ...resizing, rewrite });
    return { value: value && { ...value, computedMaps: computedMapsIn(value) }, diagnostics };
  };
  return { ...source, lower };
}

/** The place of the first enumeration in some code that misses values of its type. */
export const shortenedIn = (code: CodeHolder): Span | undefined =>
  allCodeIn(code).find((one) => one.kind === "domain" && shortened.has(one.of))?.span;

export const shortenedText = (span: Span): string => `the run gives ${quoted(span)} too many values to enumerate`;

/** Whether a formula that is false with shortened enumerations is also false with the whole ones. */
function isRefutable(formula: Expr): boolean {
  if (!shortenedIn(formula)) return true;
  if (formula.kind === "logic" && formula.operator === "and") return formula.operands.every(isRefutable);
  if (formula.kind === "apply") return !shortenedIn(formula.arguments) && isRefutable(formula.define.body);
  if (formula.kind !== "quantifier" || formula.quantifier === "exists") return false;
  return (
    formula.binders.every(({ domain }) => domain.kind === "domain" || !shortenedIn(domain)) && isRefutable(formula.body)
  );
}

/** Omits the properties that a shortened enumeration could make false, as it would a sum over all accounts. */
export const refutableProperties = (properties: readonly Property[]): readonly Property[] =>
  properties.filter(({ formula }) => isRefutable(formula));

export const shortenedProperties = (
  properties: readonly Property[],
): readonly Record<"name" | "reason" | "advice", string>[] =>
  properties.flatMap(({ name, formula }) => {
    const span = shortenedIn(formula);
    if (!span) return [];
    const how = isRefutable(formula) ? "ranges over only the declared values" : "was not evaluated";
    return { name, reason: `${name} ${how}, because ${shortenedText(span)}`, advice: "give ids a symmetric type" };
  });

function isClosed(expr: Expr): boolean {
  const parts = allCodeIn(expr).filter(isExpr);
  const bound = new Set(parts.flatMap(boundBy).map(({ id }) => id));
  const free = parts.flatMap((one) => (one.kind === "local" && !bound.has(one.local.id) ? one.local.id : []));
  return !mentions(expr, new Set(free)) && !parts.some((one) => one.kind === "self" || isStateRead(one));
}

/** See `Model.computedMaps`. Different formulas may give equal maps, so the model must not be able to compare such maps. */
function computedMapsIn(model: Model): ReadonlySet<string> {
  const isHugeMap = (type: Type): boolean => type.kind === "map" && isHuge(type.key);
  const hasHugeMap = (type: Type): boolean => typesIn(type).some(isHugeMap);
  const compares = (one: Code): boolean => {
    if (one.kind === "compare" || one.kind === "setOperation") return hasHugeMap(one.left.type);
    if (one.kind === "builtin") return one.arguments.some(({ type }) => hasHugeMap(type));
    return isExpr(one) && (one.type.kind === "set" || one.type.kind === "bag") && hasHugeMap(one.type);
  };
  const code = codeOfRuns(model);
  const maps = code.filter((one) => one.kind === "mapOf").filter(({ type }) => isHugeMap(type));
  const isSent = model.messages.some(({ fields }) => fields.some(({ type }) => hasHugeMap(type)));
  if (new Set(maps.map(({ span }) => spanText(span))).size > 1 && (isSent || code.some(compares))) return new Set();
  const computed = maps.filter(
    (map) => rangesOverKeys(map) && !isUniformMap(map) && map.value.type.kind !== "option" && isClosed(map),
  );
  return new Set(computed.map(({ span }) => placeKey(span)));
}
