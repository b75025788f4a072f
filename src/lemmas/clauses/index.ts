/** The language of the search: relations, the clauses over them, their meaning in one instance, and their text. */

export { atomsOver, hiddenSortsOf, isExistential, needsQuantifier } from "./atoms.ts";
export { clauseText } from "./clause-text.ts";
export * from "./formulas.ts";
export { nameOfLaw, namesOfClause } from "./lemma-names.ts";
export { Names } from "./names.ts";
export * from "./patterns.ts";
export * from "./relation.ts";
export { lowered, type Sort, Sorts } from "./sorts.ts";
export { type Cells, type Environment, type Ground, isTrueIn, Table } from "./table.ts";
