/** Builds, evaluates and formats size expressions. */
import type { Size, SizeOperator } from "../model/model.ts";
import { binary, type Constant } from "./constants.ts";

const isConstant = (size: Size): size is Constant => typeof size !== "object";

/** Applies `operator`, and folds the result if it is constant. A division by zero stays as it is. */
export function operation(operator: SizeOperator, ...operands: readonly Size[]): Size {
  const [first, second, third] = operands;
  if (operator === "if" && isConstant(first!)) return first ? second! : third!;
  if (["=", "<=", ">="].includes(operator) && JSON.stringify(first) === JSON.stringify(second)) return true;
  if (operator === "implies" && first === false) return true;
  return (operands.every(isConstant) ? fold(operator, operands) : undefined) ?? { operator, operands };
}

function fold(operator: SizeOperator, values: readonly Constant[]): Constant | undefined {
  const [first, second] = values;
  switch (operator) {
    case "and":
      return values.every(Boolean);
    case "or":
      return values.some(Boolean);
    case "not":
      return !first;
    case "negate":
      return 0 - Number(first);
    case "min":
    case "max":
      return Math[operator](...values.map(Number));
    case "if":
      return undefined;
    default:
      // `binary` has a case for every operator that its type admits.
      return binary(operator, first, second);
  }
}

/** The names of the parameters in `size`, each once. */
export function parametersIn(size: Size): readonly string[] {
  if (isConstant(size)) return [];
  return "parameter" in size ? [size.parameter] : [...new Set(size.operands.flatMap(parametersIn))];
}

/** Replaces the parameters that have a value. */
export function substitute(size: Size, values: ReadonlyMap<string, number>): Size {
  if (isConstant(size)) return size;
  if ("parameter" in size) return values.get(size.parameter) ?? size;
  return operation(size.operator, ...size.operands.map((operand) => substitute(operand, values)));
}

/** The value of `size`. Undefined if a parameter has no value, or if it divides by zero. */
export function evaluateSize(size: Size, values: ReadonlyMap<string, number>): number | boolean | undefined {
  const result = substitute(size, values);
  return isConstant(result) ? result : undefined;
}

/** The conditions under which `size` does not divide by zero. */
export function divisorConditions(size: Size): readonly Size[] {
  if (isConstant(size) || "parameter" in size) return [];
  const { operator, operands } = size;
  const [first, second, third] = operands as readonly [Size, Size, Size];
  if (operator !== "if") {
    const own = operator === "div" || operator === "mod" ? [operation("!=", second, 0)] : [];
    return [...operands.flatMap(divisorConditions), ...own].filter((condition) => condition !== true);
  }
  const guarded = (guard: Size, branch: Size) =>
    divisorConditions(branch).map((condition) => operation("implies", guard, condition));
  return [...divisorConditions(first), ...guarded(first, second), ...guarded(operation("not", first), third)];
}

/** From the loosest to the tightest. */
const levels: readonly (readonly SizeOperator[])[] = [
  ["if"],
  ["iff", "implies"],
  ["and", "or"],
  ["=", "!=", "<", "<=", ">", ">="],
  ["+", "-"],
  ["*", "div", "mod"],
  ["not", "negate"],
  ["min", "max"],
];
const symbols: Partial<Record<SizeOperator, string>> = {
  iff: "↔",
  implies: "→",
  and: "∧",
  or: "∨",
  not: "¬",
  negate: "-",
  "!=": "≠",
  "<=": "≤",
  ">=": "≥",
};
const levelOf = (operator: SizeOperator): number => levels.findIndex((level) => level.includes(operator));

/** Formats `size` in source syntax: `Servers ≥ 2 * F + 1`. */
export function showSize(size: Size): string {
  if (isConstant(size)) return typeof size === "number" ? String(size) : size ? "True" : "False";
  if ("parameter" in size) return size.parameter;
  const { operator, operands } = size;
  if (operator === "min" || operator === "max") return `${operator}(${operands.map(showSize).join(", ")})`;
  const parts = operands.map((operand, at) => {
    if (isConstant(operand) || "parameter" in operand) return showSize(operand);
    const tighter = levelOf(operand.operator) - levelOf(operator);
    const isChain = at === 0 && (["+", "-"].includes(operator) || (operator === "*" && operand.operator === "*"));
    return tighter > 0 || (tighter === 0 && isChain) ? showSize(operand) : `(${showSize(operand)})`;
  });
  if (operator === "if") return `if ${parts[0]} then ${parts[1]} else ${parts[2]}`;
  const symbol = symbols[operator] ?? operator;
  return operator === "not" || operator === "negate" ? `${symbol}${parts[0]}` : parts.join(` ${symbol} `);
}
