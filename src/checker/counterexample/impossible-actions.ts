/**
 * Finds the actions that a model claims to be impossible. The search verifies such a claim, so it is no surprise that they
 * are never enabled. The claims are:
 *
 *     invariant Never: not enabled(abort)
 *     invariant Never: Writers = 1 => not enabled(abort)      // if Writers is 1
 *     on Vote when msg.term > term { assert False, "impossible" }
 */
import { type Action, allCodeIn, type Expr, type Model, type Stmt } from "../../language/ir/index.ts";

/** The value of a condition that depends only on parameters. Undefined for any other. */
type FixedValue = (condition: Expr) => boolean | undefined;

export function impossibleActions(
  { actions, properties, behaviours }: Model,
  fixedValue: FixedValue,
): ReadonlySet<Action> {
  /** The bound variables that take every value of their type. */
  const universal = new Set<number>();

  /** The actions that are disabled in every state in which `expr` has `value`. */
  function disabledIf(expr: Expr, value: boolean): readonly Action[] {
    switch (expr.kind) {
      case "enabled": {
        const { process } = expr;
        const isForAll = !process || (process.kind === "local" && universal.has(process.local.id));
        return !value && isForAll ? expr.actions() : [];
      }
      case "not":
        return disabledIf(expr.operand, !value);
      case "apply":
        return disabledIf(expr.define.body, value);
      case "if": {
        const condition = fixedValue(expr.condition);
        return condition === undefined ? [] : disabledIf(condition ? expr.then : expr.otherwise, value);
      }
      case "quantifier":
        if (expr.quantifier !== (value ? "forall" : "exists")) return [];
        if (expr.binders.some(({ domain }) => domain.kind !== "domain")) return [];
        for (const { local } of expr.binders) universal.add(local.id);
        return disabledIf(expr.body, value);
      case "logic": {
        const { operator, operands } = expr;
        if (operator === "iff") return [];
        const parts = operands.map((part, at) => ({
          part,
          wanted: operator === "implies" && at === 0 ? !value : value,
        }));
        const needsAll = (operator === "and") === value;
        // If one operand suffices, the parameters must rule out all others.
        const possible = parts.filter(({ part, wanted }) => needsAll || fixedValue(part) !== !wanted);
        return needsAll || possible.length === 1
          ? possible.flatMap(({ part, wanted }) => disabledIf(part, wanted))
          : [];
      }
      default:
        // A claim that is not recognized leaves the warning in place.
        return [];
    }
  }

  /** Whether no execution of a block ends without a failed assertion. */
  function alwaysFails(block: readonly Stmt[]): boolean {
    for (const statement of block) {
      if (statement.kind === "assert" && fixedValue(statement.condition) === false) return true;
      if (statement.kind === "call" && alwaysFails(statement.procedure.body)) return true;
      if (allCodeIn([statement]).some(({ kind }) => kind === "leave")) return false;
    }
    return false;
  }

  return new Set([
    ...properties.flatMap(({ kind, formula }) => (kind === "invariant" ? disabledIf(formula, true) : [])),
    ...behaviours.properties.flatMap(({ kind, written }) => {
      const formula = kind === "possible" ? undefined : written?.();
      return formula?.kind === "temporal" && formula.operator === "always"
        ? disabledIf(formula.operands[0]!, true)
        : [];
    }),
    ...actions.filter(({ body }) => alwaysFails(body)),
  ]);
}
