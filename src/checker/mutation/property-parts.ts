/**
 * Lists the conclusions and alternatives of a property. A part is unneeded if the property still holds when the part is
 * replaced by the constant that makes that hardest. Premises are left out, because an unneeded premise is no fault.
 */
import { encloses, type Span, spanKey } from "../../base/source/index.ts";
import { bool, type Expr, isFixed, mapParts } from "../../language/ir/index.ts";
import type { Machine } from "../interpreter/index.ts";

export interface PropertyPart {
  /** Identifies the part in every lowering. It starts with the key of each part that contains it. */
  readonly key: string;
  readonly role: "conclusion" | "alternative";
  readonly span: Span;
  /** The expression of which it is an operand. */
  readonly parent: Expr;
  /** The outermost call of a define that leads to it. */
  readonly call: Span | undefined;
  readonly constant: boolean;
  /** Returns the whole formula with the constant in its place. */
  replaced(): Expr;
  /** Returns the formula without other conjuncts and enclosing temporal operators. `value` replaces the part. */
  isolated(value?: boolean): Expr;
}

/** Returns the value of a condition if the parameters decide it. */
type FixedValue = (expr: Expr) => boolean | undefined;

/** The value of a constant for which `isUnknown` holds decides nothing. */
export function fixedValuesIn(machine: Machine, isUnknown?: (constant: Expr) => boolean): FixedValue {
  const fixedValue: FixedValue = (expr) => {
    if (isFixed(expr) && !isUnknown?.(expr)) {
      const result = machine.evaluate(expr, machine.assemble([], []));
      return "value" in result ? result.value : undefined;
    }
    const negated = (operand: Expr) => {
      const value = fixedValue(operand);
      return value === undefined ? undefined : !value;
    };
    if (expr.kind === "not") return negated(expr.operand);
    if (expr.kind === "apply" && !isFixed(expr)) return fixedValue(expr.define.body);
    if (expr.kind === "letIn") return fixedValue(expr.body);
    if (expr.kind === "if") {
      const condition = fixedValue(expr.condition);
      return condition === undefined ? undefined : fixedValue(condition ? expr.then : expr.otherwise);
    }
    if (expr.kind === "quantifier") {
      const ifEmpty = expr.quantifier === "forall";
      return fixedValue(expr.body) === ifEmpty ? ifEmpty : undefined;
    }
    if (expr.kind === "temporal") {
      const last = fixedValue(expr.operands.at(-1)!);
      return expr.operator === "leadsto" ? negated(expr.operands[0]!) || last || undefined : last;
    }
    if (expr.kind !== "logic" || expr.operator === "iff") return undefined;
    const values = expr.operands.map((operand, at) =>
      expr.operator === "implies" && at === 0 ? negated(operand) : fixedValue(operand),
    );
    const deciding = expr.operator !== "and";
    return values.includes(deciding) ? deciding : values.includes(undefined) ? undefined : !deciding;
  };
  return fixedValue;
}

/** Far from the ids of a lowering, which count up, and from those of coverage marks, which count down. */
let nextCopyId = 2 ** 40;

/** Returns the formula with `expr` in the place of the current expression. */
type Rebuild = (expr: Expr, isolates: boolean) => Expr;

/** With `fixedValue`, the parts that parameters disable are left out. */
export function partsOfProperty(formula: Expr, fixedValue: FixedValue = () => undefined): readonly PropertyPart[] {
  const parts: PropertyPart[] = [];
  const visit = (expr: Expr, isPositive: boolean, key: string, call: Span | undefined, rebuild: Rebuild): void => {
    if (fixedValue(expr) !== undefined) return;
    if (expr.kind === "apply") {
      const { define } = expr;
      if (!isWrittenIn(define.span, define.body)) return;
      const withBody: Rebuild = (body, isolates) =>
        rebuild({ ...expr, define: { ...define, id: nextCopyId++, body } }, isolates);
      visit(define.body, isPositive, key, call ?? expr.span, withBody);
      return;
    }
    const isContext =
      expr.kind === "temporal" || (expr.kind === "logic" && expr.operator === (isPositive ? "and" : "or"));
    for (const [operand, role] of operandsOf(expr, isPositive, fixedValue)) {
      if (!isWrittenIn(expr.span, operand) || fixedValue(operand) !== undefined) continue;
      const { span } = operand;
      const inner = `${key}${span.start}-${span.end}/`;
      const withOperand: Rebuild = (other, isolates) =>
        rebuild(isolates && isContext ? other : mapParts(expr, (part) => (part === operand ? other : part)), isolates);
      const literal = (value: boolean): Expr => ({ kind: "literal", value, type: bool, span });
      const replaced = () => withOperand(literal(!isPositive), false);
      const isolated = (value?: boolean) => withOperand(value === undefined ? operand : literal(value), true);
      if (role) parts.push({ key: inner, role, span, parent: expr, call, constant: !isPositive, replaced, isolated });
      visit(operand, expr.kind === "not" ? !isPositive : isPositive, inner, call, withOperand);
    }
  };
  visit(formula, true, "", undefined, (expr) => expr);
  return parts;
}

/** The expressions that lowering generates have the span of their origin. */
const isWrittenIn = (outer: Span, { span }: Expr): boolean => encloses(outer, span) && spanKey(outer) !== spanKey(span);

type Operand = readonly [expr: Expr, role?: PropertyPart["role"] | false];

/** An operand has no role if its constant would have the same effect as that of `expr`. */
function operandsOf(expr: Expr, isPositive: boolean, fixedValue: FixedValue): readonly Operand[] {
  switch (expr.kind) {
    case "not":
      return [[expr.operand]];
    case "letIn":
      return [[expr.body]];
    case "quantifier": {
      const mayBeEmpty = !expr.isLet && expr.binders.some(({ domain }) => domain.kind !== "domain");
      return [[expr.body, mayBeEmpty && (expr.quantifier === "forall") === isPositive && "conclusion"]];
    }
    case "if": {
      const condition = fixedValue(expr.condition);
      if (condition !== undefined) return [[condition ? expr.then : expr.otherwise]];
      return [expr.then, expr.otherwise].map((branch) => [branch, "conclusion"]);
    }
    case "match":
      return expr.arms.map(({ body }) => [body, "conclusion"]);
    case "logic":
      if (expr.operator === "iff") return [];
      if (expr.operator === "implies") return [[expr.operands[1]!, isPositive && "conclusion"]];
      return expr.operands.map((operand) => [operand, (expr.operator === "or") === isPositive && "alternative"]);
    case "temporal":
      if (expr.operator === "leadsto") return [[expr.operands[1]!, isPositive && "conclusion"]];
      return expr.operands.map((operand, at) => [operand, expr.operator === "until" && at === 0 && "conclusion"]);
    default:
      // Any other expression is tested only as a whole.
      return [];
  }
}
