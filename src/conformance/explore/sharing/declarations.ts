/** Finds the variables that parts of a JavaScript syntax tree declare. */
import type { AnyNode } from "acorn";

/** The variables that a pattern binds or assigns. */
export function namesIn(node: AnyNode | null | undefined): readonly string[] {
  switch (node?.type) {
    case "Identifier":
      return [node.name];
    case "ObjectPattern":
      return node.properties.flatMap((one) => namesIn(one.type === "Property" ? one.value : one));
    case "ArrayPattern":
      return node.elements.flatMap(namesIn);
    case "RestElement":
      return namesIn(node.argument);
    case "AssignmentPattern":
      return namesIn(node.left);
    default:
      return [];
  }
}

/** The variables that a function, a block or a loop declares directly. A `var` counts only for its own block. */
export function declaredBy(node: AnyNode): readonly string[] {
  if ("params" in node) return node.params.flatMap(namesIn);
  if (node.type === "CatchClause") return namesIn(node.param);
  if (node.type === "BlockStatement") return node.body.flatMap(declaredIn);
  if (node.type === "ForStatement") return declaredIn(node.init);
  return node.type === "ForOfStatement" || node.type === "ForInStatement" ? declaredIn(node.left) : [];
}

function declaredIn(node: AnyNode | null | undefined): readonly string[] {
  if (node?.type === "VariableDeclaration") return node.declarations.flatMap(({ id }) => namesIn(id));
  return node?.type === "FunctionDeclaration" || node?.type === "ClassDeclaration" ? namesIn(node.id) : [];
}
