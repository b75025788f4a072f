/**
 * Tests whether a stuttering step needs a part of a step invariant, as in `old(done) => x = old(x)`. No such step
 * violates the edited invariant, so a probe finds it: a step invariant that always holds, and whose premise has a
 * coverage mark.
 */
import { bool, coverageMarksOf, type Expr, type Model, type Property } from "../../language/ir/index.ts";
import type { Verdict } from "../counterexample/index.ts";

/** Returns the edited property, followed for a step invariant by the probe `not edited and original => True`. */
export function withProbe(edited: Property, original: Expr): readonly Property[] {
  if (edited.kind !== "step invariant") return [edited];
  const node = { type: bool, span: edited.span };
  const fails: Expr = { ...node, kind: "not", operand: edited.formula };
  const premise: Expr = { ...node, kind: "logic", operator: "and", operands: [fails, original] };
  const truth: Expr = { ...node, kind: "literal", value: true };
  return [edited, { ...edited, formula: { ...node, kind: "logic", operator: "implies", operands: [premise, truth] } }];
}

/** `model` has only the properties that `withProbe` has returned. */
export const isProbeCovered = (model: Model, { marks }: Verdict): boolean =>
  coverageMarksOf(model).implications.some(({ property, mark }) => property === 1 && marks?.[mark] === 1);
