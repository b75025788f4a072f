/** Lists the atoms that can be written with some relations and variables. */
import type { Atom, Formula, Formulas, Literal, Term, Variable } from "./formulas.ts";
import { combinations } from "./patterns.ts";
import type { Relation } from "./relation.ts";
import type { Sort } from "./sorts.ts";

type Application = Extract<Term, { kind: "apply" }>;

export const sortOf = (term: Exclude<Term, { kind: "number" }>): Sort =>
  term.kind === "variable" ? term.sort : term.relation.sorts.at(-1)!;

export const isPartial = (term: Term): boolean =>
  term.kind === "apply" && (term.relation.guards.length > 0 || !!term.relation.option);

/** Whether an operand is open that the text cannot simply omit. */
export const needsQuantifier = ({ omittable }: Relation, operands: readonly (Term | undefined)[]): boolean =>
  operands.some((one, at) => !one && !omittable?.includes(at));

/** With `hasOffsets`, the atoms include `x ≤ y + 1`. */
export function atomsOver(
  relations: readonly Relation[],
  variables: readonly Variable[],
  formulas: Formulas,
  hasOffsets = false,
): readonly Atom[] {
  const variablesOf = (sort: Sort) => variables.filter((one) => one.sort === sort);
  const functions = relations.filter(({ kind }) => kind === "function");
  const reads = functions.flatMap((relation) =>
    combinations(relation.sorts.slice(0, -1).map(variablesOf)).map(
      (operands): Application => ({ kind: "apply", relation, operands }),
    ),
  );
  const fields = reads.filter((read) => !isPartial(read) && read.operands.length <= 1);
  const found: Formula[] = comparisons([...reads, ...variables], hasOffsets);
  for (const relation of relations) {
    const { kind, sorts, optional, twice } = relation;
    const isFunction = kind === "function";
    const choices = sorts.map((sort, at) => [
      ...variablesOf(sort),
      ...(isFunction && at === sorts.length - 1
        ? []
        : fields.filter((read) => sortOf(read) === sort && read.relation !== relation)),
      ...(optional.includes(at) ? [undefined] : []),
    ]);
    for (const operands of combinations(choices)) {
      const used = operands.filter((one) => one?.kind === "apply");
      // Several fields must belong to one process. A function of plain variables is among the comparisons.
      if (used.length > 2 || new Set(used.map((one) => one.operands[0])).size > 1) continue;
      if (isFunction && used.length === 0) continue;
      found.push({ kind: "holds", relation, operands });
      // `copies` counts over the parts that its pattern omits, but not over a variable inside a part.
      if (twice && used.length === 0 && !needsQuantifier(relation, operands))
        found.push({ kind: "twice", relation, operands });
    }
  }
  return found.map((formula) => formulas.atom(formula));
}

function comparisons(terms: readonly (Application | Variable)[], hasOffsets: boolean): Formula[] {
  const isOption = (term: Term) => term.kind === "apply" && !!term.relation.option && term.relation.guards.length === 0;
  return terms.flatMap((left, at) => {
    const { family, isOrdered, constants, kind } = sortOf(left);
    const found: Formula[] = constants.map((value) => ({ kind: "=", left, right: { kind: "number", value } }));
    for (const right of terms.slice(at + 1)) {
      if (sortOf(right).family !== family) continue;
      found.push({ kind: isOption(left) && isOption(right) ? "same" : "=", left, right });
      const orders: ("<" | "≤" | "≤ 1 +")[] = isOrdered ? ["<"] : [];
      if (isOrdered && (isPartial(left) || isPartial(right))) orders.push("≤");
      if (hasOffsets && kind === "number") orders.push("≤ 1 +");
      for (const order of orders) found.push({ kind: order, left, right }, { kind: order, left: right, right: left });
    }
    return found;
  });
}

/** The sorts of the values that the atom says exist, without naming them. */
export const hiddenSortsOf = ({ formula }: Atom): readonly Sort[] =>
  "relation" in formula ? formula.relation.sorts.filter((_, at) => !formula.operands[at]) : [];

/** Whether a clause that excludes this literal has an existential quantifier, apart from those of majorities. */
export const isExistential = ({ atom, isTrue }: Literal): boolean =>
  atom.relations.some(({ hasQuantifier }) => hasQuantifier) || (!isTrue && hiddenSortsOf(atom).length > 0);
