/** Reads the arguments of calls from a file's text, without running it. */
import type { Node } from "@babel/types";
import { parseFile } from "./syntax.ts";
import { keyOf, nameOf, stringOf } from "./tree.ts";

export interface LiteralCall {
  /** Each argument as data. A part that is not a literal is undefined. */
  readonly arguments: readonly unknown[];
  /** The first argument of the nearest call around it that starts with a text, such as the title of a test. */
  readonly title: string | undefined;
}

/** Returns the calls of the function with this name, or undefined if the file cannot be parsed. */
export function literalCalls(text: string, filename: string, name: string): readonly LiteralCall[] | undefined {
  return parseFile(text, filename)?.paths.flatMap(({ node, parent }) => {
    if (node.type !== "CallExpression" || nameOf(node.callee) !== name) return [];
    let title: string | undefined;
    for (let at = parent; title === undefined && at.parent !== at; at = at.parent)
      if (at.node.type === "CallExpression") title = stringOf(at.node.arguments[0]);
    return { arguments: node.arguments.map(dataOf), title };
  });
}

function dataOf(node: Node | null): unknown {
  if (node?.type === "ArrayExpression") return node.elements.map(dataOf);
  if (node?.type === "ObjectExpression")
    return Object.fromEntries(
      node.properties.flatMap((one) => (one.type === "ObjectProperty" ? [[keyOf(one), dataOf(one.value)]] : [])),
    );
  return node?.type === "NumericLiteral" || node?.type === "BooleanLiteral" ? node.value : stringOf(node ?? undefined);
}
