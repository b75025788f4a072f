/** Removes functions from a formula, at the price of saying less. */
import { cached } from "../../base/support/index.ts";
import { all, and, bind, type FunctionSymbol, literal, not, or, symbolsIn, type Term } from "./terms.ts";

/**
 * A formula that `formula` implies, and that has no symbol which `isUnknown`. For example, with u unknown,
 * `x < 3 ∧ ¬(x = u)` becomes `x < 3`.
 */
export function weakened(formula: Term, isUnknown: (symbol: FunctionSymbol) => boolean): Term {
  const done = new Map<number, Term>();
  const convert = (term: Term, isPositive: boolean): Term => {
    if (![...symbolsIn([term])].some(isUnknown)) return term;
    const [first, second, third] = term.operands as readonly [Term, Term, Term];
    if (term.operator === "not") return not(visit(first, !isPositive));
    if (term.operator === "and") return all(term.operands.map((part) => visit(part, isPositive)));
    if (term.operator === "exists") return bind(first, visit(second, isPositive));
    if (term.operator === "ite") return visit(or(and(first, second), and(not(first), third)), isPositive);
    return literal(isPositive);
  };
  const visit = (term: Term, isPositive: boolean): Term =>
    cached(done, 2 * term.id + Number(isPositive), () => convert(term, isPositive));
  return visit(formula, true);
}
