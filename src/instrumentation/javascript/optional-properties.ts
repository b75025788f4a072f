/** Tells whether the code that reads a property expects that it may be missing. */
import type { Node } from "@babel/types";
import type { Syntax } from "./syntax.ts";
import { isMember, isObjectOfMember, nameOf, type Path, targetsIn } from "./tree.ts";

/**
 * Whether the property `name` that is read in `line` has a default value, as in `({ cache = undefined })`. With
 * `acceptsTests`, testing its value counts too, as in `logger?.info()` and `if (logger)`. If the line has several reads of
 * that name, all must qualify. If it has none, as with `world[key]`, the answer is false.
 */
export function isOptionalProperty(syntax: Syntax, name: string, line: number, acceptsTests: boolean): boolean {
  const { paths, references } = syntax;
  const isInLine = ({ loc }: Node): boolean => loc!.start.line <= line && line <= loc!.end.line;
  const named = paths.filter(({ node }) => nameOf(node) === name);
  const patterns = named.filter(({ parent }) => parent.node.type === "ObjectPattern" && isInLine(parent.node));
  const usesOf = (pattern: Node): readonly Path[] =>
    references.filter((one) => targetsIn(pattern).includes(syntax.declarationOf(one)!));
  // In `({ db, size = 0 }) => db.size`, the second read is of another object.
  const parts = new Set(patterns.flatMap(({ parent }) => usesOf(parent.node).map(({ node }) => node)));
  const isOfPart = (node: Node): boolean => parts.has(node) || (isMember(node) && isOfPart(node.object));
  const members = named.filter(
    ({ node }) => isMember(node) && isInLine(node) && !syntax.assigned.has(node) && !isOfPart(node),
  );

  /** A value that is only handed on, as in `this.logger = logger`, may be tested under the same name elsewhere. */
  const areTested = (uses: readonly Path[]): boolean =>
    uses.some(isTested) || (uses.every(isHandedOn) && named.some((one) => isTested(one) || hasDefault(one)));

  function isOptional({ node, parent }: Path): boolean {
    if (node.type === "ObjectProperty")
      return node.value.type === "AssignmentPattern" || (acceptsTests && areTested(usesOf(node.value)));
    if (!acceptsTests || !isMember(node)) return false;
    if (parent.node.type === "VariableDeclarator") return areTested(usesOf(parent.node.id));
    return areTested(named.filter((one) => isMember(one.node) && nameOf(one.node.object) === nameOf(node.object)));
  }

  const reads = [...patterns, ...members];
  return reads.length > 0 && reads.every(isOptional);
}

const hasDefault = ({ node, parent }: Path): boolean =>
  parent.node.type === "AssignmentPattern" && parent.node.left === node;

const isHandedOn = ({ parent: { node } }: Path): boolean =>
  "arguments" in node || node.type === "AssignmentExpression" || node.type === "ObjectProperty";

function isTested(path: Path): boolean {
  const [node, parent] = [path.node, path.parent.node];
  switch (parent.type) {
    case "OptionalMemberExpression":
      return parent.optional && isObjectOfMember(path);
    case "OptionalCallExpression":
      return parent.optional && parent.callee === node;
    case "LogicalExpression":
      return parent.left === node || isTested(path.parent);
    case "AssignmentExpression":
      return parent.left === node ? ["??=", "||="].includes(parent.operator) : isTested(path.parent);
    case "UnaryExpression":
      return parent.operator === "!" || parent.operator === "typeof";
    case "BinaryExpression":
      return isNullish(parent.left) || isNullish(parent.right);
    default:
      return "test" in parent && parent.test === node;
  }
}

const isNullish = (node: Node): boolean =>
  node.type === "NullLiteral" ||
  nameOf(node) === "undefined" ||
  (node.type === "UnaryExpression" && node.operator === "void");
