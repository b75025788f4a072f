/**
 * Finds the limits within which a formula requires the state to stay. Raising a limit weakens the formula.
 *
 * `Max` is a limit in `n <= Max`, in `Max - n >= 0`, in `n != Max` and in `n > Max => isApproved`. It is none in
 * `n <= Max => isCheap`, which a larger value strengthens, or in `forall i in Id: i < Max => …`, where `i` is no state.
 */
import type { Span } from "../../../base/source/index.ts";
import {
  allCodeIn,
  type Code,
  calledBodyOf,
  childrenOf,
  declaredSizeOf,
  type Expr,
  isExpr,
  isStateRead,
  type Polarity,
  polarityOf,
} from "../../../language/ir/index.ts";
import { type LocalValues, localValuesIn } from "./local-values.ts";

/** Returns the places at which the limits are written. */
export function limitsOf(formula: Expr): readonly Span[] {
  const valuesOf = localValuesIn(formula);
  const limitsIn = (low: Expr, high: Expr): readonly Span[] =>
    dependsOnState([low, high], valuesOf)
      ? [...constantsIn(high, true, valuesOf), ...constantsIn(low, false, valuesOf)]
      : [];
  return signedParts(formula, true, partsOfFormula).flatMap(([code, isWanted]) => {
    if (code.kind === "compare") {
      const { operator, left, right } = code;
      if (/^[<>]/.test(operator))
        return operator.startsWith("<") === isWanted ? limitsIn(left, right) : limitsIn(right, left);
      return (operator === "!=") === isWanted ? [...limitsIn(left, right), ...limitsIn(right, left)] : [];
    }
    if (code.kind !== "setOperation" || code.operator !== (isWanted ? "in" : "notin")) return [];
    const { left, right } = code;
    if (repeatsType(left, right)) return [];
    if (right.kind === "range") return [...limitsIn(right.low, left), ...limitsIn(left, right.high)];
    const size = right.kind === "domain" && right.of.kind === "int" && declaredSizeOf(right.of)?.size;
    return size && dependsOnState([left], valuesOf) ? [size] : [];
  });
}

/** Whether `value in set` only states the type of the value, as a `TypeOK` does. */
function repeatsType({ type }: Expr, set: Expr): boolean {
  const item = set.type.kind === "set" ? set.type.item : undefined;
  return type.kind === "int" && item?.kind === "int" && type.high === item.high && type.low >= item.low;
}

function dependsOnState(operands: readonly Expr[], valuesOf: LocalValues): boolean {
  const parts = new Set(allCodeIn(operands));
  for (const part of parts) for (const source of allCodeIn(valuesOf(part))) parts.add(source);
  return [...parts].some((part) => isExpr(part) && isStateRead(part));
}

const isConstant = ({ kind, type }: Expr): boolean => kind !== "local" && type.kind === "int" && type.low === type.high;

/** The constants that move an integer up, or else down, if a parameter in them is raised. A negative constant falls. */
function constantsIn(whole: Expr, isUp: boolean, valuesOf: LocalValues): readonly Span[] {
  const termsOf = (code: Code): readonly Part[] => {
    if (!isExpr(code) || code.type.kind !== "int" || code.kind === "index" || isConstant(code)) return [];
    if (code.kind === "read")
      return code.variable.storage === "ghost" ? [[code.variable.initial.value, "positive"]] : [];
    const isInverse = (part: Code) =>
      code.kind === "negate" ||
      (code.kind === "arithmetic" && ["-", "div"].includes(code.operator) && part === code.right);
    const parts = code.kind === "apply" ? calledBodyOf(code) : [...childrenOf(code), ...valuesOf(code)];
    return parts.map((part) => [part, isInverse(part) ? "negative" : "positive"]);
  };
  return signedParts(whole, isUp, termsOf).flatMap(([code, sign]) =>
    isExpr(code) && isConstant(code) && (sign || (code.type.kind === "int" && code.type.low < 0)) ? code.span : [],
  );
}

type Part = readonly [Code, Polarity];

/** The parts of `whole` at any depth, each with `sign`, its opposite or both, by the polarities on the way. */
function signedParts(
  whole: Code,
  sign: boolean,
  partsOf: (code: Code) => readonly Part[],
): readonly (readonly [Code, boolean])[] {
  const found: [Code, boolean][] = [];
  const [positive, negative] = [new Set<Code>(), new Set<Code>()];
  const visit = (code: Code, isPositive: boolean): void => {
    const visited = isPositive ? positive : negative;
    if (visited.has(code)) return;
    visited.add(code);
    found.push([code, isPositive]);
    for (const [part, polarity] of partsOf(code)) {
      if (polarity !== "negative") visit(part, isPositive);
      if (polarity !== "positive") visit(part, !isPositive);
    }
  };
  visit(whole, sign);
  return found;
}

const partsOfFormula = (code: Code): readonly Part[] => [
  ...childrenOf(code).map((part, at): Part => [part, polarityOfPart(code, part, at)]),
  ...calledBodyOf(code).map((part): Part => [part, "positive"]),
];

function polarityOfPart(code: Code, part: Code, at: number): Polarity {
  if (code.kind === "logic" || code.kind === "not") return polarityOf(code, at);
  if (code.kind === "quantifier" || code.kind === "letIn") return part === code.body ? "positive" : "none";
  if (code.kind === "if") return part === code.condition ? "none" : "positive";
  return code.kind === "match" && part !== code.subject ? "positive" : "none";
}
