/** Tells a predicate, such as `({ db }) => db.get("paid")`, from a function that only asserts. */
import type { Node } from "@babel/types";
import { isNative, sourceOf } from "./function-facts.ts";
import { isFunction, parseFunction } from "./syntax.ts";
import { nameOf, type Path } from "./tree.ts";

/** The built-in methods that return a Boolean, and those that return an entry too. */
const tests = ["some", "every", "includes", "has", "startsWith", "endsWith", "test"];
const queries = [...tests, "get", "at", "find", "findLast"];

/** Whether a callee is `forEach`, or has a name such as `expect` or, after compilation, `_nodeAssert.default.equal`. */
function isAssertion(callee: Node): boolean {
  if (/expect$|assert|^should$|^forEach$/i.test(nameOf(callee) ?? "")) return true;
  if (callee.type === "SequenceExpression") return isAssertion(callee.expressions.at(-1)!);
  return "object" in callee ? isAssertion(callee.object) : "callee" in callee && isAssertion(callee.callee);
}

const isVoid = (node: Node): boolean => node.type === "UnaryExpression" && node.operator === "void";

/** Whether a statement that consists of this expression has lost its `return`, as in `{ db.size === 1; }`. */
function isDroppedTest(node: Node): boolean {
  if (node.type === "LogicalExpression") return isDroppedTest(node.right);
  if (node.type === "CallExpression" || node.type === "OptionalCallExpression")
    return tests.includes(nameOf(node.callee) ?? "") && !isAssertion(node.callee);
  return node.type === "BinaryExpression" || (node.type === "UnaryExpression" && node.operator === "!");
}

const functionAround = ({ parent }: Path): Node =>
  isFunction(parent.node) || parent.node.type === "Program" ? parent.node : functionAround(parent);

/**
 * Whether a function visibly returns a value. An assertion is a call too, so a call counts only if it is a query, or
 * if all functions that `functionsNamed` gives for it return a value. A call that `?.` or `&&` may skip is *guarded*: it
 * counts unless it visibly asserts, as otherwise `order?.isPaid()` would pass without an order. `callers` ends a recursion.
 */
export function returnsValue(
  fn: object,
  functionsNamed: (name: string) => readonly object[],
  callers: readonly object[] = [],
  isGuardedCall = false,
): boolean {
  const parsed = isNative(fn) || callers.includes(fn) ? undefined : parseFunction(sourceOf(fn));
  if (!parsed || !isFunction(parsed.root)) return isGuardedCall && !callers.includes(fn);
  const { root, syntax } = parsed;
  const isValue = (node: Node | null | undefined, isGuarded = isGuardedCall): boolean => {
    switch (node?.type) {
      case undefined:
        return false;
      case "Identifier": {
        const use = syntax.references.find((one) => one.node === node);
        const declaration = use && syntax.declarationOf(use);
        const declarator = syntax.paths.find((one) => one.node === declaration)?.parent.node;
        if (declarator?.type !== "VariableDeclarator" || !declarator.init) return node.name !== "undefined";
        return declarator.end! <= node.start! && isValue(declarator.init, isGuarded);
      }
      // `if (isBad) return false` has no path that passes by mistake.
      case "BooleanLiteral":
        return node.value;
      case "UnaryExpression":
        return node.operator !== "void";
      case "AwaitExpression":
        return isValue(node.argument, isGuarded);
      // In `user && assert(user.isActive)`, the left side is only a guard.
      case "LogicalExpression":
        return isValue(node.right, isGuarded || node.operator === "&&");
      case "ConditionalExpression":
        // Compilers turn `a?.b()` into `a == null ? void 0 : a.b()`.
        return isValue(node.consequent, isGuarded) || isValue(node.alternate, isGuarded || isVoid(node.consequent));
      case "CallExpression":
      case "OptionalCallExpression": {
        // Compilers call an import as `(0, module.name)()`.
        const { callee } = node;
        const name = nameOf(callee.type === "SequenceExpression" ? callee.expressions.at(-1)! : callee) ?? "";
        const called = name ? functionsNamed(name) : [];
        const mayBeSkipped = isGuarded || node.type === "OptionalCallExpression";
        if (queries.includes(name)) return true;
        const isSuspect = mayBeSkipped && !isAssertion(callee);
        if (called.length === 0) return isSuspect;
        return called[isSuspect ? "some" : "every"]((one) =>
          returnsValue(one, functionsNamed, [...callers, fn], isSuspect),
        );
      }
      default:
        return /^(?:(?:Optional)?Member|Binary)Expression$/.test(node!.type);
    }
  };
  if (root.body.type !== "BlockStatement") return isValue(root.body);
  const last = root.body.body.at(-1);
  if (last?.type === "ExpressionStatement" && isDroppedTest(last.expression)) return true;
  return syntax.paths.some(
    (path) => path.node.type === "ReturnStatement" && functionAround(path) === root && isValue(path.node.argument),
  );
}
