/** Reads from the text of a guard which values some variables must have, as `status = Paid` or `not isHeld` says. */
import { type Action, conjunctsOf, type Expr, eachStatement } from "../../../language/ir/index.ts";
import { summaryOf } from "../../matching/index.ts";

export interface RequiredValue {
  /** Reads a top-level variable. */
  readonly read: Extract<Expr, { readonly kind: "read" }>;
  /** A literal, or a case without arguments. */
  readonly value: Expr;
}

export const requiredValuesOf = ({ guard }: Action): readonly RequiredValue[] =>
  conjunctsOf(guard).flatMap((one) => {
    if (one.kind === "compare" && one.operator === "=")
      return [...asRequired(one.left, one.right), ...asRequired(one.right, one.left)];
    const truth: Expr = { kind: "literal", value: one.kind !== "not", type: one.type, span: one.span };
    return asRequired(one.kind === "not" ? one.operand : one, truth);
  });

function asRequired(read: Expr, value: Expr): readonly RequiredValue[] {
  const isConstant = value.kind === "literal" || (value.kind === "construct" && value.arguments.length === 0);
  return isConstant && read.kind === "read" && !read.owner ? [{ read, value }] : [];
}

/** Whether the action certainly does not give the variable that value, in a model of any size. */
export function neverRestores(action: Action, { read: { variable }, value }: RequiredValue): boolean {
  const trend = summaryOf(action).writes.get(variable);
  const isLowest = variable.type.kind === "int" && value.kind === "literal" && value.value === variable.type.low;
  if (!trend || (isLowest && trend === "up")) return true;
  let isAlwaysOther = true;
  eachStatement(action.body, (one) => {
    if (one.kind === "assign" && one.place.root.variable === variable) isAlwaysOther &&= differs(one.value, value);
  });
  return isAlwaysOther;
}

/** Whether every step of the action that starts with that value and changes anything replaces the value. */
export function alwaysReplaces(action: Action, { read: { variable }, value }: RequiredValue): boolean {
  const { writes, sends, advances } = summaryOf(action);
  if (writes.size + sends.length === 0 || advances.includes(variable)) return true;
  let mayLeave = false;
  eachStatement(action.body, ({ kind }) => {
    mayLeave ||= kind === "leave";
  });
  return (
    !mayLeave &&
    action.body.some(
      (one) => one.kind === "assign" && one.place.root.variable === variable && differs(one.value, value),
    )
  );
}

function differs(expr: Expr, constant: Expr): boolean {
  if (expr.kind === "checked") return differs(expr.operand, constant);
  if (expr.kind === "if") return differs(expr.then, constant) && differs(expr.otherwise, constant);
  if (expr.kind === "literal" && constant.kind === "literal") return expr.value !== constant.value;
  return expr.kind === "construct" && constant.kind === "construct" && expr.caseIndex !== constant.caseIndex;
}
