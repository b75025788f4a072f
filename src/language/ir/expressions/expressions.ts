/**
 * Lowers syntax tree expressions to typed expressions.
 * Type inference is bidirectional. The expected type selects among constructors with the same name, and gives `{}`,
 * `[]` and `None` their element type; everything else is inferred bottom-up. An error is reported once and produces an
 * expression of type `never`, which is compatible with every type.
 */

import { type Diagnostic, spanText } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { literalOf } from "../model/builders.ts";
import type { Expr } from "../model/model.ts";
import { join } from "../model/relations.ts";
import { bool, fieldNamed, never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { reportRestrictedRead, type Scope } from "../names/scope.ts";
import { fieldExpression, indexExpression, openSlice, withExpression } from "./access.ts";
import { bindAll } from "./binders.ts";
import { callExpression } from "./calls.ts";
import { aggregateExpression, comprehensionExpression } from "./comprehensions.ts";
import { checkCommonType, condition, expression, itemList, lowerPair, mismatch, mismatchKind } from "./expected.ts";
import { foldExpression, letExpression } from "./locals.ts";
import { mapLiteral } from "./map-literals.ts";
import { sentExpression } from "./messages.ts";
import { nameExpression, typeLevelName } from "./name-expressions.ts";
import { binaryExpression, unaryExpression } from "./operators.ts";
import { caseOf, lowerMatch } from "./patterns.ts";
import { typeValues } from "./type-values.ts";

/** Lowers `node` by dispatching on its kind. The individual forms call back to this function through the context. */
export function lowerExpression(context: Context, scope: Scope, node: Expression, expected?: Type): Expr {
  const { span } = node;
  switch (node.kind) {
    case "paren":
      return expression(context, scope, node.inner, expected);
    case "integer":
      return literalOf(node.value, span);
    case "boolean":
      return literalOf(node.value, span);
    case "name":
      return (node.isBound ? typeLevelName : nameExpression)(context, scope, node.name, span, expected);
    case "unary":
      return unaryExpression(context, scope, node);
    case "binary":
      return binaryExpression(context, scope, node, expected);
    case "junction": {
      const operands = node.items.map((item) => condition(context, scope, item));
      return operands.length === 1 && operands[0]
        ? operands[0]
        : { kind: "logic", operator: node.operator, operands, type: bool, span };
    }
    case "is":
      return isExpression(context, scope, node);
    case "at":
      return atExpression(context, scope, node);
    case "quantifier": {
      const { binders, inner } = bindAll(context, scope, node.binders);
      const body = condition(context, inner, node.body);
      return { kind: "quantifier", quantifier: node.quantifier, binders, body, type: bool, span };
    }
    case "choose": {
      const { binders, inner } = bindAll(context, scope, [node.binder], expected);
      const [binder] = binders;
      if (!binder) return context.poison(span);
      const where = node.where && condition(context, inner, node.where);
      return { kind: "choose", binder, where, type: binder.local.type, span };
    }
    case "if": {
      const test = condition(context, scope, node.condition);
      const [then, otherwise] = lowerPair(context, scope, node.then, node.otherwise, expected);
      if (!checkCommonType(context, then, otherwise, "the two branches of `if`", span)) return context.poison(span);
      return { kind: "if", condition: test, then, otherwise, type: join(then.type, otherwise.type), span };
    }
    case "match":
      return matchExpression(context, scope, node, expected);
    case "letIn":
      return letExpression(context, scope, node, expected);
    case "fold":
      return foldExpression(context, scope, node, expected);
    case "openSlice":
      return openSlice(context, scope, node);
    case "sent":
      return sentExpression(context, scope, node);
    case "aggregate":
      return aggregateExpression(context, scope, node);
    case "tuple": {
      const hints = expected?.kind === "tuple" ? expected.items : [];
      const items = node.items.map((item, i) => expression(context, scope, item, hints[i]));
      return { kind: "tuple", items, type: { kind: "tuple", items: items.map((item) => item.type) }, span };
    }
    case "typeValues":
      return typeValues(context, scope, node.type);
    case "set": {
      const record = expected?.kind === "record" ? asShorthandRecord(node, expected) : undefined;
      if (record) return lowerExpression(context, scope, record, expected);
      const hint = expected?.kind === "set" || expected?.kind === "bag" ? expected.item : undefined;
      const errorsBefore = context.diagnostics.length;
      const { items, type } = itemList(context, scope, node.items, hint, "this set element");
      if (!hint && reportRecordReadAsSet(context, node, items, errorsBefore)) return context.poison(span);
      // `{a, a, b}` is a bag if a bag is expected, and otherwise a set.
      if (expected?.kind === "bag")
        return { kind: "set", items, type: { kind: "bag", item: type, max: items.length }, span };
      return { kind: "set", items, type: { kind: "set", item: type }, span };
    }
    case "sequence": {
      const hint = expected?.kind === "seq" ? expected.item : undefined;
      const { items, type } = itemList(context, scope, node.items, hint, "this sequence element");
      return { kind: "sequence", items, type: { kind: "seq", item: type, max: items.length }, span };
    }
    case "record": {
      const hints = expected?.kind === "record" ? expected.fields : [];
      const seen = new Set<string>();
      const fields = node.fields.map((field, at) => {
        const { text } = field.name;
        if (seen.has(text)) context.report("duplicate-name", field.name.span, `the field \`${text}\` is given twice`);
        seen.add(text);
        const hint = fieldNamed(hints, text, at)?.type;
        return { name: text, value: expression(context, scope, field.value, hint) };
      });
      return {
        kind: "record",
        fields,
        type: {
          kind: "record",
          fields: fields.map(({ name, value }, at) =>
            context.withSpan({ name, type: value.type }, node.fields[at]!.name.span),
          ),
        },
        span,
      };
    }
    case "map":
      return mapLiteral(context, scope, node, expected);
    case "setOf":
    case "mapOf":
    case "sequenceOf":
      return comprehensionExpression(context, scope, node, expected);
    case "field":
      return fieldExpression(context, scope, node);
    case "index":
      return indexExpression(context, scope, node);
    case "call":
      return callExpression(context, scope, node, expected);
    case "with":
      return withExpression(context, scope, node, expected);
    default:
      return unreachable(node);
  }
}

/** Replaces the errors for `{ a, b }`, where these variables have different types, with one that suggests a record. */
function reportRecordReadAsSet(
  context: Context,
  node: Extract<Expression, { kind: "set" }>,
  items: readonly Expr[],
  errorsBefore: number,
): boolean {
  const errors = context.diagnostics.slice(errorsBefore);
  const names = node.items.flatMap((item) => (item.kind === "name" ? item.name : []));
  const isOfNames =
    names.length === items.length && !items.some(({ kind }) => kind === "construct" || kind === "member");
  const isOfItem = ({ rule, span }: Diagnostic): boolean =>
    rule === "type-mismatch" && items.some((one) => one.span === span);
  if (!isOfNames || errors.length === 0 || !errors.every(isOfItem)) return false;
  context.rollBack(errorsBefore);
  context.report("type-mismatch", node.span, "this is read as a set, but its elements have different types", {
    hint: `for a record, write \`{ ${names.map((name) => `${name}: ${name}`).join(", ")} }\``,
  });
  return true;
}

/** Reads `{ a, b }` as a record, if the names are the fields of the expected record type. */
function asShorthandRecord(
  { items, span }: Extract<Expression, { kind: "set" }>,
  expected: Extract<Type, { kind: "record" }>,
): Expression | undefined {
  const fields = items.flatMap((value) => {
    // In a component, linking has qualified the name that is written.
    const text = value.kind === "name" && (value.span.component ? spanText(value.span) : value.name);
    return text && expected.fields.some(({ name }) => name === text) ? { name: { text, span: value.span }, value } : [];
  });
  return fields.length > 0 && fields.length === items.length ? { kind: "record", fields, span } : undefined;
}

function matchExpression(
  context: Context,
  scope: Scope,
  node: Extract<Expression, { kind: "match" }>,
  expected?: Type,
): Expr {
  let type: Type = never;
  return lowerMatch(context, scope, node, {
    body: ({ value }, inner) => {
      const body = expression(context, inner, value, expected ?? (type.kind === "never" ? undefined : type));
      if (context.fits(type, body.type)) type = join(type, body.type);
      else mismatch(context, body, type, "this `match` arm");
      return body;
    },
    match: (subject, arms): Expr =>
      subject.type.kind === "never" ? subject : { kind: "match", subject, arms, type, span: node.span },
  });
}

function isExpression(context: Context, scope: Scope, node: Extract<Expression, { kind: "is" }>): Expr {
  const operand = expression(context, scope, node.operand);
  const caseIndex = caseOf(context, operand, node.case);
  return { kind: "is", operand, caseIndex: caseIndex ?? 0, type: bool, span: node.span };
}

/**
 * `p at b`: whether p's task that has a step b is at that step. Every task has `done`, so `p at done` means that all
 * are done.
 */
function atExpression(context: Context, scope: Scope, node: Extract<Expression, { kind: "at" }>): Expr {
  const owner = expression(context, scope, node.operand);
  const kind = owner.type.kind === "process" && owner.type.kinds.length === 1 ? owner.type.kinds[0] : undefined;
  if (!kind) {
    mismatchKind(context, owner, "a process of a single type");
    return context.poison(node.span, owner);
  }
  const stepTests: Expr[] = [];
  for (const variable of scope.names.hidden.controls.get(kind) ?? []) {
    if (variable.type.kind !== "variant") continue;
    const caseIndex = variable.type.cases.findIndex((one) => one.name === node.label.text);
    if (caseIndex < 0) continue;
    scope.usage?.variables.add(variable);
    if (!variable.sharedTask) {
      const own = owner.kind === "self";
      if (scope.usage) scope.usage[own ? "ownPrivate" : "otherPrivate"] ??= variable;
      if (!own && scope.reads === "own")
        reportRestrictedRead(context, scope, {
          rule: "private-field",
          span: node.span,
          message: "code cannot read the task step of another process",
          hint: `declare it as \`shared task ${variable.name}\``,
        });
    }
    const read: Expr = { kind: "read", variable, owner, type: variable.type, span: node.span };
    stepTests.push({ kind: "is", operand: read, caseIndex, type: bool, span: node.span });
  }
  if (stepTests.length > 1) return { kind: "logic", operator: "and", operands: stepTests, type: bool, span: node.span };
  if (stepTests[0]) return stepTests[0];
  context.report("unknown-name", node.label.span, `${kind.name} has no step \`${node.label.text}\` in its tasks`);
  return context.poison(node.span);
}
