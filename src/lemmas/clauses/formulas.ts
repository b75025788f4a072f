/**
 * The formulas from which lemmas are built. A lemma is a clause: it says that some literals are never true together.
 */
import { cached } from "../../base/support/index.ts";
import type { Relation } from "./relation.ts";
import type { Sort } from "./sorts.ts";

export interface Variable {
  readonly kind: "variable";
  readonly sort: Sort;
  /** Its index in an environment. */
  readonly slot: number;
}

export type Term =
  | Variable
  | { readonly kind: "number"; readonly value: number }
  | { readonly kind: "apply"; readonly relation: Relation; readonly operands: readonly Term[] };

/** An operand that is undefined is left open: the formula holds if it does for some value. */
export type Formula =
  | { readonly kind: "holds"; readonly relation: Relation; readonly operands: readonly (Term | undefined)[] }
  /** At least two messages match. */
  | { readonly kind: "twice"; readonly relation: Relation; readonly operands: readonly (Term | undefined)[] }
  /** False if a term has no value. `same` compares options, and is also true if both are None. */
  | { readonly kind: "=" | "same" | "<" | "≤" | "≤ 1 +"; readonly left: Term; readonly right: Term }
  | { readonly kind: "and"; readonly literals: readonly Literal[] }
  /** `body` holds for some value of the variable, or for more than half of them. */
  | { readonly kind: "some" | "quorum"; readonly variable: Variable; readonly body: Atom };

export interface Atom {
  readonly formula: Formula;
  /** The free variables, in the order of their first occurrence. */
  readonly variables: readonly Variable[];
  /** Atoms have the same shape if they differ only in the names of their variables. */
  readonly shape: number;
  readonly relations: readonly Relation[];
  /** How hard it is to read. */
  readonly weight: number;
}

export interface Literal {
  readonly atom: Atom;
  readonly isTrue: boolean;
}

export interface Clause {
  readonly variables: readonly Variable[];
  /** In no state are they all true, for any values of the variables. */
  readonly excluded: readonly Literal[];
}

/** A clause has at most this many variables of one sort, including one that a quorum binds. */
export const slotsPerSort = 5;

/** Set if the clause states a law. */
export const lawOf = ({ excluded }: Clause): Relation["law"] => excluded[0]!.atom.relations[0]?.law;

export const weightOf = ({ variables, excluded }: Clause): number =>
  excluded.reduce((sum, { atom }) => sum + 1 + atom.weight / 4, variables.length);

/** The same for clauses that differ only in the names of their variables, and for a few others. */
export const keyOfClause = ({ excluded, variables }: Clause): string =>
  `${variables.length} ${excluded.map(({ atom, isTrue }) => (isTrue ? atom.shape : ~atom.shape)).sort()}`;

/** Creates each variable and atom once. */
export class Formulas {
  readonly #variables = new Map<number, Variable>();
  readonly #atoms = new Map<string, Atom>();
  readonly #shapes = new Map<string, number>();
  readonly #relations = new Map<Relation, number>();

  variable(sort: Sort, index: number): Variable {
    const slot = sort.id * slotsPerSort + index;
    return cached(this.#variables, slot, () => ({ kind: "variable", sort, slot }));
  }

  atom(formula: Formula): Atom {
    const variables: Variable[] = [];
    const relations = new Set<Relation>();
    const bound = new Set<Variable>();
    let weight = 0;
    const applied = (relation: Relation, operands: readonly (Term | undefined)[]): string => {
      relations.add(relation);
      weight += 1 + relation.guards.length;
      return `${cached(this.#relations, relation, () => this.#relations.size)}(${operands.map(termKey)})`;
    };
    const termKey = (term: Term | undefined): string => {
      if (!term) return "_";
      weight += 0.1;
      if (term.kind !== "variable")
        return term.kind === "number" ? `${term.value}` : applied(term.relation, term.operands);
      if (bound.has(term)) return `b${term.slot}`;
      if (!variables.includes(term)) variables.push(term);
      return `v${variables.indexOf(term)}:${term.sort.id}`;
    };
    const key = (part: Formula): string => {
      if ("relation" in part) return `${part.kind} ${applied(part.relation, part.operands)}`;
      if ("left" in part) return `${termKey(part.left)} ${part.kind} ${termKey(part.right)}`;
      if (part.kind === "and") return `(${part.literals.map(({ atom, isTrue }) => `${isTrue} ${key(atom.formula)}`)})`;
      bound.add(part.variable);
      return `${part.kind} ${part.variable.slot} ${key(part.body.formula)}`;
    };
    const shape = cached(this.#shapes, key(formula), () => this.#shapes.size);
    const name = `${shape} ${variables.map(({ slot }) => slot)}`;
    return cached(this.#atoms, name, () => ({ formula, variables, shape, relations: [...relations], weight }));
  }
}
