/** Builds the other instances that the author of a model may have meant, if Lockstep has guessed what grows. */

import { spanText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  allCodeIn,
  type Code,
  type CodeHolder,
  cardinality,
  declaredSizeOf,
  type Expr,
  includes,
  integer,
  isExpr,
  type Model,
  placeKey,
  type Type,
} from "../../../language/ir/index.ts";
import { variablesOf } from "../../matching/index.ts";
import { countedDimensions, isDeclaredAt } from "../sizes/dimensions.ts";
import { constantOf, endText, limitOf, quoted, sizedTypesIn, storedTypesOf } from "../sizes/sized-types.ts";
import { limitKey, type ModelSource, type ResizedLimit } from "../witness/instance.ts";
import {
  allChoiceDomainsOf,
  codeOfRuns,
  hasKeys,
  keyDomainsIn,
  requiredSetsOf,
  restricted,
  withLinkedKeys,
} from "./resized-types.ts";

const literal = (value: number, { span }: Expr): Expr => ({
  kind: "literal",
  value,
  type: integer(value, value),
  span,
});

/** The parts of some code in which a size means only "all that there are". */
function sizesIn(code: Code, storedLimits: ReadonlySet<number | undefined>): CodeHolder {
  const isAll = (domain: Expr): boolean =>
    domain.kind === "domain" || (domain.kind === "range" && storedLimits.has(constantOf(domain.high)));
  if ("binders" in code) return code.binders.filter(({ domain }) => code.kind === "mapOf" || isAll(domain));
  if (code.kind === "choose") return isAll(code.binder.domain) ? code.binder : [];
  if (code.kind === "slice") return storedLimits.has(constantOf(code.high)) ? code.high : [];
  // A sentinel beyond all values, as in `min({max(Slot) + 1} ∪ free)`.
  if (code.kind === "set") return code.items.filter((item) => item.kind === "arithmetic" && item.operator === "+");
  if (code.kind !== "setOperation" || code.right.type.kind !== "set") return [];
  // `n in 0..Max` may only repeat the type of `n`.
  const whole = code.operator === "in" ? code.right.type.item : code.operator === "subset" && code.right.type;
  return whole && ["domain", "range"].includes(code.right.kind) && includes(whole, code.left.type) ? code.right : [];
}

/** The numbers and types that a model uses as values, by their places. */
function valuesIn(model: Model): ReadonlyMap<string, Expr> {
  const code = codeOfRuns(model);
  const limits = new Set(
    storedTypesOf(model)
      .flatMap(sizedTypesIn)
      .map((type) => limitOf(type)),
  );
  // Under a condition, as in `isFree => n in 0..Max`, a property says more than the type does.
  const claims = allCodeIn(model.properties.map(({ formula }) => formula));
  const conditional = claims.flatMap((one) =>
    one.kind === "logic" && one.operator !== "and" ? one.operands.at(-1)! : [],
  );
  const rules = new Set<Code>(
    conditional.filter((one) => one.kind === "setOperation" && variablesOf(one.left).size > 0),
  );
  const sizes = new Set(
    allCodeIn([allChoiceDomainsOf(model), code.filter((one) => !rules.has(one)).map((one) => sizesIn(one, limits))]),
  );
  return new Map(
    code.flatMap((one) =>
      (one.kind === "literal" || one.kind === "domain") && !sizes.has(one) ? [[placeKey(one.span), one]] : [],
    ),
  );
}

const magnitudeOf = (expr: Expr | undefined): number | boolean | undefined =>
  expr?.kind === "domain" ? cardinality(expr.of) : expr?.kind === "literal" ? expr.value : undefined;

/**
 * The narrow reading: types grow, but where `Max` or `len(Slot)` is used as a value, it is as written. Returns a
 * `Resizing.rewrite` for the sizes of `grown`, or undefined if that would change nothing.
 */
export function narrowReading(written: Model, grown: Model): ((expr: Expr) => Expr) | undefined {
  const before = new Map(
    codeOfRuns(written).flatMap((one) =>
      one.kind === "literal" || one.kind === "domain" ? [[placeKey(one.span), one]] : [],
    ),
  );
  const changed = new Map(
    [...valuesIn(grown)].filter(
      ([key, one]) => before.get(key)?.kind === one.kind && magnitudeOf(before.get(key)) !== magnitudeOf(one),
    ),
  );
  if (changed.size === 0) return undefined;
  return (expr) => {
    const key = placeKey(expr.span);
    const old = before.get(key);
    if (old?.kind !== expr.kind || magnitudeOf(changed.get(key)) !== magnitudeOf(expr)) return expr;
    return expr.kind === "domain" && old.kind === "domain" ? restricted(expr, old.of) : old;
  };
}

export interface WideReading {
  /** The given limits, and those of the types that grow with them. */
  readonly resized: readonly ResizedLimit[];
  /** The first of the given limits with which something grows. */
  readonly cause: ResizedLimit;
  rewrite(expr: Expr): Expr;
}

/**
 * The wide reading: in the actions and properties that use a resized type, each range whose end is written like that of
 * the type grows with it, unless a choice ranges over it or a property requires a value to be in it.
 * Undefined if there is no such range.
 */
export function wideReading(source: ModelSource, resized: readonly ResizedLimit[]): WideReading | undefined {
  if (resized.length === 0) return undefined;
  const { written } = source;
  const holders = [
    ...written.actions.map(({ parameters, guard, body, rounds }) => [parameters, guard, body, rounds]),
    ...written.properties.map(({ formula }) => formula),
  ].map((holder) => allCodeIn([holder, [...variablesOf(holder)].map(({ initial }) => initial.value)]));
  const chosen = new Set(allChoiceDomainsOf(written).map(({ span }) => spanText(span)));
  const limits = new Map(resized.map((one) => [limitKey(one), one]));
  const ends = new Map<string, number>();
  let cause: ResizedLimit | undefined;
  for (const limit of resized.filter(({ end }) => end === "high"))
    for (const code of holders) {
      const type = code
        .flatMap(typesUsedBy)
        .flatMap(sizedTypesIn)
        .find((one) => isDeclaredAt(one, limit));
      if (!type) continue;
      const isAlike = (text: string): boolean => withoutOffset(text) === withoutOffset(endText(type));
      const [gain, kept] = [limit.to - limit.from, new Set<Code>([...keyDomainsIn(code), ...requiredSetsOf(written)])];
      for (const one of code.filter((part) => !kept.has(part) && !chosen.has(spanText(part.span)))) {
        if ((one.kind === "range" || one.kind === "slice") && isAlike(spanText(one.high.span)))
          ends.set(placeKey(one.high.span), (constantOf(one.high) ?? limit.from) + gain);
        if (one.kind !== "domain" || one.of.kind !== "int" || !isAlike(endText(one.of))) continue;
        const other = { ...limit, ...declaredSizeOf(one.of), from: one.of.high, to: one.of.high + gain };
        for (const linked of withLinkedKeys(source, other)) cached(limits, limitKey(linked), () => linked);
      }
      if (ends.size > 0 || limits.size > resized.length) cause ??= limit;
    }
  const rewrite = (expr: Expr): Expr => {
    const end = ends.get(placeKey(expr.span));
    return end === undefined ? expr : literal(end, expr);
  };
  return cause && { resized: [...limits.values()], cause, rewrite };
}

/**
 * Names a resized type on whose size the actions may depend. A caller that cannot repeat a run in other instances does
 * not know whether a difference from the model is then a bug.
 */
export function dependedOnLimit(source: ModelSource, resized: readonly ResizedLimit[]): string | undefined {
  const { actions } = source.written;
  const maps = allCodeIn(actions.filter(({ kind }) => kind !== "crash" && kind !== "restart")).filter(
    (code) => code.kind === "mapOf",
  );
  const isCounted = (one: ResizedLimit): boolean =>
    countedDimensions(source, { raised: [], resized: [one] }, actions).length > 0 ||
    maps.some((map) => hasKeys(map, one));
  const limit =
    resized.find(isCounted) ??
    wideReading({ ...source, written: { ...source.written, properties: [] } }, resized)?.cause;
  return limit && quoted(limit.declaration);
}

const withoutOffset = (end: string): string => end.replace(/\s*[-+]\s*1$/, "");

const typesUsedBy = (code: Code): readonly Type[] =>
  code.kind === "sent" ? code.message.fields.map(({ type }) => type) : isExpr(code) ? [code.type] : [];
