/**
 * Finds the limits within which a formula requires the state to stay. Raising a limit weakens the formula.
 *
 * `Max` is a limit in `n <= Max`, in `Max - n >= 0`, in `n != Max` and in `n > Max => isApproved`. It is none in
 * `n <= Max => isCheap`, which a larger value strengthens, or in `forall i in Id: i < Max => …`, where `i` grows with it.
 */
import { type Span, spanText } from "../../../base/source/index.ts";
import {
  allCodeIn,
  type Code,
  calledBodyOf,
  childrenOf,
  declaredSizeOf,
  type Expr,
  isExpr,
  isFixed,
  isStateRead,
  type Polarity,
  polarityOf,
  type Type,
} from "../../../language/ir/index.ts";
import { type LocalValues, localValuesIn } from "./local-values.ts";

/** Returns the places at which the limits are written. */
export function limitsOf(formula: Expr): readonly Span[] {
  const valuesOf = localValuesIn(formula);
  const limitsIn = (low: Expr, high: Expr): readonly Span[] =>
    mayExceed(low.type, high.type) || dependsOnState([low, high], valuesOf)
      ? [...constantsIn(high, true, valuesOf), ...constantsIn(low, false, valuesOf)]
      : [];
  const claims = unconditionalPartsOf(formula);
  return signedParts(formula, true, partsOfFormula).flatMap(([code, isWanted]) => {
    if (code.kind === "compare") {
      const { operator, left, right } = code;
      if (!/^[<>]/.test(operator)) return [...limitsIn(left, right), ...limitsIn(right, left)];
      return operator.startsWith("<") === isWanted ? limitsIn(left, right) : limitsIn(right, left);
    }
    if (code.kind !== "setOperation" || !(isWanted ? ["in", "subset"] : ["notin"]).includes(code.operator)) return [];
    const { left, right } = code;
    const type = left.type.kind === "set" ? left.type.item : left.type;
    if (repeatsType(right, type) && (claims.includes(code) || !dependsOnState([left], valuesOf))) return [];
    return right.kind === "range"
      ? [...limitsIn(right.low, left), ...limitsIn(left, right.high)]
      : (sizeOf(right) ?? (isFixed(right) ? right.span : []));
  });
}

/** Whether the range of one side of `low <= high` goes beyond the other side, which is a constant. */
function mayExceed(low: Type, high: Type): boolean {
  if (low.kind !== "int" || high.kind !== "int" || low.high <= high.low) return false;
  return high.low === high.high || (low.low === low.high && low.low < 0);
}

/** The parts that must hold in every state. A membership among them may only repeat a type, as a `TypeOK` does. */
function unconditionalPartsOf(formula: Expr): readonly Code[] {
  if (formula.kind === "logic" && formula.operator === "and") return formula.operands.flatMap(unconditionalPartsOf);
  if (formula.kind === "apply") return unconditionalPartsOf(formula.define.body);
  return formula.kind === "quantifier" ? unconditionalPartsOf(formula.body) : [formula];
}

/** Where the size of a range of integers is written. */
function sizeOf(set: Expr): Span | undefined {
  if (set.kind === "domain" && set.of.kind === "int") return declaredSizeOf(set.of)?.size ?? set.span;
  return set.kind === "range" ? set.high.span : undefined;
}

/** Whether a range ends as `type` is written to end, and has no negative lower end that restricts it. */
function repeatsType(set: Expr, type: Type): boolean {
  const item = set.type.kind === "set" ? set.type.item : undefined;
  if (type.kind !== "int" || item?.kind !== "int" || (item.low < 0 && item.low > type.low)) return false;
  const [end, declared] = [sizeOf(set), declaredSizeOf(type)?.size].map(
    (span) => span && spanText(span).replace(/^.*\.\.|\s/g, ""),
  );
  return end !== undefined && end === declared;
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
    if (!isExpr(code) || code.type.kind !== "int" || ["index", "aggregate"].includes(code.kind) || isConstant(code))
      return [];
    if (code.kind === "read")
      return code.variable.storage === "ghost" ? [[code.variable.initial.value, "positive"]] : [];
    const isInverse = (part: Code) =>
      code.kind === "negate" ||
      (code.kind === "arithmetic" && ["-", "div"].includes(code.operator) && part === code.right);
    const parts = code.kind === "apply" ? calledBodyOf(code) : [...childrenOf(code), ...valuesOf(code)];
    return parts.map((part) => [part, isInverse(part) ? "negative" : "positive"]);
  };
  return signedParts(whole, isUp, termsOf).flatMap(([code, sign]) => {
    // As in `len(Slot)`.
    if (sign && code.kind === "builtin" && code.arguments[0]?.kind === "domain") return sizeOf(code.arguments[0]) ?? [];
    return isExpr(code) && isConstant(code) && (sign || (code.type.kind === "int" && code.type.low < 0))
      ? code.span
      : [];
  });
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
