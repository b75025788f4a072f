/** Tells the ends of a range that state a rule from those that only keep the model small. */
import { type Span, spanText } from "../../../base/source/index.ts";
import {
  type CodeHolder,
  declaredSizeOf,
  type End,
  type Expr,
  eachStatement,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { choicesOf, type OpenModel, summaryOf, variablesOf } from "../../matching/index.ts";
import { sizedTypesIn } from "../sizes/sized-types.ts";

/** The ranges, by their source, in which an end is a size although it is a number. */
const sizes: Readonly<Record<End, WeakSet<Span>>> = { low: new WeakSet(), high: new WeakSet() };

/**
 * Records the ends at which an action stops only because the model is small. The 0 is such an end for
 * `action spend bound fuel > 0 { fuel -= 1 }`, and for `pick b in 0..Max where b < x { x := b }`.
 */
export function recordBoundedEnds({ actions, choices }: OpenModel): void {
  const record = (type: Type, end: End): void => {
    for (const one of sizedTypesIn(type)) sizes[end].add(declaredSizeOf(one)!.size);
  };
  for (const action of actions) {
    for (const [variable, end] of action.bound ? limitedEnds(action.bound, "low") : []) {
      const trend = summaryOf(action).writes.get(variable);
      if (trend && trend !== (end === "low" ? "up" : "down")) record(variable.type, end);
    }
    for (const { local, domain } of choicesOf(action)) {
      if (!choices?.open.get(local)?.(local.type, "low")) continue;
      sizes.low.add(domain.span);
      if (domain.kind === "domain") record(domain.of, "low");
      eachStatement(action.body, (one) => {
        if (one.kind !== "assign") return;
        const value = one.value.kind === "checked" ? one.value.operand : one.value;
        const isStored = value.kind === "local" && value.local === local;
        const { type } = one.place.root.variable;
        if (isStored && type.kind === "int" && local.type.kind === "int" && type.low === local.type.low)
          record(type, "low");
      });
    }
  }
}

/**
 * Returns the ends of variables that may be limited by limiting an expression at one end. A condition that must hold is
 * limited at its low end, False. For example, `balance[to] + cents <= Max` limits only the high end of `balance`.
 */
function limitedEnds(expr: Expr, end: End): readonly (readonly [Variable, End])[] {
  const same = (part: Expr) => limitedEnds(part, end);
  const opposite = (part: Expr) => limitedEnds(part, end === "low" ? "high" : "low");
  const both = (part: CodeHolder) =>
    [...variablesOf(part)].flatMap(
      (one) =>
        [
          [one, "low"],
          [one, "high"],
        ] as const,
    );
  switch (expr.kind) {
    case "read":
      return [[expr.variable, end]];
    case "checked":
      return same(expr.operand);
    case "not":
      return opposite(expr.operand);
    case "index":
      return same(expr.collection);
    case "field":
      return same(expr.record);
    case "quantifier":
      return [...same(expr.body), ...both(expr.binders)];
    case "apply":
      return [...same(expr.define.body), ...both(expr.arguments)];
    case "builtin":
      return expr.name === "len" && expr.arguments[0]!.kind === "read" ? [] : both(expr);
    case "logic":
      return expr.operator === "and" || expr.operator === "or" ? expr.operands.flatMap(same) : both(expr);
    case "arithmetic":
    case "compare":
      if (expr.operator === "+") return [...same(expr.left), ...same(expr.right)];
      if (["-", ">", ">="].includes(expr.operator)) return [...same(expr.left), ...opposite(expr.right)];
      return ["<", "<="].includes(expr.operator) ? [...opposite(expr.left), ...same(expr.right)] : both(expr);
    default:
      return both(expr);
  }
}

const isNumber = (text: string): boolean => /^\s*-?[\d_]+\s*$/.test(text);

/**
 * Whether no value may pass this end in a model of any size. That holds for the number in `0..Max`, `-100..Max`
 * and `-Max..0`. In a range of two numbers, it holds only for a lower end that is not negative.
 */
export function isRule(type: Type, end: End): boolean {
  const declared = declaredSizeOf(type);
  if (type.kind !== "int" || !declared || sizes[end].has(declared.size)) return false;
  const [isLowNumber = false, isHighNumber = false] = spanText(declared.size).split("..").map(isNumber);
  return end === "low"
    ? isLowNumber && (!isHighNumber || type.low >= 0)
    : isHighNumber && !isLowNumber && type.high <= 0;
}
