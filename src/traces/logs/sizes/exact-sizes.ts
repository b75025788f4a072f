/** Solves the comparisons that block a run, such as `n + m = Max`, for the parameters in `grow`. */
import { spanText } from "../../../base/source/index.ts";
import type { Label, Machine, State, Value } from "../../../checker/interpreter/index.ts";
import { allCodeIn, type CodeHolder, type Expr } from "../../../language/ir/index.ts";
import type { ModelSource, RaisedBound } from "../witness/instance.ts";
import { valueAt } from "../witness/step-value.ts";
import { variesWith } from "./dimensions.ts";
import { type Comparison, differenceOf } from "./linear-form.ts";

/** A formula, and the point at which it is false. */
export interface FalseFormula {
  readonly formula: Expr;
  readonly machine: Machine;
  readonly state: State;
  readonly label?: Label;
  /** Set if the step may have changed the state before it reached the formula. */
  readonly isStale?: boolean;
}

export const isEquation = ({ operator }: Comparison): boolean => operator === "=" || operator === "!=";

const reads = (source: ModelSource, part: CodeHolder, bound: RaisedBound): boolean =>
  allCodeIn(part).some((code) => code.kind === "literal" && variesWith(source, code, bound));

export const comparisonsWith = (source: ModelSource, part: CodeHolder, bound: RaisedBound): readonly Comparison[] =>
  allCodeIn(part).filter(
    (code): code is Comparison =>
      code.kind === "compare" && code.left.type.kind === "int" && reads(source, code, bound),
  );

/** Returns the nearest value of a parameter that each comparison needs, or NaN if an equation cannot be solved for it. */
export function exactSizes(source: ModelSource, bound: RaisedBound, point: FalseFormula): number[] {
  const { formula, machine, state, label, isStale } = point;
  const comparisons = comparisonsWith(source, formula, bound);
  if (comparisons.length === 0) return [];
  const values = new Map<Expr, Value>();
  const sizes: number[] = [];
  const solve = (comparison: Comparison): void => {
    const { left, right, operator } = comparison;
    const gap = Number(values.get(left)) - Number(values.get(right));
    if (isEquation(comparison) ? gap === 0 : values.get(comparison)) return;
    let slope = 0;
    for (const [term, factor] of differenceOf(comparison, (literal) => reads(source, literal, bound)).terms)
      if (reads(source, term, bound)) slope += spanText(term.span) === bound.name ? factor : Number.NaN;
    const root = bound.to - (gap + (operator === "<" ? 1 : operator === ">" ? -1 : 0)) / slope;
    if (isEquation(comparison) && Number.isNaN(root)) sizes.push(root);
    const size = isEquation(comparison) ? root : root > bound.to ? Math.ceil(root) : Math.floor(root);
    if (Number.isSafeInteger(size) && size >= bound.from) sizes.push(size);
  };
  const evaluated = (expr: Expr, value: Value): void => {
    values.set(expr, value);
    if (expr.kind === "compare" && comparisons.includes(expr)) solve(expr);
  };
  machine.watch({ evaluated, executed: () => {} });
  try {
    const isExact = valueAt(machine, formula, state, label) !== undefined && !isStale;
    return isExact || !comparisons.some(isEquation) ? sizes : [...sizes, Number.NaN];
  } finally {
    machine.watch(undefined);
  }
}
