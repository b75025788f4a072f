/**
 * Lowers access to the components of values: fields of records, variants and processes, elements of maps and sequences,
 * slices, and `with` updates.
 */

import {
  closest,
  didYouMean,
  foreignWordHint,
  type Guidance,
  replace,
  type Span,
  spanText,
} from "../../../base/source/index.ts";
import type { Expression, Setting } from "../../syntax/tree.ts";
import { literalOf } from "../model/builders.ts";
import type { Expr, PathStep } from "../model/model.ts";
import { widenAt } from "../model/paths.ts";
import { includes, join, showType } from "../model/relations.ts";
import { isOrderedType } from "../model/type-facts.ts";
import { type Field, integer, never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { findLocal, type Scope } from "../names/scope.ts";
import { defineExpression } from "./defines.ts";
import { coerce, expression, mismatchKind, typed } from "./expected.ts";
import { ghostFieldOfMessage } from "./ghost-fields.ts";
import { nameExpression, qualifierOf, scopeIn, variableExpression, withSpan } from "./name-expressions.ts";

export function fieldExpression(context: Context, scope: Scope, node: Extract<Expression, { kind: "field" }>): Expr {
  const home = qualifierOf(context, scope, node);
  if (home === "withheld") return context.poison(node.span);
  if (home)
    return withSpan(
      context,
      nameExpression(context, scopeIn(scope, home), node.field.text, node.field.span),
      node.span,
    );
  const ghost = ghostFieldOfMessage(context, scope, node);
  if (ghost) return ghost;
  const object = expression(context, scope, node.object);
  const { text, span } = node.field;
  const { type } = object;
  context.listener?.field(span, type);
  if (type.kind === "process") return memberField(context, scope, object, text, node);
  if (type.kind === "option" && text === "value")
    return { kind: "valueOf", option: object, type: type.item, span: node.span };
  if (caseFields(type).some(({ name }) => name === text)) return caseField(context, object, node);
  // `msg` stands for a record of the declared fields if the message also has generated ones or ghosts. Only one of them is read.
  const isProjection = node.object.kind === "name" && findLocal(scope, node.object.name)?.standsFor?.kind === "record";
  const projected = isProjection && object.kind === "record" && object.fields.find(({ name }) => name === text)?.value;
  if (projected && projected.kind === "field")
    return { ...projected, record: { ...projected.record, span: object.span }, span: node.span };
  const part = partType(type, text);
  if (part) return { kind: "field", record: object, name: text, type: part, span: node.span };
  if (type.kind !== "never") {
    const known =
      type.kind === "record"
        ? type.fields.map((field) => field.name)
        : type.kind === "tuple"
          ? type.items.map((_, i) => String(i))
          : [...new Set(caseFields(type).map(({ name }) => name))];
    const near = closest(text, known);
    context.report("unknown-field", span, `${showType(type, false)} has no field \`${text}\``, {
      ...(known.length > 0 ? { expected: known.join(", ") } : {}),
      ...(sizeGuidance(type, node) ?? didYouMean(near, span) ?? { hint: missingFieldHint(type, text) }),
    });
  }
  return context.poison(node.span, object);
}

const caseFields = (type: Type): readonly Field[] =>
  type.kind === "variant" ? type.cases.flatMap(({ fields }) => fields) : [];

/** A field of a variant, such as `turn.mode`, which reads it from whichever case has that field. */
function caseField(context: Context, operand: Expr, { field, span }: Extract<Expression, { kind: "field" }>): Expr {
  const types = caseFields(operand.type).flatMap(({ name, type }) => (name === field.text ? [type] : []));
  if (types.every((type) => context.fits(types[0]!, type)))
    return { kind: "caseField", operand, name: field.text, type: types.reduce(join), span };
  context.report(
    "type-mismatch",
    field.span,
    `\`${field.text}\` has different types in the cases of ${showType(operand.type)}`,
    {
      found: [...new Set(types.map((type) => showType(type)))].join(" and "),
      hint: "use `match` to distinguish the cases, or give the fields different names",
    },
  );
  return context.poison(span);
}

/** Whether a field of this name would be the size of a collection in another language. */
const isSizeName = (name: string): boolean => /^(?:length|size|len|count)$/i.test(name);

/** The hint for `q.length`. */
function sizeGuidance(
  type: Type,
  { object, field, span }: Extract<Expression, { kind: "field" }>,
): Guidance | undefined {
  if (!isSizeName(field.text) || !["seq", "set", "bag", "map"].includes(type.kind)) return undefined;
  const call = `len(${spanText(object.kind === "paren" ? object.inner.span : object.span)})`;
  return { hint: `write \`${call}\``, fix: replace(span, call) };
}

/** A hint for a field access on an option or a set of processes. */
function missingFieldHint(type: Type, field: string): string | undefined {
  if (type.kind === "option") return "use `.value` to get the content of an option";
  if (type.kind === "record" && /^(?:from|sender|src)$/.test(field)) return foreignWordHint("sender", "value");
  if (type.kind !== "set" || type.item.kind !== "process") return undefined;
  return `access the field of a single process: \`∀ p ∈ ${showType(type.item)}: p.${field} …\``;
}

/** The type of a record field or tuple component. Tuple components are numbered from 0. */
function partType(type: Type, name: string): Type | undefined {
  if (type.kind === "record") return type.fields.find((field) => field.name === name)?.type;
  if (type.kind === "tuple") return /^\d+$/.test(name) ? type.items[Number(name)] : undefined;
  return undefined;
}

/** `p.field` and `p.define`. */
function memberField(
  context: Context,
  scope: Scope,
  owner: Expr,
  name: string,
  node: Extract<Expression, { kind: "field" }>,
): Expr {
  const kinds = owner.type.kind === "process" ? owner.type.kinds : [];
  const [kind] = kinds;
  if (!kind || kinds.length > 1) {
    context.report(
      "ambiguous-process",
      node.span,
      `cannot access \`${name}\`, because the process may be any of ${showType(owner.type)}`,
    );
    return context.poison(node.span);
  }
  const variable = scope.names.fieldOf(kind, name);
  if (variable) return variableExpression(context, scope, variable, node.span, owner);
  const define = scope.names.processDefines.get(kind)?.get(name);
  if (define) return defineExpression(context, scope, define, owner, [], node.span);
  const known = [
    ...(scope.names.fields.get(kind)?.keys() ?? []),
    ...(scope.names.processDefines.get(kind)?.keys() ?? []),
  ];
  const near = closest(name, known);
  context.report("unknown-field", node.field.span, `${kind.name} has no field \`${name}\``, {
    ...(known.length > 0 ? { expected: known.join(", ") } : {}),
    ...didYouMean(near, node.field.span),
  });
  return context.poison(node.span);
}

export function indexExpression(context: Context, scope: Scope, node: Extract<Expression, { kind: "index" }>): Expr {
  const { span } = node;
  const ordered = memberType(context, scope, node.object);
  if (ordered) {
    const index = typed(context, scope, node.index, integer(0, 0), "an index");
    return { kind: "builtin", name: "memberAt", arguments: [index], type: ordered, span };
  }
  const collection = expression(context, scope, node.object);
  const { type } = collection;
  if (node.index.kind === "binary" && node.index.operator === ".." && type.kind === "seq") {
    const low = typed(context, scope, node.index.left, integer(0, 0), "an index");
    const high = typed(context, scope, node.index.right, integer(0, 0), "an index");
    return { kind: "slice", sequence: collection, low, high, type, span };
  }
  const key = keyType(type);
  if (!key) {
    mismatchKind(context, collection, "a map, a sequence, a bag or an ordered type");
    return context.poison(span, collection);
  }
  const index = typed(context, scope, node.index, key, type.kind === "seq" ? "an index" : "a key");
  return { kind: "index", collection, index, type: valueType(type), span };
}

/** An index beyond any sequence, even one that outgrows its declared capacity while a log is validated. */
const lastIndex = 2 ** 30;

/** `q[low..]` and `q[..high]`. */
export function openSlice(context: Context, scope: Scope, node: Extract<Expression, { kind: "openSlice" }>): Expr {
  const { span } = node;
  const sequence = expression(context, scope, node.object);
  const end = (given: Expression | undefined, otherwise: number) =>
    given ? typed(context, scope, given, integer(0, 0), "an index") : literalOf(otherwise, span);
  const [low, high] = [end(node.low, 1), end(node.high, lastIndex)];
  if (sequence.type.kind === "seq") return { kind: "slice", sequence, low, high, type: sequence.type, span };
  mismatchKind(context, sequence, "a sequence");
  return context.poison(span, sequence);
}

function keyType(type: Type): Type | undefined {
  if (type.kind === "map") return type.key;
  if (type.kind === "seq") return integer(1, type.max);
  if (type.kind === "bag") return type.item;
  return undefined;
}

function valueType(type: Type): Type {
  if (type.kind === "map") return type.value;
  if (type.kind === "seq") return type.item;
  return type.kind === "bag" ? integer(0, type.max) : never;
}

/** For `Node[i]`, the member type that `node` names. Undefined if it is not a process type or symmetric type. */
function memberType(context: Context, scope: Scope, node: Expression): Type | undefined {
  if (node.kind !== "name" || scope.names.seenBy(node.name, node.span).isTaken(node.name, scope.self)) return undefined;
  const type = scope.names.resolve({ text: node.name, span: node.span });
  if (type?.kind !== "process" && type?.kind !== "symmetric") return undefined;
  if (!isOrderedType(type)) {
    context.report("unordered", node.span, `the members of ${node.name} are unordered, so they cannot be indexed`, {
      hint: `declare ${node.name} \`ordered\``,
    });
  }
  return type;
}

/**
 * Lowers one field or index access on a value of `type`, and returns the path step and its type. Also used for
 * assignment targets.
 */
export function stepInto(
  context: Context,
  scope: Scope,
  type: Type,
  part: Expression | string,
  span: Span,
): { step: PathStep; type: Type } | undefined {
  if (typeof part === "string") {
    const inner = partType(type, part);
    if (inner) return { step: { kind: "field", name: part, span }, type: inner };
    if (caseFields(type).some(({ name }) => name === part))
      context.report(
        "unknown-field",
        span,
        `cannot assign to \`${part}\`, because it is a field of a case of ${showType(type)}`,
        {
          hint: "assign a whole new value, including its case",
        },
      );
    else if (type.kind !== "never")
      context.report("unknown-field", span, `${showType(type, false)} has no field \`${part}\``);
    return undefined;
  }
  const key = type.kind === "bag" ? undefined : keyType(type);
  if (!key) {
    if (type.kind !== "never")
      context.report("type-mismatch", span, `cannot assign to an element of ${showType(type, false)}`, {
        expected: "a map or a sequence",
      });
    return undefined;
  }
  const index = typed(context, scope, part, key, type.kind === "seq" ? "an index" : "a key");
  return { step: { kind: "index", index, span }, type: valueType(type) };
}

/** `r with { f: e }`, `m with { [k]: e }`, `r with { f.g: e }`. */
export function withExpression(
  context: Context,
  scope: Scope,
  node: Extract<Expression, { kind: "with" }>,
  expected?: Type,
): Expr {
  const base = expression(context, scope, node.object, expected);
  let { type } = base;
  let isComplete = true;
  const changes: { path: PathStep[]; value: Expr }[] = [];
  for (const setting of node.settings) {
    const change = lowerUpdate(context, scope, base.type, setting);
    if (!change) {
      isComplete = false;
      continue;
    }
    changes.push({ path: change.path, value: change.value });
    type = widenAt(type, change.path, change.value.type, join);
  }
  if (!isComplete) return context.poison(node.span, base);
  return { kind: "with", base, changes, type, span: node.span };
}

function lowerUpdate(
  context: Context,
  scope: Scope,
  base: Type,
  setting: Setting,
): { path: PathStep[]; value: Expr } | undefined {
  const parts: readonly (Expression | string)[] =
    setting.target.kind === "key" ? [setting.target.key] : setting.target.names.map((name) => name.text);
  let type = base;
  const path: PathStep[] = [];
  for (const [at, part] of parts.entries()) {
    if (setting.target.kind === "path") context.listener?.field(setting.target.names[at]!.span, type);
    const next = stepInto(context, scope, type, part, setting.span);
    if (!next) return undefined;
    path.push(next.step);
    type = next.type;
  }
  const value = typed(context, scope, setting.value, type, "the new value");
  // The copy is not stored, so its type widens to fit the new value. Only the key type of a map cannot widen.
  const both = join(type, value.type);
  const canGrow = includes(both, type) && includes(both, value.type);
  context.sizes?.requireSameKeys(type, value.type, value.span);
  return {
    path,
    value: context.fits(type, value.type) && canGrow ? value : coerce(context, value, type, "the new value", false),
  };
}
