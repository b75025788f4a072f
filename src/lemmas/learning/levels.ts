/**
 * Says which clauses the search may learn: their sizes, and the places in them that each kind of atom may take.
 *
 * The first levels have no existential conclusion other than an unnamed sender. Other such clauses are true, weak and
 * numerous, and the solver often cannot prove them.
 */
import { type Atom, hiddenSortsOf, type Sort, type Variable } from "../clauses/index.ts";

/** The kinds of clause that a search may learn. */
export interface Level {
  /** Limits the number of variables plus the number of literals. */
  readonly cost: number;
  readonly variables: number;
  readonly literals: number;
  /** What a conclusion may leave unnamed. Such lemmas are weak, and the solver often fails to prove them. */
  readonly existentials: "none" | "senders" | "any";
  readonly hasOffsets: boolean;
}

export interface ClauseSize {
  readonly literals: number;
  readonly variables: number;
  /** Whether one of the literals is about a majority. */
  readonly hasQuorum: boolean;
  /** Whether a premise may have a field as an operand. Most such clauses are special cases of one with a variable. */
  readonly hasFieldInPremise: boolean;
}

/** In the order in which they are tried. With majorities, most lemmas say that some process has sent a message. */
export function levelsFor(hasQuorums: boolean): readonly Level[] {
  const first = { existentials: hasQuorums ? "senders" : "none", hasOffsets: false } as const;
  return [
    { cost: 8, variables: 4, literals: 4, ...first },
    { cost: 8, variables: 3, literals: 6, ...first },
    { cost: 7, variables: 4, literals: 4, existentials: "any", hasOffsets: true },
    { cost: 10, variables: 5, literals: 6, existentials: "any", hasOffsets: true },
  ];
}

export const isAboutQuorum = ({ formula }: Atom): boolean => "variable" in formula;

export const hasField = ({ formula }: Atom): boolean =>
  "relation" in formula && formula.operands.some((one) => one?.kind === "apply");

/** Rare atoms are numerous and mostly false, so a clause has at most one of them as a conclusion. */
export function isRare(atom: Atom): boolean {
  const { formula } = atom;
  if (!("relation" in formula)) return isAboutQuorum(atom);
  const given = formula.operands.filter((one) => one !== undefined);
  return hasField(atom) || (formula.relation.kind === "message" ? given.length > 1 : hiddenSortsOf(atom).length > 0);
}

/** A value that is only ordered would give a lemma such as "x is the greatest", which holds by counting if at all. */
export const isAnchorOf = (variable: Variable, { formula, variables }: Atom): boolean =>
  variables.includes(variable) &&
  (variable.sort.kind === "process" ||
    !("left" in formula) ||
    formula.kind === "=" ||
    ![formula.left, formula.right].includes(variable));

export function mayConclude(atom: Atom, existentials: Level["existentials"]): boolean {
  const { formula } = atom;
  if (formula.kind === "twice" || existentials === "any") return formula.kind !== "twice";
  if ("body" in formula) return mayConclude(formula.body, existentials);
  if (formula.kind !== "holds") return true;
  const { kind, omitsField } = formula.relation;
  const mayHide = (sort: Sort) => existentials === "senders" && kind === "message" && sort.kind === "process";
  return !omitsField && hiddenSortsOf(atom).every(mayHide);
}
