/** Navigates Babel's syntax trees. */
import type { MemberExpression, Node, OptionalMemberExpression } from "@babel/types";

/** A half-open range of offsets. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** A node whose fields are read by name, for code that treats many types of node alike. */
export interface SyntaxNode extends Range {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A node with its ancestors. The program is its own parent. */
export interface Path {
  readonly node: Node;
  readonly parent: Path;
}

export const contains = (outer: Range, inner: Range): boolean => outer.start <= inner.start && inner.end <= outer.end;

export function childrenOf<Tree extends Node | SyntaxNode>(node: Tree): readonly Tree[] {
  const children: Tree[] = [];
  for (const value of Object.values(node))
    if (Array.isArray(value)) {
      for (const item of value) if (item?.type) children.push(item);
    } else if (value?.type) children.push(value);
  return children;
}

export const isMember = (node: Node): node is MemberExpression | OptionalMemberExpression =>
  node.type === "MemberExpression" || node.type === "OptionalMemberExpression";

/** The value of a string, or of a template without placeholders. */
export function stringOf(node: Node | undefined): string | undefined {
  if (node?.type === "StringLiteral") return node.value;
  return node?.type === "TemplateLiteral" && node.quasis.length === 1
    ? (node.quasis[0]!.value.cooked ?? "")
    : undefined;
}

/** The property that a node accesses or defines: `b` for `a.b`, `a["b"]` and `{ b: 1 }`, but undefined for `a[b]`. */
export function keyOf(node: Node): string | undefined {
  const key = isMember(node) ? node.property : "key" in node ? node.key : undefined;
  if (key?.type === "PrivateName") return `#${key.id.name}`;
  return key?.type === "Identifier" && !("computed" in node && node.computed) ? key.name : stringOf(key);
}

/** The name of a variable, or of the property that a node accesses or defines. */
export const nameOf = (node: Node): string | undefined => (node.type === "Identifier" ? node.name : keyOf(node));

/** Whether an expression is the `a` of `a.b` or `a[b]`. */
export const isObjectOfMember = ({ node, parent }: Path): boolean =>
  isMember(parent.node) && parent.node.object === node;

/** The arguments with which an expression is called. Undefined if it is not called. */
export const argumentsOf = ({ node, parent: { node: call } }: Path): readonly Node[] | undefined =>
  "callee" in call && "arguments" in call && call.callee === node ? call.arguments : undefined;

/** The variables and members that a pattern declares or assigns. */
export function targetsIn(node: Node | null | undefined): readonly Node[] {
  switch (node?.type) {
    case undefined:
      return [];
    case "ObjectPattern":
      return node.properties.flatMap((one) => targetsIn(one.type === "ObjectProperty" ? one.value : one));
    case "ArrayPattern":
      return node.elements.flatMap(targetsIn);
    case "RestElement":
      return targetsIn(node.argument);
    case "AssignmentPattern":
      return targetsIn(node.left);
    case "TSParameterProperty":
      return targetsIn(node.parameter);
    default:
      return [node!];
  }
}
