/** Tells from the text of a function whether it reads a variable or a property, or only writes it, as with a counter. */
import { type AnyNode, type Node, parse } from "acorn";
import { fullAncestor } from "acorn-walk";
import { attempt } from "../runtime/index.ts";
import { declaredBy } from "./declarations.ts";

/** Methods of collections, metrics and loggers that are called for their effect on the receiver. */
const writingMethods =
  /^(?:push|unshift|add|set|delete|clear|inc|dec|increment|observe|record|log|trace|debug|info|warn|error|fatal)$/;

export type Use = "read" | "write" | "increment";

/** Selects the nodes that refer to one variable or property. */
export type Matcher = (node: AnyNode) => boolean;

const nameOf = (node: AnyNode): string | undefined =>
  node.type === "Identifier" ? node.name : node.type === "PrivateIdentifier" ? `#${node.name}` : undefined;

/** `namespaces` are the variables through which compiled code reads imports and globals. */
export const variableNamed =
  (name: string, isVisible: boolean, namespaces: readonly string[]): Matcher =>
  (node) =>
    node.type === "MemberExpression"
      ? nameOf(node.property) === name && namespaces.includes(nameOf(node.object) ?? "")
      : isVisible && nameOf(node) === name;

export const propertyNamed =
  (name: string): Matcher =>
  (node) =>
    node.type === "ObjectPattern"
      ? node.properties.some((one) => one.type === "Property" && nameOf(one.key) === name)
      : node.type === "MemberExpression" && nameOf(node.property) === name;

/** A text that cannot be parsed counts as a read. */
export function usesIn(text: string, matches: Matcher): readonly Use[] {
  const options = {
    ecmaVersion: "latest",
    checkPrivateFields: false,
    allowSuperOutsideMethod: true,
    allowImportExportEverywhere: true,
  } as const;
  for (const wrapped of [`(${text})`, `(class { ${text} })`]) {
    const parsed = attempt(() => parse(wrapped, options));
    if (!parsed.ok) continue;
    const uses: Use[] = [];
    fullAncestor(parsed.value, (node, _, path) => {
      const isLocal = () => path.some((parent) => declaredBy(parent as AnyNode).includes(nameOf(node as AnyNode)!));
      if (matches(node as AnyNode) && !isLocal()) uses.push(useOf(path, matches));
    });
    return uses;
  }
  return ["read"];
}

/** A use is a write if its value flows only into the variable itself, as in `most = Math.max(most, n)`. */
function useOf(path: readonly Node[], matches: Matcher): Use {
  const isTarget = (node: AnyNode): boolean =>
    matches(node) || (node.type === "MemberExpression" && isTarget(node.object));
  for (let at = path.length - 2; at > 0 && !/Statement|Function|Declaration/.test(path[at]!.type); at--) {
    const node = path[at] as AnyNode;
    const use = writeOf(node, isTarget);
    if (use && isUnused(path, at, use === "increment" || isAppend(node))) return use;
  }
  return "read";
}

function writeOf(node: AnyNode, isTarget: Matcher): Use | undefined {
  if (node.type === "UpdateExpression") return isTarget(node.argument) ? "increment" : undefined;
  if (node.type === "AssignmentExpression") {
    // `??=` and its relatives evaluate their right side depending on the old value.
    if (!isTarget(node.left) || node.left.type === "ObjectPattern" || /^[?|&]{2}/.test(node.operator)) return undefined;
    return /^[-+]=/.test(node.operator) ? "increment" : "write";
  }
  if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") return undefined;
  return writingMethods.test(nameOf(node.callee.property) ?? "") && isTarget(node.callee.object) ? "write" : undefined;
}

const isAppend = (node: AnyNode): boolean =>
  node.type === "CallExpression" &&
  node.callee.type === "MemberExpression" &&
  nameOf(node.callee.property) !== "delete";

/** `mayReturn` accepts `() => count++`. If a caller does use that value, a replay gives another one, and the search notices. */
function isUnused(path: readonly Node[], at: number, mayReturn: boolean): boolean {
  const [node, parent] = [path[at], path[at - 1] as AnyNode];
  switch (parent.type) {
    case "ExpressionStatement":
      return true;
    case "UnaryExpression":
      return parent.operator === "void";
    case "ArrowFunctionExpression":
      return mayReturn;
    case "ForStatement":
      return parent.test !== node;
    case "SequenceExpression":
      return parent.expressions.at(-1) !== node || isUnused(path, at - 1, mayReturn);
    case "LogicalExpression":
      return parent.left !== node && isUnused(path, at - 1, mayReturn);
    case "ConditionalExpression":
      return parent.test !== node && isUnused(path, at - 1, mayReturn);
    case "ChainExpression":
      return isUnused(path, at - 1, mayReturn);
    default:
      return false;
  }
}
