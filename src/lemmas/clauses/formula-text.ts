/** Writes the atoms of one clause, and names its variables. */
import type { Formula, Term, Variable } from "./formulas.ts";
import type { Names } from "./names.ts";
import type { Sort } from "./sorts.ts";

/** The formula is the conjunction of `guards` and `yes`. If the guards hold, `no` is its negation. */
interface FormulaText {
  readonly guards: readonly string[];
  readonly yes: string;
  readonly no: string;
}

interface Binder {
  readonly sort: Sort;
  readonly name: string;
}

type Comparison = Extract<Formula, { left: Term }>;

const isOption = (term: Term): boolean => term.kind === "apply" && !!term.relation.option;

/** Whether it is written like `p.token = q.token` or `p.vote = Some(v)`, and so needs no test for None. */
export const isAboutOptions = ({ kind, left, right }: Comparison): boolean =>
  kind === "same" || (kind === "=" && isOption(left) !== isOption(right));

export class FormulaWriter {
  readonly #names = new Map<Variable, string>();
  readonly #universal: Binder[];
  readonly #values: ReadonlyMap<Variable, Term>;
  readonly #nameFor: ReturnType<Names["variables"]>;

  /** `variables` are in the order in which they are read. Those in `values` are replaced. */
  constructor(variables: readonly Variable[], values: ReadonlyMap<Variable, Term>, names: Names) {
    this.#values = values;
    this.#nameFor = names.variables();
    const processes = variables.filter(({ sort }) => sort.kind === "process");
    const arePeers = processes.length > 1 && processes.every(({ sort }) => sort === processes[0]!.sort);
    const isFirst = (variable: Variable) => variables.find(({ sort }) => sort === variable.sort) === variable;
    // Each sort gets its initial before any gets a second letter.
    for (const variable of [...variables.filter(isFirst), ...variables.filter((one) => !isFirst(one))])
      this.#names.set(variable, this.#nameFor(variable.sort, arePeers && processes.includes(variable) ? "pqr" : ""));
    this.#universal = variables.map((variable) => ({ sort: variable.sort, name: this.#names.get(variable)! }));
  }

  /** The quantifier of the clause. The caller writes all formulas first. */
  prefix(): string {
    return this.#universal.length > 0 ? `∀ ${bindersText(this.#universal)}: ` : "";
  }

  /** With `isExcluded`, the clause negates the formula, so an open operand becomes one of the clause's variables. */
  write(formula: Formula, isExcluded: boolean): FormulaText {
    if ("left" in formula) return this.#comparison(formula);
    if ("relation" in formula) return this.#relation(formula, isExcluded);
    const yes = formula.kind === "and" ? this.#conjunction(formula) : this.#quantified(formula);
    return { guards: [], yes, no: `¬(${yes})` };
  }

  #conjunction(formula: Formula, isTrue = true): string {
    if (formula.kind === "and")
      return formula.literals.map((one) => this.#conjunction(one.atom.formula, one.isTrue)).join(" ∧ ");
    const { guards, yes, no } = this.write(formula, false);
    const whole = [...new Set(guards), yes].join(" ∧ ");
    return isTrue ? whole : guards.length > 0 ? `¬(${whole})` : no;
  }

  #relation(formula: Extract<Formula, { operands: unknown }>, isExcluded: boolean): FormulaText {
    const relation = formula.kind === "twice" ? formula.relation.twice! : formula.relation;
    const { operands } = formula;
    const guardsFor = (holes: readonly string[]) => relation.guards.map((guard) => guard.text(holes));
    if (relation.kind === "fact" && relation.term && !operands.at(-1)) {
      const holes = operands.slice(0, -1).map((one) => this.#term(one!));
      const set = relation.term.text(holes);
      return { guards: guardsFor(holes), yes: `${set} ≠ {}`, no: `${set} = {}` };
    }
    const hidden: Binder[] = [];
    const holes = relation.sorts.map((sort, at) => {
      if (operands[at]) return this.#term(operands[at]);
      if (relation.omittable?.includes(at)) return "";
      hidden.push({ sort, name: this.#nameFor(sort) });
      return hidden.at(-1)!.name;
    });
    if (isExcluded) this.#universal.push(...hidden.splice(0));
    const [guards, yes] = [guardsFor(holes), relation.text(holes, true)];
    if (hidden.length === 0) return { guards, yes, no: relation.text(holes, false) };
    const some = `(∃ ${bindersText(hidden)}: ${yes})`;
    return { guards, yes: some, no: `¬${some}` };
  }

  #quantified({ kind, variable, body: { formula } }: Extract<Formula, { variable: Variable }>): string {
    if (kind === "quorum" && formula.kind === "holds" && formula.relation.kind === "fact" && formula.relation.term) {
      const owners = formula.operands.slice(0, -1);
      const isWholeSet =
        formula.operands.at(-1) === variable && owners.every((one) => one?.kind === "variable" && one !== variable);
      if (isWholeSet && formula.relation.guards.length === 0)
        return `isQuorum(${formula.relation.term.text(owners.map((one) => this.#term(one!)))})`;
    }
    const [name, domain] = [this.#nameFor(variable.sort), variable.sort.name];
    this.#names.set(variable, name);
    const body = this.#conjunction(formula);
    return kind === "some"
      ? `(∃ ${name} ∈ ${domain}: ${body})`
      : `isQuorum({ ${name} for ${name} in ${domain} where ${body} })`;
  }

  #comparison(formula: Comparison): FormulaText {
    const { kind, left, right } = formula;
    const holesOf = (term: Term) => (term.kind === "apply" ? term.operands.map((one) => this.#term(one)) : []);
    const optionOf = (term: Term) => term.kind === "apply" && term.relation.option?.text(holesOf(term));
    const guards = [left, right].flatMap((term) => [
      ...(term.kind === "apply" ? term.relation.guards.map((guard) => guard.text(holesOf(term))) : []),
      ...(isOption(term) && !isAboutOptions(formula) ? [`${optionOf(term)} ≠ None`] : []),
    ]);
    const sides = isAboutOptions(formula)
      ? (isOption(left) ? [left, right] : [right, left]).map((term) => optionOf(term) || `Some(${this.#term(term)})`)
      : [this.#term(left), this.#term(right)];
    const [a, b] = [sides[0], kind === "≤ 1 +" ? `${sides[1]} + 1` : sides[1]];
    if (kind === "=" || kind === "same") {
      const positionOf = (text: string | undefined) => this.#universal.findIndex(({ name }) => name === text);
      const [first, second] = positionOf(b) >= 0 && positionOf(b) < positionOf(a) ? [b, a] : [a, b];
      return { guards, yes: `${first} = ${second}`, no: `${first} ≠ ${second}` };
    }
    return kind === "<"
      ? { guards, yes: `${a} < ${b}`, no: `${b} ≤ ${a}` }
      : { guards, yes: `${a} ≤ ${b}`, no: `${b} < ${a}` };
  }

  #term(term: Term): string {
    if (term.kind === "number") return `${term.value}`;
    if (term.kind === "apply") return term.relation.term!.text(term.operands.map((one) => this.#term(one)));
    return this.#values.has(term) ? this.#term(this.#values.get(term)!) : this.#names.get(term)!;
  }
}

function bindersText(binders: readonly Binder[]): string {
  const namesOf = (sort: Sort) => binders.flatMap((one) => (one.sort === sort ? one.name : [])).join(", ");
  return [...new Set(binders.map(({ sort }) => sort))].map((sort) => `${namesOf(sort)} ∈ ${sort.name}`).join(", ");
}
