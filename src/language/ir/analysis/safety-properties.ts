/** Finds what can be decided about a model in single states and steps, besides its declared invariants. */

import type { Span } from "../../../base/source/index.ts";
import type { Formula } from "../model/behaviours.ts";
import { literalOf } from "../model/builders.ts";
import type { Expr, Model, Property } from "../model/model.ts";
import { allCodeIn } from "../model/traversal.ts";
import { bool } from "../model/types.ts";

export const hasAssertions = ({ actions }: Model): boolean => allCodeIn(actions).some(({ kind }) => kind === "assert");

/** Turns each temporal property of the form `always P`, or a conjunction of these, into an invariant with its name. */
export function withAlwaysAsInvariants(model: Model): Model {
  const { behaviours } = model;
  const invariants = behaviours.properties.flatMap(
    ({ name, kind, formula, theory, cites, span }): readonly Property[] => {
      const predicate =
        kind !== "possible" && kind !== "refinement" && predicateOf(formula, false, behaviours.atoms, span);
      return predicate ? [{ name, kind: "invariant", formula: predicate, theory, cites, span }] : [];
    },
  );
  if (invariants.length === 0) return model;
  const others = behaviours.properties.filter(({ name }) => !invariants.some((one) => one.name === name));
  return {
    ...model,
    properties: [...model.properties, ...invariants],
    behaviours: { ...behaviours, properties: others },
  };
}

/** `isInside` says whether the formula is a part of the operand of `always`. */
function predicateOf(formula: Formula, isInside: boolean, atoms: readonly Expr[], span: Span): Expr | undefined {
  if (formula.kind === "constant") return literalOf(formula.value, span);
  if (formula.kind === "and" || (formula.kind === "or" && isInside)) {
    const operands = formula.operands.flatMap((operand) => predicateOf(operand, isInside, atoms, span) ?? []);
    return operands.length === formula.operands.length
      ? { kind: "logic", operator: formula.kind, operands, type: bool, span }
      : undefined;
  }
  if (!isInside) return formula.kind === "always" ? predicateOf(formula.operand, true, atoms, span) : undefined;
  if (formula.kind === "state") return atoms[formula.atom];
  const operand = formula.kind === "not" ? predicateOf(formula.operand, true, atoms, span) : undefined;
  return operand && { kind: "not", operand, type: bool, span };
}
