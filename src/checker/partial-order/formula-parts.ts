/**
 * Divides a formula into parts that read less of the state. `∀ p ∈ Node: p.term ≥ 1` has one part per node, so a
 * step of one node is visible to only one part.
 */
import type { Binder, Expr } from "../../language/ir/index.ts";
import { type Context, contextOf } from "./constants.ts";
import type { Analysis } from "./footprints.ts";
import { type Test, testOf } from "./groups.ts";

export interface Part extends Test {
  readonly sought: boolean;
}

/**
 * Returns parts such that `formula` has the value `sought` or fails only if some part has its own or fails. The
 * caller seeks `false` for an invariant, whose parts are its conjuncts, and `true` for a `reachable` claim.
 */
export function partsOfFormula(analysis: Analysis, formula: Expr, sought: boolean): readonly Part[] {
  const { constants } = analysis;
  const splitAll = ([binder, ...rest]: readonly Binder[], context: Context): readonly Context[] | undefined => {
    if (!binder) return [context];
    const lists = constants.split(binder, context)?.map((inner) => splitAll(rest, inner));
    return lists?.every((list) => list !== undefined) ? lists.flat() : undefined;
  };
  const divide = (expr: Expr, value: boolean, context: Context): readonly Part[] => {
    if (expr.kind === "not") return divide(expr.operand, !value, context);
    if (expr.kind === "logic" && expr.operator === (value ? "or" : "and"))
      return expr.operands.flatMap((operand) => divide(operand, value, context));
    if (expr.kind === "quantifier" && expr.quantifier === (value ? "exists" : "forall")) {
      const contexts = splitAll(expr.binders, context);
      if (contexts) return contexts.flatMap((inner) => divide(expr.body, value, inner));
    }
    if (expr.kind === "apply") {
      const { define, self: owner } = expr;
      const inner = constants.called(define.parameters, expr.arguments, context);
      const self = owner ? (constants.evaluate(owner, context) as string | undefined) : context.self;
      if ((self || !owner) && define.parameters.every(({ id }) => inner.locals.has(id)))
        return divide(define.body, value, { ...inner, self });
    }
    return [{ ...testOf(analysis, expr, context), sought: value }];
  };
  return divide(formula, sought, contextOf());
}
