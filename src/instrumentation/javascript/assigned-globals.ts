/** Finds the global variables that a file visibly assigns. Callers must observe the others at run time. */
import type { Node } from "@babel/types";
import type { Syntax } from "./syntax.ts";
import { isMember, keyOf } from "./tree.ts";

/** The variables through which code reaches the global object. */
export const globalObjectNames: readonly string[] = ["globalThis", "global", "self", "window"];

/** Returns `client` for `globalThis.client ??= …`, and also for `const holder = globalThis; holder.client = …`. */
export function assignedGlobals(syntax: Syntax): readonly string[] {
  const { paths, references, assigned } = syntax;
  const known = new Set(
    references.flatMap((one) => (!one.scope && globalObjectNames.includes(one.name) ? one.node : [])),
  );
  if (known.size === 0) return [];
  const declarations = new Map(references.map((one) => [one.node, syntax.declarationOf(one)]));
  const variableOf = (node: Node): Node => declarations.get(node) ?? node;

  function isGlobal(node: Node): boolean {
    if (node.type === "AssignmentExpression") return isGlobal(node.right);
    if (node.type === "LogicalExpression") return isGlobal(node.left) || isGlobal(node.right);
    if (node.type === "ConditionalExpression") return isGlobal(node.consequent) || isGlobal(node.alternate);
    return known.has(variableOf(node));
  }

  for (const { node } of paths) {
    if (node.type === "VariableDeclarator" && node.init && isGlobal(node.init)) known.add(node.id);
    if (node.type === "AssignmentExpression" && isGlobal(node.right)) known.add(variableOf(node.left));
  }
  return [...assigned].flatMap((node) => (isMember(node) && isGlobal(node.object) ? (keyOf(node) ?? []) : []));
}
