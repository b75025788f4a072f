/** Tells whether code decides something by the time that a call gives it, or only records that time. */
import type { Node } from "@babel/types";
import type { Syntax } from "./syntax.ts";
import { isObjectOfMember, nameOf, type Path } from "./tree.ts";

/** `returned` leaves the question to the caller. */
export type TimeUse = "tested" | "returned" | "other";

const clockName = /^(?:now|Date|hrtime|bigint|uptime)$/;
const calleeOf = (node: Node): string | undefined => ("callee" in node ? nameOf(node.callee) : undefined);
const readsClock = (node: Node): boolean => clockName.test(calleeOf(node) ?? "");

/**
 * How the results of the calls in `line` are used. If some of them call the function `name`, only those count. Without a
 * name, that applies to the clocks.
 */
export function timeUseIn(syntax: Syntax, line: number, name: string | undefined): TimeUse {
  const calls = syntax.paths.filter(({ node }) => "callee" in node && node.callee.loc!.end.line === line);
  const named = calls.filter(({ node }) => (name === undefined ? readsClock(node) : calleeOf(node) === name));
  const seen = new Set<Node>();

  function usesOf(path: Path): readonly TimeUse[] {
    const [node, parent] = [path.node, path.parent.node];
    if (seen.has(node)) return [];
    seen.add(node);
    if ("test" in parent && parent.test === node) return ["tested"];
    switch (parent.type) {
      case "BinaryExpression":
        // `now() + ttl` is a deadline, and the `start` of `now() - start` is a timestamp.
        if (parent.operator === "+" || (parent.right === node && readsClock(parent.left))) return [];
        // `deadline - now()` is the time that remains.
        if (/^[<>]=?$/.test(parent.operator) || (parent.operator === "-" && parent.right === node)) return ["tested"];
        return usesOf(path.parent);
      case "LogicalExpression":
        return parent.left === node ? ["tested"] : usesOf(path.parent);
      case "VariableDeclarator":
        return syntax.references.filter((one) => syntax.declarationOf(one) === parent.id).flatMap(usesOf);
      case "ReturnStatement":
      case "ArrowFunctionExpression":
        return ["returned"];
      default:
        return isObjectOfMember(path) ||
          /^(?:(?:Optional)?Call|New|Unary|Conditional|TS\w+)Expression$/.test(parent.type)
          ? usesOf(path.parent)
          : [];
    }
  }

  const uses = (named.length > 0 ? named : calls).flatMap(usesOf);
  return uses.includes("tested") ? "tested" : (uses[0] ?? "other");
}
