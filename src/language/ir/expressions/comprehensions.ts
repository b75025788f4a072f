/** Lowers set, map and sequence comprehensions, and `count`, `sum`, `min` and `max` over generators. */

import type { Comprehension, Expression } from "../../syntax/tree.ts";
import type { Binder, Expr } from "../model/model.ts";
import { compatible } from "../model/relations.ts";
import { cardinality } from "../model/type-facts.ts";
import { integer, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { declareLocal, type Scope } from "../names/scope.ts";
import { bindAll } from "./binders.ts";
import { condition, expression, typed } from "./expected.ts";
import { binderOver, resizedKeys } from "./resized-keys.ts";

interface BoundComprehension {
  readonly binders: Binder[];
  readonly inner: Scope;
  readonly where?: Expr;
}

function bindComprehension(context: Context, scope: Scope, comprehension: Comprehension): BoundComprehension {
  const { binders, inner } = bindAll(context, scope, comprehension.binders);
  return { binders, inner, where: comprehension.where && condition(context, inner, comprehension.where) };
}

/** In `{ k: 0 for k in 1..2 }`, the range follows the type of the keys if that is resized. */
function bindKeys(
  context: Context,
  scope: Scope,
  { key, comprehension, span }: Extract<Expression, { kind: "mapOf" }>,
  expected: Type | undefined,
): BoundComprehension {
  const bound = bindComprehension(context, scope, comprehension);
  const [only, other] = bound.binders;
  const written = key.kind === "sequence" ? key.items[0] : key;
  if (!only || other || written?.kind !== "name" || written.name !== only.local.name) return bound;
  const keys = resizedKeys(context, expected?.kind === "map" ? expected.key : only.local.type, span);
  if (!keys) return bound;
  const binder = binderOver(context, written.name, keys, only.domain.span);
  return { binders: [binder], inner: declareLocal(context, scope, comprehension.binders[0]!.name, binder.local) };
}

export function comprehensionExpression(
  context: Context,
  scope: Scope,
  node: Extract<Expression, { kind: "setOf" | "mapOf" | "sequenceOf" }>,
  expected?: Type,
): Expr {
  const { span } = node;
  const { binders, inner, where } =
    node.kind === "mapOf"
      ? bindKeys(context, scope, node, expected)
      : bindComprehension(context, scope, node.comprehension);
  switch (node.kind) {
    case "setOf": {
      const value = expression(context, inner, node.value, expected?.kind === "set" ? expected.item : undefined);
      return { kind: "setOf", value, binders, where, type: { kind: "set", item: value.type }, span };
    }
    case "mapOf": {
      const hint = expected?.kind === "map" ? expected : undefined;
      // `[k]:` means the key k, as in a map literal. This is unambiguous, because no key type consists only of
      // one-element sequences.
      const written = node.key.kind === "sequence" && node.key.items.length === 1 ? node.key.items[0]! : node.key;
      const key = expression(context, inner, written, hint?.key);
      const value = expression(context, inner, node.value, hint?.value);
      return {
        kind: "mapOf",
        key,
        value,
        binders,
        where,
        type: { kind: "map", key: hint && compatible(hint.key, key.type) ? hint.key : key.type, value: value.type },
        span,
      };
    }
    case "sequenceOf": {
      const value = expression(context, inner, node.value, expected?.kind === "seq" ? expected.item : undefined);
      return {
        kind: "sequenceOf",
        value,
        binders,
        where,
        type: { kind: "seq", item: value.type, max: maxCombinations(binders) },
        span,
      };
    }
  }
}

/** An upper bound on the number of value combinations of the binders. */
function maxCombinations(binders: readonly Binder[]): number {
  return binders.reduce(
    (product, { domain: { type }, local }) =>
      scaled(product, type.kind === "seq" || type.kind === "bag" ? type.max : cardinality(local.type)),
    1,
  );
}

/** `count(x in S where P)`, `sum(e for x in S)`, `max(e for x in S)`. */
export function aggregateExpression(
  context: Context,
  scope: Scope,
  node: Extract<Expression, { kind: "aggregate" }>,
): Expr {
  const { span } = node;

  const { binders, inner, where } = bindComprehension(context, scope, node.comprehension);
  const times = maxCombinations(binders);
  if (node.operator === "count") {
    // `count(e for x in S where P)` also counts combinations. The value of `e` is unused, but it must type-check.
    const unused = node.value && expression(context, inner, node.value);
    if (unused?.type.kind === "bool" && !(unused.kind === "literal" && unused.value))
      context.reportAmbiguity({
        rule: "type-mismatch",
        span: unused.span,
        message: "`count` ignores this condition, and also counts the cases in which it is false",
        hint: "write `count(x in S where condition)`, or `count(x in S)` for all elements",
      });
    else if (node.value && !isPlaceholder(node.value))
      context.reportAmbiguity({
        rule: "misleading-text",
        span: node.value.span,
        message: "`count` ignores this value, and counts equal values separately",
        hint: "write `count({ e for x in S })` for the distinct values, or `count(x in S)` for the elements",
      });
    return { kind: "aggregate", operator: "count", binders, where, type: integer(0, times), span };
  }
  const written = node.value ?? onlyBoundName(node.comprehension);
  if (!written) {
    context.report("syntax", span, `this \`${node.operator}\` has no operand`, {
      expected: `${node.operator}(e for x in S)`,
    });
    return context.poison(span);
  }
  const what = node.operator === "sum" ? "the summed expression" : `the operand of \`${node.operator}\``;
  const value = typed(context, inner, written, integer(0, 0), what);
  if (node.operator !== "sum") {
    const values: Expr = { kind: "setOf", value, binders, where, type: { kind: "set", item: value.type }, span };
    return { kind: "builtin", name: node.operator, arguments: [values], type: value.type, span };
  }
  const item = value.type.kind === "int" ? value.type : integer(0, 0);
  const type = integer(Math.min(0, scaled(item.low, times)), Math.max(0, scaled(item.high, times)));
  return { kind: "aggregate", operator: "sum", value, binders, where, type, span };
}

/** Whether the `e` of `count(e for …)` computes nothing. */
const isPlaceholder = (node: Expression): boolean =>
  node.kind === "tuple" ? node.items.every(isPlaceholder) : ["name", "integer", "boolean"].includes(node.kind);

/** Multiplies two bounds, either of which may be infinite. */
const scaled = (value: number, times: number): number => (value === 0 || times === 0 ? 0 : value * times);

/** The operand that `sum(x in S where P)` implies. */
function onlyBoundName({ binders: [first, ...others] }: Comprehension): Expression | undefined {
  if (!first || first.name.parts || others.length > 0) return undefined;
  return { kind: "name", name: first.name.text, span: first.name.span };
}
