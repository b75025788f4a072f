/** Splits a term into cases: it equals `ite(c, replaced(term, c, True), replaced(term, c, False))`. */
import { cached } from "../../base/support/index.ts";
import { Bool, rebuild, type Term } from "./terms.ts";

/** The first condition that chooses between two formulas in `root`, and has no variable that is bound in `root`. */
export function outerConditionIn(root: Term): Term | undefined {
  const parts = new Set([root]);
  for (const { operator, sort, operands } of parts) {
    if (operator === "ite" && sort === Bool && operands[0]!.free.every((one) => root.free.includes(one)))
      return operands[0];
    for (const operand of operands) parts.add(operand);
  }
  return undefined;
}

/** Replaces each occurrence of `condition` in which its variables are free. */
export function replaced(root: Term, condition: Term, by: Term): Term {
  const done = new Map([[condition, by]]);
  const visit = (term: Term): Term =>
    condition.free.every((one) => term.free.includes(one))
      ? cached(done, term, () => rebuild(term, term.operands.map(visit)))
      : term;
  return visit(root);
}
