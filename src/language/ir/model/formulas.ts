/** Builds temporal formulas, and simplifies their constants. */
import type { Formula } from "./behaviours.ts";

export const constant = (value: boolean): Formula => ({ kind: "constant", value });

export function negation(operand: Formula): Formula {
  if (operand.kind === "constant") return constant(!operand.value);
  return operand.kind === "not" ? operand.operand : { kind: "not", operand };
}

function joined(kind: "and" | "or", operands: readonly Formula[]): Formula {
  const neutral = kind === "and";
  const flat = operands.flatMap((item) => (item.kind === kind ? item.operands : [item]));
  const rest = flat.filter((item) => item.kind !== "constant");
  if (flat.some((item) => item.kind === "constant" && item.value !== neutral)) return constant(!neutral);
  const [only] = rest;
  if (!only) return constant(neutral);
  return rest.length === 1 ? only : { kind, operands: rest };
}

export const conjunction = (operands: readonly Formula[]): Formula => joined("and", operands);
export const disjunction = (operands: readonly Formula[]): Formula => joined("or", operands);
