/**
 * Finds how the value of an expression changes when one variable grows. Integers, sets (by inclusion) and booleans
 * (`False < True`) are ordered. For example, `passed ≤ received` rises with `received`: once it is true,
 * `received += 1` cannot make it false.
 */
import { allCodeIn, type Expr, partsOf, type Variable } from "../../language/ir/index.ts";

/** `rises` and `falls` include that the value stays the same. */
export type Trend = "stays" | "rises" | "falls" | "unknown";

const opposite = (trend: Trend): Trend => (trend === "rises" ? "falls" : trend === "falls" ? "rises" : trend);

const together = (...trends: Trend[]): Trend =>
  trends.reduce((all, one) => (all === "stays" ? one : one === "stays" || one === all ? all : "unknown"), "stays");

/** `variable` may grow in any number of processes. The evaluation of `expr` must not be able to fail. */
export function trendOf(expr: Expr, variable: Variable): Trend {
  const reads = (part: Expr | undefined) =>
    allCodeIn(part).some((code) => code.kind === "read" && code.variable === variable);
  if (!reads(expr)) return "stays";
  const of = (part: Expr | undefined): Trend => (part ? trendOf(part, variable) : "stays");
  /** The trend of `result`, provided that the other parts stay the same. */
  const like = (result: Expr | undefined): Trend =>
    partsOf(expr).some((part) => part !== result && reads(part)) ? "unknown" : of(result);
  switch (expr.kind) {
    case "read":
      return reads(expr.owner) ? "unknown" : "rises";
    case "not":
      return opposite(of(expr.operand));
    case "logic": {
      const [first, ...rest] = expr.operands.map(of);
      if (expr.operator === "iff") return "unknown";
      return together(expr.operator === "implies" ? opposite(first!) : first!, ...rest);
    }
    case "quantifier":
      return like(expr.body);
    case "aggregate":
      return like(expr.operator === "count" ? expr.where : expr.value);
    case "apply":
      return like(expr.define.body);
    case "arithmetic":
      if (expr.operator === "+") return together(of(expr.left), of(expr.right));
      return expr.operator === "-" ? together(of(expr.left), opposite(of(expr.right))) : "unknown";
    case "compare": {
      if (expr.left.type.kind !== "int" || expr.operator === "=" || expr.operator === "!=") return "unknown";
      const difference = together(of(expr.left), opposite(of(expr.right)));
      return expr.operator.startsWith(">") ? difference : opposite(difference);
    }
    case "setOperation":
      if (expr.operator === "in") return like(expr.right);
      return expr.operator === "notin" ? opposite(like(expr.right)) : "unknown";
    case "builtin":
      return expr.name === "len" || expr.name === "isQuorum" ? like(expr.arguments[0]) : "unknown";
    default:
      return "unknown";
  }
}
