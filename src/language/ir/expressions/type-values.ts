/** Lowers a type that is written in place of a set, where it denotes the set of its values. */
import { type Expression, type Name, type TypeNode, typeWrittenAs } from "../../syntax/tree.ts";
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
  const isType = (name: Name) => name.text === "Bool" || scope.names.resolve(name) !== undefined;
  const type = node.kind === "record" || node.kind === "tuple" ? typeWrittenAs(node, isType) : undefined;
  if (!type) return expression(context, scope, node, expected);
  const values = typeValues(context, scope, type);
  return context.resizing?.rewrite?.(values) ?? values;
}
