/** Reads the lists of names in a fault's settings. */
import type { Span } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import type { Context } from "./context.ts";

/** The names in `Server`, `{Server, Client}` or `Server ∪ Client`. */
export function nameList(node: Expression): { readonly text: string; readonly span: Span }[] {
  switch (node.kind) {
    case "name":
      return [{ text: node.name, span: node.span }];
    case "paren":
      return nameList(node.inner);
    case "set":
      return node.items.flatMap(nameList);
    case "binary":
      return node.operator === "union"
        ? [...nameList(node.left), ...nameList(node.right)]
        : [{ text: "", span: node.span }];
    default:
      // Nothing has the empty name, so `named` reports an error.
      return [{ text: "", span: node.span }];
  }
}

export function named<T>(
  context: Context,
  table: ReadonlyMap<string, T>,
  name: { readonly text: string; readonly span: Span },
  what: string,
): T[] {
  const found = table.get(name.text);
  if (found) return [found];
  context.report("unknown-name", name.span, `this is not the name of a ${what}`, {
    expected: [...table.keys()].join(", ") || `a declared ${what}`,
  });
  return [];
}
