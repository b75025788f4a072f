/**
 * Computes how a value behaves if some parameters become very large. They are raised in an order, each far beyond all
 * before it, and a parameter's *level* is its place in that order, from 1. A value has level `k` if it grows without
 * limit with that parameter, `-k` if it falls without limit, and 0 if it stays within limits. With the order `[B, A]`,
 * `A - B` has level 2, `min(A, B)` has level 1, and `min(A, 2)` has level 0.
 */
import type { Size } from "../../language/ir/index.ts";

/** The range of levels that a value may have. A condition is positive if it becomes true, and negative if false. */
export interface Growth {
  readonly low: number;
  readonly high: number;
  /** Set for a number that is written out. */
  readonly constant?: number;
}

/** The level of a parameter, which is 0 if it is not raised. */
export type Levels = (parameter: string) => number;

const at = (level: number): Growth => ({ low: level, high: level });
export const steady = at(0);
export const truth = (isTrue: boolean, isFalse: boolean): Growth => at(isTrue ? 1 : isFalse ? -1 : 0);
export const becomesTrue = ({ low }: Growth): boolean => low > 0;
export const becomesFalse = ({ high }: Growth): boolean => high < 0;

const pointwise = (pick: (...levels: number[]) => number, all: readonly Growth[]): Growth => ({
  low: pick(...all.map(({ low }) => low)),
  high: pick(...all.map(({ high }) => high)),
});

/** The growth of a value that may be any of these. */
export const either = (...all: readonly Growth[]): Growth => ({
  low: pointwise(Math.min, all).low,
  high: pointwise(Math.max, all).high,
});

/** The growth of an unknown function of these values. A later parameter still outgrows it. */
export function anyFunctionOf(...all: readonly Growth[]): Growth {
  const high = Math.max(0, ...all.flatMap(({ low, high }) => [-low, high]));
  return { low: -high, high };
}

export const negated = ({ low, high }: Growth): Growth => ({ low: -high, high: -low });

function sum(a: Growth, b: Growth): Growth {
  const dominant = (x: number, y: number, ifOpposite: (x: number, y: number) => number) =>
    x === -y ? ifOpposite(x, y) : Math.abs(x) > Math.abs(y) ? x : y;
  return { low: dominant(a.low, b.low, Math.min), high: dominant(a.high, b.high, Math.max) };
}

const isPositive = ({ low, constant = 0 }: Growth): boolean => low > 0 || constant > 0;

/** The growth of the result of an operator, or of a built-in function of numbers. */
export function growthOfOperation(operator: string, operands: readonly Growth[]): Growth {
  const [a, b, c] = operands as readonly [Growth, Growth, Growth];
  const exceeds = (x: Growth, y: Growth) => sum(x, negated(y)).low > 0;
  switch (operator) {
    case "and":
    case "min":
      return pointwise(Math.min, operands);
    case "or":
    case "max":
      return pointwise(Math.max, operands);
    case "not":
    case "negate":
      return negated(a);
    case "implies":
      return pointwise(Math.max, [negated(a), b]);
    case "iff":
      return growthOfOperation("if", [a, b, negated(b)]);
    case "if":
      return becomesTrue(a) ? b : becomesFalse(a) ? c : either(b, c);
    case "<":
    case "<=":
      return truth(exceeds(b, a), exceeds(a, b));
    case ">":
    case ">=":
      return truth(exceeds(a, b), exceeds(b, a));
    case "=":
      return truth(false, exceeds(a, b) || exceeds(b, a));
    case "!=":
      return truth(exceeds(a, b) || exceeds(b, a), false);
    case "+":
      return sum(a, b);
    case "-":
      return sum(a, negated(b));
    case "*":
      return isPositive(a) && isPositive(b) ? sum(a, b) : anyFunctionOf(a, b);
    case "div":
      return isPositive(b) && a.low > b.high ? a : anyFunctionOf(a);
    case "mod":
      return { low: 0, high: anyFunctionOf(b).high };
    default:
      // Nothing is assumed about any other operation.
      return anyFunctionOf(...operands);
  }
}

export function growthOfSize(size: Size, levelOf: Levels): Growth {
  if (typeof size === "boolean") return truth(size, !size);
  if (typeof size === "number") return { ...steady, constant: size };
  if ("parameter" in size) return at(levelOf(size.parameter));
  const { operator, operands } = size;
  // Levels alone cannot compare `2 * Max` with `Max`.
  if (["-", "<", "<=", ">", ">=", "!="].includes(operator)) {
    const terms = linearTerms({ operator: "-", operands }, 1);
    const difference = terms && growthOfSum(terms, levelOf);
    if (difference) return operator === "-" ? difference : growthOfOperation(operator, [difference, steady]);
  }
  return growthOfOperation(
    operator,
    operands.map((operand) => growthOfSize(operand, levelOf)),
  );
}

/** Whether a condition that holds now still holds when the parameters are raised. */
export function staysTrue(condition: Size, levelOf: Levels): boolean {
  const isUnchanged = (size: Size): boolean => {
    if (typeof size !== "object") return true;
    if ("parameter" in size) return levelOf(size.parameter) === 0;
    const isComparison = ["<", "<=", ">", ">=", "=", "!="].includes(size.operator);
    const terms = isComparison ? linearTerms({ operator: "-", operands: size.operands }, 1) : undefined;
    return terms ? growthOfSum(terms, levelOf).low === 0 : size.operands.every(isUnchanged);
  };
  return isUnchanged(condition) || becomesTrue(growthOfSize(condition, levelOf));
}

type Term = readonly [parameter: string, factor: number];

/** The parameters of `factor * size` with their factors. Undefined if it is not linear. */
function linearTerms(size: Size, factor: number): readonly Term[] | undefined {
  if (typeof size !== "object") return [];
  if ("parameter" in size) return [[size.parameter, factor]];
  const [a, b] = size.operands as readonly [Size, Size];
  if (size.operator === "*" && typeof a === "number") return linearTerms(b, factor * a);
  if (size.operator === "*" && typeof b === "number") return linearTerms(a, factor * b);
  if (size.operator !== "+" && size.operator !== "-") return undefined;
  const [left, right] = [linearTerms(a, factor), linearTerms(b, size.operator === "+" ? factor : -factor)];
  return left && right && [...left, ...right];
}

function growthOfSum(terms: readonly Term[], levelOf: Levels): Growth {
  const factors = new Map<string, number>();
  for (const [name, factor] of terms) factors.set(name, (factors.get(name) ?? 0) + factor);
  return [...factors].map(([name, factor]) => at(Math.sign(factor) * levelOf(name))).reduce(sum, steady);
}
