/** The language of the search: relations that describe a state, clauses over them, their meaning and their text. */

export { atomsOver, hiddenSortsOf } from "./atoms.ts";
export { type ClauseText, clauseText } from "./clause-text.ts";
export * from "./formulas.ts";
export { combinations, hole, joined, type Pattern } from "./patterns.ts";
export { closedFormulaOf, formulaOf, holesOf, ofValue, ownerOf, type Relation, relationsOf, test } from "./relations.ts";
export { lowered, type Sort, Sorts } from "./sorts.ts";
export { type Cells, type Environment, type Ground, isTrueIn, Table } from "./table.ts";
