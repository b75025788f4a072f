/** Recognizes expressions about the environment, such as which nodes are up or partitioned. Code cannot evaluate them. */

import { cached } from "../../../base/support/index.ts";
import { type Expr, partsOf, type Variable } from "../../../language/ir/index.ts";

const outside: ReadonlySet<string> = new Set<Variable["role"]>(["up", "paused", "side", "byzantine"]);

/** Whether an expression reads at least one variable, and only environment variables. */
export function readsOnlyEnvironment(expr: Expr): boolean {
  const read = rolesIn(expr);
  return read.length > 0 && read.every((role) => outside.has(role));
}

const known = new WeakMap<Expr, readonly string[]>();

/** Returns the roles of all variables that an expression reads, and the kinds of its other queries on the state. */
export function rolesIn(expr: Expr): readonly string[] {
  return cached(known, expr, () => {
    const inside = [...partsOf(expr), ...(expr.kind === "apply" ? [expr.define.body] : [])].flatMap(rolesIn);
    if (expr.kind === "read") return [expr.variable.role, ...inside];
    return ["sent", "inbox", "enabled", "urgent"].includes(expr.kind) ? [expr.kind, ...inside] : inside;
  });
}
