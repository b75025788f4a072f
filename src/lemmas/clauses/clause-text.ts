/** Writes a clause as an implication, such as `∀ p, q ∈ Node: p ∈ q.votes ∧ q.term = t → p.term ≥ t`. */
import { isPartial } from "./atoms.ts";
import type { Clause, Formula, Literal, Term, Variable } from "./formulas.ts";
import type { Sort } from "./sorts.ts";

export interface ClauseText {
  /** Such as `∀ p, q ∈ Node: `, or empty. */
  readonly prefix: string;
  readonly premises: readonly string[];
  /** A formula that needs no parentheses as a conjunct. */
  readonly conclusion: string;
}

/** `taken` has the names that a variable must not have. */
export function clauseText({ variables, excluded }: Clause, taken: ReadonlySet<string>): ClauseText {
  const [best] = excluded.toSorted((a, b) => rankOf(b) - rankOf(a));
  const conclusions = excluded.filter((one) => one === best || (!one.isTrue && rankOf(one) >= ranks.case));
  const premises = excluded.filter((one) => !conclusions.includes(one)).sort((a, b) => rankOf(a) - rankOf(b));
  // The variables are named in the order in which they are read.
  const ordered = new Set([...premises, ...conclusions].flatMap(({ atom }) => atom.variables));
  const writer = new Writer([...ordered], taken);
  const given = new Set(premises.flatMap((one) => writer.conjuncts(one.atom.formula, one.isTrue, true)));
  const disjuncts = conclusions.map((one) => {
    const parts = writer.conjuncts(one.atom.formula, one.isTrue, one.isTrue && conclusions.length === 1);
    if (!one.isTrue || parts.length === 0) return writer.conjuncts(one.atom.formula, true, false).filter((part) => !given.has(part)).join(" ∧ ") || "True";
    for (const guard of parts.slice(0, -1)) given.add(guard);
    return writer.negatedLast;
  });
  void variables;
  const conclusion = disjuncts.length > 1 ? `(${disjuncts.join(" ∨ ")})` : disjuncts[0]!;
  return { prefix: writer.prefix(), premises: [...given], conclusion };
}

/** How well the negation of a literal reads as the conclusion. */
const ranks = { quorum: 9, fact: 8, case: 7, twice: 6.5, comparison: 6, variables: 5, otherCase: 3, flag: 2, premise: 1 };

function rankOf({ atom: { formula }, isTrue }: Literal): number {
  if (formula.kind === "twice") return isTrue ? ranks.twice : ranks.fact;
  if ("left" in formula) {
    const terms = [formula.left, formula.right];
    if (terms.some(isPartial) && formula.kind !== "same") return isTrue ? ranks.premise + 0.5 : ranks.case;
    const rank = terms.some(({ kind }) => kind === "apply") ? ranks.comparison : ranks.variables;
    return formula.kind !== "=" && formula.kind !== "same" ? rank - 0.5 : isTrue ? ranks.otherCase + 0.5 : rank;
  }
  if (formula.kind !== "holds") return ranks.quorum;
  const { kind, optional } = formula.relation;
  if (!isTrue) return kind === "case" ? ranks.case : ranks.fact;
  return kind === "message" ? ranks.premise - 0.5 : optional.length > 0 ? ranks.premise : kind === "case" ? ranks.flag + 0.5 : ranks.flag;
}

const negations = { "=": "≠", same: "≠", "<": "≥", "≤": ">", "≤ 1 +": ">" };
const mirrored: Readonly<Record<string, string>> = { "<": ">", "≥": "≤", "≤": "≥", ">": "<" };

class Writer {
  /** The negation of the last conjunct that `conjuncts` has returned. */
  negatedLast = "";
  readonly #names = new Map<Variable, string>();
  readonly #universal: { readonly sort: Sort; readonly name: string }[] = [];
  readonly #taken: Set<string>;

  constructor(variables: readonly Variable[], taken: ReadonlySet<string>) {
    this.#taken = new Set(taken);
    const sorts = [...new Set(variables.map(({ sort }) => sort))];
    const groups = sorts.map((sort) => variables.filter((one) => one.sort === sort));
    // Each sort gets its initial before any gets a second letter.
    for (let round = 0; groups.some((group) => group[round]); round++)
      for (const group of groups) {
        const variable = group[round];
        if (variable) this.#names.set(variable, this.#fresh(variable.sort, variable.sort.kind === "process" && group.length > 1 && groups.filter((other) => other[0]!.sort.kind === "process").length === 1));
      }
    for (const variable of groups.flat()) this.#universal.push({ sort: variable.sort, name: this.#names.get(variable)! });
  }

  prefix(): string {
    return this.#universal.length > 0 ? `∀ ${bindersText(this.#universal)}: ` : "";
  }

  /** The conjuncts of a formula or of its negation. With `isPremise`, an open operand becomes a universal variable. */
  conjuncts(formula: Formula, isTrue: boolean, isPremise: boolean): readonly string[] {
    const [guards, yes, no] = this.#parts(formula, isPremise && isTrue);
    this.negatedLast = no;
    if (isTrue) return [...new Set(guards), yes];
    return [guards.length > 0 ? `¬(${[...new Set(guards), yes].join(" ∧ ")})` : no];
  }

  /** The guards, the formula, and its negation under the guards. */
  #parts(formula: Formula, isPremise: boolean): readonly [readonly string[], string, string] {
    if ("left" in formula) return this.#comparison(formula);
    if (formula.kind === "and") {
      const parts = formula.literals.flatMap(({ atom, isTrue }) => this.conjuncts(atom.formula, isTrue, false));
      return [[], parts.join(" ∧ "), `¬(${parts.join(" ∧ ")})`];
    }
    if ("variable" in formula) {
      const text = this.#quantified(formula);
      return [[], text, `¬${text}`];
    }
    const relation = formula.kind === "twice" ? formula.relation.twice! : formula.relation;
    const hidden: { sort: Sort; name: string }[] = [];
    const isOpen = (at: number) => !formula.operands[at];
    if (relation.kind === "fact" && relation.term && isOpen(relation.sorts.length - 1)) {
      const holes = formula.operands.slice(0, -1).map((one) => this.#term(one!));
      const set = relation.term.text(holes);
      return [relation.guards.map((guard) => guard.text(holes)), `${set} ≠ {}`, `${set} = {}`];
    }
    const holes = relation.sorts.map((sort, at) => {
      if (!isOpen(at)) return this.#term(formula.operands[at]!);
      if (relation.omittable?.includes(at)) return "";
      hidden.push({ sort, name: this.#fresh(sort, false) });
      return hidden.at(-1)!.name;
    });
    const guards = relation.guards.map((guard) => guard.text(holes));
    if (isPremise && formula.kind === "holds") this.#universal.push(...hidden.splice(0));
    if (hidden.length === 0) return [guards, relation.text(holes, true), relation.text(holes, false)];
    const text = `(∃ ${bindersText(hidden)}: ${relation.text(holes, true)})`;
    return [guards, text, `¬${text}`];
  }

  #quantified({ kind, variable, body }: Extract<Formula, { variable: Variable }>): string {
    const { formula } = body;
    if (kind === "quorum" && formula.kind === "holds" && formula.relation.kind === "fact" && formula.relation.term) {
      const [owners, item] = [formula.operands.slice(0, -1), formula.operands.at(-1)];
      const isPlain = owners.every((one) => one?.kind === "variable" && one !== variable);
      if (item === variable && isPlain && formula.relation.guards.length === 0)
        return `isQuorum(${formula.relation.term.text(owners.map((one) => this.#term(one!)))})`;
    }
    const name = this.#fresh(variable.sort, false);
    this.#names.set(variable, name);
    const text = this.conjuncts(formula, true, false).join(" ∧ ");
    const domain = variable.sort.name;
    return kind === "some" ? `(∃ ${name} ∈ ${domain}: ${text})` : `isQuorum({ ${name} for ${name} in ${domain} where ${text} })`;
  }

  #comparison({ kind, left, right }: Extract<Formula, { left: Term }>): readonly [readonly string[], string, string] {
    const optionOf = (term: Term) => term.kind === "apply" && term.relation.option?.text(term.operands.map((one) => this.#term(one)));
    const comparesOptions = kind === "same" || (kind === "=" && !!optionOf(left) !== !!optionOf(right));
    const guards = [left, right].flatMap((term) => {
      if (term.kind !== "apply") return [];
      const own = term.relation.guards.map((guard) => guard.text(term.operands.map((one) => this.#term(one))));
      return optionOf(term) && !comparesOptions ? [...own, `${optionOf(term)} ≠ None`] : own;
    });
    const side = (term: Term) => (comparesOptions ? optionOf(term) || `Some(${this.#term(term)})` : this.#term(term));
    const [a, b] = [side(left), `${side(right)}${kind === "≤ 1 +" ? " + 1" : ""}`];
    const swaps = comparesOptions && !optionOf(left);
    const text = (operator: string) =>
      operator === ">" || operator === "≥" || swaps ? `${b} ${mirrored[operator] ?? operator} ${a}` : `${a} ${operator} ${b}`;
    return [guards, text(kind === "same" ? "=" : kind[0]!), text(negations[kind])];
  }

  #term(term: Term): string {
    if (term.kind === "variable") return this.#names.get(term)!;
    return term.kind === "number" ? `${term.value}` : term.relation.term!.text(term.operands.map((one) => this.#term(one)));
  }

  /** The initial of the sort, or a letter close to it. Several processes of one type are p, q and r. */
  #fresh({ name }: Sort, isOneOfSeveral: boolean): string {
    const initial = /^[a-z]/i.exec(name)?.[0].toLowerCase() ?? "i";
    const alphabet = "abcdefghijkmnpqrstuvwxyz";
    const later = initial === "n" ? "mkj" : alphabet.slice(alphabet.indexOf(initial) + 1);
    const letters = [...(isOneOfSeveral ? "pqr" : ""), initial, ...later, ...alphabet];
    let chosen = letters.find((letter) => !this.#taken.has(letter));
    for (let count = 1; !chosen || this.#taken.has(chosen); count++) chosen = `${initial}_${count}`;
    this.#taken.add(chosen);
    return chosen;
  }
}

function bindersText(binders: readonly { readonly sort: Sort; readonly name: string }[]): string {
  const namesOf = (sort: Sort) => binders.flatMap((one) => (one.sort === sort ? one.name : [])).join(", ");
  return [...new Set(binders.map(({ sort }) => sort))].map((sort) => `${namesOf(sort)} ∈ ${sort.name}`).join(", ");
}
