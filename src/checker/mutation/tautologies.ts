/** Finds the temporal properties that every sequence of well-typed states satisfies. */
import { bool, type Expr, type Formula, type Model, type TemporalProperty } from "../../language/ir/index.ts";
import { couldFail } from "../counterexample/index.ts";
import { trueInEveryState } from "../interpreter/index.ts";

/** `couldFail` treats atoms as independent. A sufficient state formula covers `A leadsto B` where `A` implies `B`. */
export function temporalTautologies(model: Model, maxWork: number): readonly TemporalProperty[] {
  const properties = model.behaviours.properties.filter(({ kind, theory }) => kind === "property" && !theory);
  const conditions = properties.map((property) => sufficientCondition(property, model.behaviours.atoms));
  const valid = trueInEveryState(model, conditions, maxWork);
  return properties.filter(({ name }, at) => valid.includes(conditions[at]!) || couldFail(model, name) === false);
}

/** Returns a state formula that implies the property if it is true in every state. */
function sufficientCondition({ formula, span }: TemporalProperty, atoms: readonly Expr[]): Expr {
  const node = { type: bool, span };
  const never: Expr = { ...node, kind: "literal", value: false };
  // Inside `or`, a part is not known to hold in later states too.
  const visit = (part: Formula, isPositive: boolean, isEverywhere: boolean): Expr => {
    switch (part.kind) {
      case "constant":
        return { ...node, kind: "literal", value: part.value === isPositive };
      case "state":
        return isPositive ? atoms[part.atom]! : { ...node, kind: "not", operand: atoms[part.atom]! };
      case "not":
        return visit(part.operand, !isPositive, isEverywhere);
      case "and":
      case "or": {
        const operator = (part.kind === "and") === isPositive ? "and" : "or";
        const operands = part.operands.map((one) => visit(one, isPositive, isEverywhere && operator === "and"));
        return { ...node, kind: "logic", operator, operands };
      }
      case "always":
      case "eventually":
        return isEverywhere || (part.kind === "eventually") === isPositive
          ? visit(part.operand, isPositive, isEverywhere)
          : never;
      case "until":
        return isPositive ? visit(part.right, true, isEverywhere) : never;
      case "taken":
      case "canReach":
        return never;
    }
  };
  return visit(formula, true, true);
}
