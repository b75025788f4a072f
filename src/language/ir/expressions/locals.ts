/** Lowers `let … in` and `fold`, and the definitions of locals that they share with statements. */
import type { Span } from "../../../base/source/index.ts";
import type { Expression, LocalDefinition } from "../../syntax/tree.ts";
import { isTemporal } from "../model/mentions.ts";
import type { Binder, Expr, Local, PathStep } from "../model/model.ts";
import { widenAt } from "../model/paths.ts";
import { includes, join, showType } from "../model/relations.ts";
import { hasInterchangeable, sizeOf } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { Inference } from "../names/inference.ts";
import { declareLocal, type Scope } from "../names/scope.ts";
import { resolveType } from "../names/type-nodes.ts";
import { bindAll } from "./binders.ts";
import { coerce, condition, expression, typed } from "./expected.ts";
import { bindingsOf } from "./map-joins.ts";

/** Lowers `x = e` or `x: T = e`. The local is not yet in scope. */
export function localDefinition(
  context: Context,
  scope: Scope,
  node: LocalDefinition,
  expected?: Type,
): { local: Local; value: Expr } {
  const { text } = node.name;
  const declared = node.type && resolveType(context, scope.names, node.type, text);
  const raw = declared
    ? typed(context, scope, node.value, declared, `\`${text}\``)
    : expression(context, scope, node.value, expected);
  const value = declared ? coerce(context, raw, declared, `\`${text}\``, includes(declared, raw.type)) : raw;
  const local = context.local(text, declared ?? value.type);
  context.bindings.set(local.id, { values: [value] });
  return { local, value };
}

export function letExpression(
  context: Context,
  scope: Scope,
  node: Extract<Expression, { kind: "letIn" }>,
  expected?: Type,
): Expr {
  const { span } = node;
  const { local, value } = localDefinition(context, scope, node.local);
  const { bindings, named } = bindingsOf(context, local, value);
  const body = expression(context, declareLocal(context, scope, node.local.name, named), node.body, expected);
  return bindings.reduceRight((inner: Expr, one) => letIn(one.local, one.value, inner, span), body);
}

function letIn(local: Local, value: Expr, body: Expr, span: Span): Expr {
  if (!isTemporal(body) || isTemporal(value)) return { kind: "letIn", local, value, body, type: body.type, span };
  // Like a quantified name, the local keeps its value in later states.
  const domain: Expr = { kind: "set", items: [value], type: { kind: "set", item: value.type }, span: value.span };
  return {
    kind: "quantifier",
    quantifier: "forall",
    isLet: true,
    binders: [{ local, domain }],
    body,
    type: body.type,
    span,
  };
}

/** Lowers the code at `span` in a scope that infers types. Nested code shares the passes of the outermost. */
export function withInference<T>(context: Context, scope: Scope, span: Span, lower: (inner: Scope) => T): T {
  const inference = new Inference();
  return inference.run(context, span, () => lower({ ...scope, inference, repeats: 1 }));
}

/** The scope of code that runs once for each combination of the binders. */
export const repeated = (scope: Scope, binders: readonly Binder[]): Scope => ({
  ...scope,
  repeats: binders.reduce((product, { domain }) => product * Math.max(1, sizeOf(domain.type)), scope.repeats ?? 1),
});

/** The part of a `var` or an accumulator that gets a new value. */
export interface LocalPlace {
  readonly local: Local;
  readonly path: readonly PathStep[];
  readonly type: Type;
}

/** Converts `value` for an assignment. It is checked against a declared type, while an inferred type grows to fit. */
export function assignedValue(
  context: Context,
  { inference, repeats = 1 }: Scope,
  { local, path, type }: LocalPlace,
  value: Expr,
): Expr {
  const what = `the new value of \`${local.name}\``;
  const both = join(type, value.type);
  // The key type of a map cannot grow.
  const canGrow = context.fits(type, value.type) && includes(both, type) && includes(both, value.type);
  if (inference?.infers(local)) context.sizes?.requireSameKeys(type, value.type, value.span);
  if (!canGrow || !inference?.infers(local)) return coerce(context, value, type, what, includes(type, value.type));
  const binding = context.bindings.get(local.id);
  if (path.length === 0 && binding && "values" in binding) binding.values.push(value);
  if (!inference.assign(local, widenAt(local.type, path, value.type, join), repeats))
    context.report("type-mismatch", value.span, `the type of \`${local.name}\` would contain itself`, {
      hint: `declare its type: \`${local.name}: Type = …\``,
    });
  return value;
}

export function foldExpression(
  context: Context,
  scope: Scope,
  node: Extract<Expression, { kind: "fold" }>,
  expected?: Type,
): Expr {
  const { comprehension, span } = node;
  if (!scope.inference)
    return withInference(context, scope, span, (inner) => foldExpression(context, inner, node, expected));
  const { local: first, value: initial } = localDefinition(context, scope, node.local, expected);
  const local = node.local.type ? first : scope.inference.declare(node.local.name, first);
  const { binders, inner: bound } = bindAll(context, scope, comprehension.binders);
  for (const {
    domain,
    local: { type },
  } of binders)
    if (domain.type.kind !== "seq" && hasInterchangeable(type))
      context.report(
        "unordered",
        domain.span,
        `\`fold\` needs an order, but the values of ${showType(type, false)} have none`,
        {
          hint: "fold over a sequence, or use `sum`, `count`, `min`, `max` or a set comprehension",
        },
      );
  const inner = declareLocal(context, repeated(bound, binders), node.local.name, local);
  const where = comprehension.where && condition(context, inner, comprehension.where);
  const { type } = local;
  const body = assignedValue(context, inner, { local, path: [], type }, expression(context, inner, node.body, type));
  return { kind: "fold", local, initial, binders, where, body, type, span };
}
