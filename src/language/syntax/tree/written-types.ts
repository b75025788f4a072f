/** Reads expressions as types, where the grammar allows only expressions. */
import type { Expression, TypeNode } from "./expressions.ts";
import type { Name } from "./names.ts";

/** The type that `node` has the form of, if it has one. `isType` says which names are those of types. */
export function typeWrittenAs(node: Expression, isType: (name: Name) => boolean): TypeNode | undefined {
  const { span } = node;
  if (node.kind === "typeValues") return node.type;
  if (node.kind === "binary" && node.operator === "..")
    return { kind: "rangeType", low: node.left, high: node.right, span };
  if (node.kind === "name") {
    const name = { text: node.name, span };
    return isType(name) ? { kind: "namedType", name, arguments: [], span } : undefined;
  }
  if (node.kind === "tuple") {
    const items = node.items.flatMap((item) => typeWrittenAs(item, isType) ?? []);
    return items.length === node.items.length ? { kind: "tupleType", items, span } : undefined;
  }
  if (node.kind !== "record") return undefined;
  const fields = node.fields.flatMap(({ name, value }) => {
    const type = typeWrittenAs(value, isType);
    return type ? [{ name, type }] : [];
  });
  return fields.length === node.fields.length ? { kind: "recordType", fields, span } : undefined;
}
