/** Tells a function that only asserts from a predicate, such as `({ db }) => db.get("paid")`. */
import type { Node } from "@babel/types";
import { isNative, sourceOf } from "./function-facts.ts";
import { isFunction, parseFunction } from "./syntax.ts";
import type { Path } from "./tree.ts";

const isValue = (node: Node | null | undefined): boolean =>
  Boolean(node) &&
  !(node!.type === "Identifier" && node!.name === "undefined") &&
  !(node!.type === "UnaryExpression" && node!.operator === "void");

/** Whether a statement that consists of this expression has lost its `return`, as in `{ db.size === 1; }`. */
const isDroppedTest = (node: Node): boolean =>
  node.type === "LogicalExpression"
    ? isDroppedTest(node.right)
    : node.type === "BinaryExpression" || (node.type === "UnaryExpression" && node.operator === "!");

const functionAround = ({ parent }: Path): Node =>
  isFunction(parent.node) || parent.node.type === "Program" ? parent.node : functionAround(parent);

/** False only if the text of the function shows that it returns no value on any path. */
export function returnsValue(fn: object): boolean {
  const parsed = isNative(fn) ? undefined : parseFunction(sourceOf(fn));
  if (!parsed || !isFunction(parsed.root)) return true;
  const { root, syntax } = parsed;
  if (root.body.type !== "BlockStatement") return isValue(root.body);
  const last = root.body.body.at(-1);
  if (last?.type === "ExpressionStatement" && isDroppedTest(last.expression)) return true;
  return syntax.paths.some(
    (path) => path.node.type === "ReturnStatement" && functionAround(path) === root && isValue(path.node.argument),
  );
}
