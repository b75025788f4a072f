/**
 * Tells whether a function reads a variable or a property, or only writes it, as with a counter. A use is a read unless it
 * has one of the forms that are listed here, and a text that cannot be analysed reads everything.
 */
import type { Node } from "@babel/types";
import { sourceOf } from "./function-facts.ts";
import { isFunction, type ParsedFunction, parseFunction } from "./syntax.ts";
import { argumentsOf, isMember, isObjectOfMember, keyOf, nameOf, type Path, stringOf } from "./tree.ts";

/** Methods of collections, metrics and loggers that are called for their effect on the receiver. */
const writingMethods =
  /^(?:push|unshift|add|set|delete|clear|inc|dec|increment|observe|record|log|trace|debug|info|warn|error|fatal)$/;

/** `readAll` is a read that can see properties without naming them, as in `stats[key]` and `{ ...stats }`. */
export type Use = "read" | "readAll" | "write" | "increment";

/** Selects the expressions of a function that refer to one variable or property. */
export type Selector = (parsed: ParsedFunction) => readonly Path[];

/** `namespaces` are the variables through which the function reaches imports and globals, as in `globalThis.count`. */
export const variableNamed =
  (name: string, namespaces: readonly string[] = []): Selector =>
  ({ outer }) =>
    outer.flatMap((one) => {
      if (one.name === name) return one;
      return one.member === name && namespaces.includes(one.name) ? one.parent : [];
    });

/** Selects the property on any object, also in a pattern or as a string, as in `Reflect.get(stats, "count")`. */
export const propertyNamed =
  (name: string): Selector =>
  ({ syntax }) =>
    syntax.paths.filter(({ node, parent }) =>
      isMember(node) || parent.node.type === "ObjectPattern"
        ? keyOf(node) === name
        : stringOf(node) === name && keyOf(parent.node) !== name,
    );

/** `isResultUsed` tells whether a caller uses what `fn` returns, which makes `() => count++` a read. */
export function usesIn(fn: object, select: Selector, isResultUsed: () => boolean = () => false): readonly Use[] {
  const parsed = parseFunction(sourceOf(fn));
  if (!parsed) return ["readAll"];
  const selected = select(parsed);
  const isTarget = (node: Node): boolean =>
    selected.some((one) => one.node === node) || (isMember(node) && isTarget(node.object));
  const isIgnored = ({ node, parent }: Path): boolean => {
    if (node === parsed.root) return !isResultUsed();
    const name = nameOf(parent.node.type === "VariableDeclarator" ? parent.node.id : parent.node);
    return name === undefined || !usesResult(parsed, name);
  };
  // A use is a write if its value flows only into the variable itself, as in `most = Math.max(most, n)`.
  return selected.map((start) => {
    for (let path = start; ; path = path.parent) {
      const use = writeOf(path.parent.node, isTarget);
      const mayReturn = use === "increment" || isAppend(path.parent.node);
      if (use && isUnused(path.parent, (owner) => mayReturn && isIgnored(owner))) return use;
      if (!flowsOnlyInto(path)) return readsAll(start) ? "readAll" : "read";
    }
  });
}

/** The fields of its surroundings' `this` that an arrow function visibly changes, as in `this.users.add(user)`. */
export function changedFieldsIn(fn: object): readonly string[] {
  const parsed = parseFunction(sourceOf(fn));
  const isChanged = (path: Path): boolean =>
    parsed!.syntax.assigned.has(path.node) ||
    (isObjectOfMember(path) && (writingMethods.test(keyOf(path.parent.node) ?? "") || isChanged(path.parent)));
  return (parsed?.outer ?? []).flatMap(({ name, member, parent }) =>
    name === "this" && member && isChanged(parent) ? member : [],
  );
}

/** Whether `fn` may use the result of calling a variable or a method of this name. */
export function usesResultOf(fn: object, name: string): boolean {
  const parsed = parseFunction(sourceOf(fn));
  return !parsed || usesResult(parsed, name);
}

const usesResult = ({ syntax }: ParsedFunction, name: string): boolean =>
  syntax.paths.some((path) => {
    // Compilers write a call of an import as `(0, module.next)()`.
    const callee = path.parent.node.type === "SequenceExpression" ? path.parent : path;
    return nameOf(path.node) === name && argumentsOf(callee) && !isUnused(callee.parent, () => true);
  });

/** Whether a value affects nothing but the value of its parent. In `queue.then(work)` and `id || create()`, it does more. */
function flowsOnlyInto({ node, parent: { node: parent } }: Path): boolean {
  switch (parent.type) {
    case "MemberExpression":
    case "OptionalMemberExpression":
    case "BinaryExpression":
    case "UnaryExpression":
    case "TemplateLiteral":
    case "ArrayExpression":
    case "ObjectExpression":
    case "ObjectProperty":
    case "SpreadElement":
      return true;
    case "LogicalExpression":
      return parent.right === node || isInert(parent.right);
    case "ConditionalExpression":
      return parent.test !== node || (isInert(parent.consequent) && isInert(parent.alternate));
    case "CallExpression": {
      const { callee } = parent;
      return isMember(callee) && (nameOf(callee.object) === "Math" || ["get", "concat"].includes(keyOf(callee) ?? ""));
    }
    default:
      return false;
  }
}

/** Whether evaluating an expression has no effect. */
const isInert = (node: Node): boolean =>
  ["Identifier", "NumericLiteral", "StringLiteral", "BooleanLiteral"].includes(node.type) ||
  (isMember(node) && isInert(node.object) && isInert(node.property)) ||
  (node.type === "BinaryExpression" && isInert(node.left) && isInert(node.right)) ||
  (node.type === "ArrayExpression" && node.elements.length === 0);

function readsAll(path: Path): boolean {
  const parent = path.parent.node;
  if (isObjectOfMember(path)) return keyOf(parent) === undefined || readsAll(path.parent);
  if (parent.type === "CallExpression" && isMember(parent.callee))
    return ["Object", "Reflect", "JSON"].includes(nameOf(parent.callee.object) ?? "");
  return parent.type === "SpreadElement";
}

function writeOf(node: Node, isTarget: (node: Node) => boolean): Use | undefined {
  if (node.type === "UpdateExpression") return isTarget(node.argument) ? "increment" : undefined;
  if (node.type === "AssignmentExpression") {
    // `??=` and its relatives evaluate their right side depending on the old value.
    if (!isTarget(node.left) || ["??=", "||=", "&&="].includes(node.operator)) return undefined;
    return node.operator === "+=" || node.operator === "-=" ? "increment" : "write";
  }
  if (!("callee" in node) || !isMember(node.callee)) return undefined;
  return writingMethods.test(keyOf(node.callee) ?? "") && isTarget(node.callee.object) ? "write" : undefined;
}

const isAppend = (node: Node): boolean => "callee" in node && keyOf(node.callee) !== "delete";

/** Whether the value of an expression is dropped. `isIgnored` decides that for the result of an arrow function. */
function isUnused({ node, parent: path }: Path, isIgnored: (fn: Path) => boolean): boolean {
  const parent = path.node;
  switch (parent.type) {
    case "ExpressionStatement":
      return true;
    case "UnaryExpression":
      return parent.operator === "void";
    case "ForStatement":
      return parent.test !== node;
    case "SequenceExpression":
      return parent.expressions.at(-1) !== node || isUnused(path, isIgnored);
    case "LogicalExpression":
      return parent.left !== node && isUnused(path, isIgnored);
    case "ConditionalExpression":
      return parent.test !== node && isUnused(path, isIgnored);
    default:
      return isFunction(parent) && isIgnored(path);
  }
}
