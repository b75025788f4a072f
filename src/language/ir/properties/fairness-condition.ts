/** Decides the `when` of a fairness declaration, which selects the configurations that it applies to. */
import { encloses } from "../../../base/source/index.ts";
import type { FairDeclaration } from "../../syntax/tree.ts";
import { condition } from "../expressions/expected.ts";
import type { Expr } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { propertyScope } from "../names/scope.ts";
import { evaluateConstant } from "../program/constants.ts";

/** A condition that cannot be decided is an error, because assuming fairness could make a false property hold. */
export function fairnessApplies(context: Context, names: Names, { when }: FairDeclaration): boolean {
  if (!when) return true;
  const size = evaluateConstant(when, names);
  const value = typeof size === "boolean" ? size : scalarOf(condition(context, propertyScope(names, "state"), when));
  if (typeof value === "boolean") return value;
  if (context.diagnostics.some(({ span }) => span?.source === when.span.source && encloses(when.span, span)))
    return false;
  context.report(
    "constant-expected",
    when.span,
    "the `when` of a fairness declaration must be a simple condition on parameters",
    {
      expected: "a size expression, or a test of a parameter such as `mode = Fast`",
      hint: "fairness already applies only while the action is enabled; put a condition on the state in the action's guard",
    },
  );
  return false;
}

/** A case without arguments is represented by its index. */
type Scalar = boolean | number;

/** Evaluates tests of structured parameters, which size expressions cannot contain. Undefined for anything else. */
function scalarOf(written: Expr): Scalar | undefined {
  const expr = resolved(written);
  const using = (parts: readonly Expr[], compute: (values: readonly Scalar[]) => boolean) => {
    const values = parts.map(scalarOf);
    return values.every((value) => value !== undefined) ? compute(values) : undefined;
  };
  switch (expr.kind) {
    case "literal":
      return expr.value;
    case "construct":
      return expr.arguments.length === 0 ? expr.caseIndex : undefined;
    case "is": {
      const operand = resolved(expr.operand);
      return operand.kind === "construct" ? operand.caseIndex === expr.caseIndex : undefined;
    }
    case "not":
      return using([expr.operand], ([value]) => !value);
    case "logic":
      return using(expr.operands, (all) => {
        const [a, b] = all;
        return { and: all.every(Boolean), or: all.some(Boolean), implies: !a || b === true, iff: a === b }[
          expr.operator
        ];
      });
    case "compare":
      return using(
        [expr.left, expr.right],
        ([a = 0, b = 0]) =>
          ({ "=": a === b, "!=": a !== b, "<": a < b, "<=": a <= b, ">": a > b, ">=": a >= b })[expr.operator],
      );
    case "setOperation": {
      const set = resolved(expr.right);
      if (set.kind !== "set" || (expr.operator !== "in" && expr.operator !== "notin")) return undefined;
      return using([expr.left, ...set.items], ([item, ...items]) => items.includes(item!) === (expr.operator === "in"));
    }
    default:
      // A condition that is not decided is reported as an error.
      return undefined;
  }
}

/** Looks through range checks, definitions without parameters, and the fields of record literals. */
function resolved(expr: Expr): Expr {
  if (expr.kind === "checked") return resolved(expr.operand);
  if (expr.kind === "apply" && expr.arguments.length === 0) return resolved(expr.define.body);
  if (expr.kind !== "field") return expr;
  const record = resolved(expr.record);
  const field = record.kind === "record" && record.fields.find(({ name }) => name === expr.name);
  return field ? resolved(field.value) : expr;
}
