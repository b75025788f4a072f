/** Tells a predicate, such as `({ db }) => db.get("paid")`, from a function that only asserts. */
import type { Node } from "@babel/types";
import { isNative, sourceOf } from "./function-facts.ts";
import { isFunction, parseFunction } from "./syntax.ts";
import { nameOf, type Path } from "./tree.ts";

/** The methods of collections that return an entry, or `undefined` if there is none. */
const lookups = ["get", "at", "find", "findLast"];

const functionAround = ({ parent }: Path): Node =>
  isFunction(parent.node) || parent.node.type === "Program" ? parent.node : functionAround(parent);

/**
 * Whether a function visibly returns a value. An assertion is a call too, so a call counts only if it is a lookup, or
 * if all functions that `functionsNamed` gives for it return a value. `callers` ends a recursion.
 */
export function returnsValue(
  fn: object,
  functionsNamed: (name: string) => readonly object[],
  callers: readonly object[] = [],
): boolean {
  const parsed = isNative(fn) || callers.includes(fn) ? undefined : parseFunction(sourceOf(fn));
  if (!parsed || !isFunction(parsed.root)) return false;
  const { root, syntax } = parsed;
  const isValue = (node: Node | null | undefined): boolean => {
    switch (node?.type) {
      case undefined:
        return false;
      case "Identifier": {
        const use = syntax.references.find((one) => one.node === node);
        const declaration = use && syntax.declarationOf(use);
        const declarator = syntax.paths.find((one) => one.node === declaration)?.parent.node;
        if (declarator?.type !== "VariableDeclarator" || !declarator.init) return node.name !== "undefined";
        return declarator.end! <= node.start! && isValue(declarator.init);
      }
      // `if (isBad) return false` has no path that passes by mistake.
      case "BooleanLiteral":
        return node.value;
      case "UnaryExpression":
        return node.operator !== "void";
      case "AwaitExpression":
        return isValue(node.argument);
      // In `user && assert(user.isActive)`, the left side is only a guard.
      case "LogicalExpression":
        return isValue(node.right);
      case "ConditionalExpression":
        return isValue(node.consequent) || isValue(node.alternate);
      case "CallExpression":
      case "OptionalCallExpression": {
        // Compilers call an import as `(0, module.name)()`.
        const { callee } = node;
        const name = nameOf(callee.type === "SequenceExpression" ? callee.expressions.at(-1)! : callee) ?? "";
        const called = name ? functionsNamed(name) : [];
        return (
          lookups.includes(name) ||
          (called.length > 0 && called.every((one) => returnsValue(one, functionsNamed, [...callers, fn])))
        );
      }
      default:
        return /^(?:(?:Optional)?Member|Binary)Expression$/.test(node!.type);
    }
  };
  if (root.body.type !== "BlockStatement") return isValue(root.body);
  return syntax.paths.some(
    (path) => path.node.type === "ReturnStatement" && functionAround(path) === root && isValue(path.node.argument),
  );
}
