/** Lowers a type that is written in place of a set, where it denotes the set of its values. */
import type { Expression, TypeNode } from "../../syntax/tree.ts";
import type { Expr } from "../model/model.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { resolveType } from "../names/type-nodes.ts";
import { expression } from "./expected.ts";

export function typeValues(context: Context, scope: Scope, node: TypeNode): Expr {
  const of = resolveType(context, scope.names, node, "this type");
  return of.kind === "never" ? context.poison(node.span) : valuesOfType(of, node);
}

export const valuesOfType = (of: Type, { span }: TypeNode): Expr => ({
  kind: "domain",
  of,
  type: { kind: "set", item: of },
  span,
});

/**
 * Lowers an expression that must be a collection. `{ a: Bool }` and `(Bool, 0..1)` are parsed as a record and a tuple,
 * but here they can only be types.
 */
export function collectionExpression(context: Context, scope: Scope, node: Expression, expected?: Type): Expr {
  const type = node.kind === "record" || node.kind === "tuple" ? asType(scope, node) : undefined;
  if (!type) return expression(context, scope, node, expected);
  const values = typeValues(context, scope, type);
  return context.resizing?.rewrite?.(values) ?? values;
}

/** Reads an expression as a type, if it has the form of one. */
function asType(scope: Scope, node: Expression): TypeNode | undefined {
  const { span } = node;
  if (node.kind === "typeValues") return node.type;
  if (node.kind === "binary" && node.operator === "..")
    return { kind: "rangeType", low: node.left, high: node.right, span };
  if (node.kind === "name") {
    const name = { text: node.name, span };
    const isType = node.name === "Bool" || scope.names.resolve(name) !== undefined;
    return isType ? { kind: "namedType", name, arguments: [], span } : undefined;
  }
  if (node.kind === "tuple") {
    const items = node.items.flatMap((item) => asType(scope, item) ?? []);
    return items.length === node.items.length ? { kind: "tupleType", items, span } : undefined;
  }
  if (node.kind !== "record") return undefined;
  const fields = node.fields.flatMap(({ name, value }) => {
    const type = asType(scope, value);
    return type ? [{ name, type }] : [];
  });
  return fields.length === node.fields.length ? { kind: "recordType", fields, span } : undefined;
}
