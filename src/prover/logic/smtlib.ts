/**
 * Prints assertions in SMT-LIB 2, with the declarations, axioms and triggers that they need. The text depends only on
 * the assertions, so it can be a key of a cache.
 */
import { seen, seenValuesOf, withClauses } from "./clauses.ts";
import {
  type Axiom,
  type FunctionSymbol,
  isLiteral,
  isSize,
  not,
  printedName,
  type Sort,
  type Term,
  True,
} from "./terms.ts";
import { type Candidate, candidatesIn, isMerged, triggersOf } from "./triggers.ts";

/** A bound variable and its printed name. */
type Binder = readonly [Term, string];

/** The printed names of the bound variables. */
type Names = ReadonlyMap<Term, string>;

/** A closed term with a longer text is defined once, and then named. */
const maxRepeatedLength = 60;

/** Z3 delays an instance that weighs more than 10. */
const lazyWeight = 11;

const list = (head: string, items: readonly string[]): string =>
  items.length > 0 ? `(${head} ${items.join(" ")})` : head;

/** The commands that assert these formulas. The constant `value.i` is defined as `observed[i]`. */
export function smtlibOf(assertions: readonly Term[], observed: readonly Term[] = []): string {
  const printer = new Printer();
  const asserted = assertions.filter((one) => one !== True).map((one) => `(assert ${printer.formula(one)})`);
  const values = observed.map(
    (term, at) => `(declare-fun value.${at} () ${term.sort.name})(assert (= value.${at} ${printer.text(term)}))`,
  );
  const axioms = printer.axioms();
  return [...printer.declarations(), ...axioms, ...asserted, ...values].join("\n");
}

class Printer {
  readonly #taken = new Set<string>();
  readonly #sorts = new Map<string, string>();
  readonly #symbols = new Map<FunctionSymbol, string>();
  readonly #closed = new Map<Term, string>();
  readonly #definitions: string[] = [];
  readonly #coefficients = new Set<Term>();
  #variableCount = 0;
  /** Taken from the axiom that is being printed. */
  #defersCycles = false;

  formula(term: Term, names?: Names): string {
    return this.text(hasQuantifier(term) ? withClauses(term) : term, names);
  }

  /** The axioms of the printed symbols. An axiom is omitted if each of its triggers has a symbol that does not occur. */
  axioms(): readonly string[] {
    const lines: string[] = [];
    const visited = new Set<FunctionSymbol>();
    const occurs = (term: Term): boolean =>
      (!term.symbol || this.#symbols.has(term.symbol)) && term.operands.every(occurs);
    let waiting: Axiom[] = [];
    for (let count = -1; count !== this.#symbols.size; ) {
      count = this.#symbols.size;
      for (const symbol of this.#symbols.keys()) {
        if (!visited.has(symbol)) waiting.push(...(symbol.axioms?.(symbol, [...this.#coefficients]) ?? []));
        visited.add(symbol);
      }
      const ready = waiting.filter(({ triggers }) => triggers.some((trigger) => trigger.every(occurs)));
      waiting = waiting.filter((one) => !ready.includes(one));
      lines.push(...ready.map((one) => this.#axiom(one)));
    }
    for (const symbol of [...this.#symbols.keys()]) {
      const marks = seenValuesOf(symbol);
      if (marks && this.#symbols.has(marks.body.symbol!)) lines.push(this.#axiom(marks));
    }
    return lines;
  }

  declarations(): readonly string[] {
    const functions = [...this.#symbols].map(([{ parameters, sort }, name]) => {
      return `(declare-fun ${name} (${parameters.map((one) => this.#sort(one)).join(" ")}) ${this.#sort(sort)})`;
    });
    return [...[...this.#sorts.values()].map((name) => `(declare-sort ${name} 0)`), ...functions, ...this.#definitions];
  }

  text(term: Term, names: Names = new Map()): string {
    if (term.free.length > 0 || term.operands.length === 0) return this.#write(term, names);
    let text = this.#closed.get(term);
    if (text === undefined) {
      text = this.#write(term, new Map());
      if (text.length > maxRepeatedLength) {
        const name = `t${this.#definitions.length}`;
        this.#definitions.push(`(define-fun ${name} () ${this.#sort(term.sort)} ${text})`);
        text = name;
      }
      this.#closed.set(term, text);
    }
    return text;
  }

  #write(term: Term, names: Names): string {
    const { operator, operands, value, symbol } = term;
    const texts = (parts: readonly Term[]) => parts.map((part) => this.text(part, names));
    if (operator === "literal") return typeof value === "number" && value < 0 ? `(- ${-value})` : String(value);
    if (operator === "variable") return names.get(term)!;
    if (operator === "exists") return this.#exists(term, names);
    if (operator === "not" && operands[0]!.operator === "and") return list("or", texts(operands[0]!.operands.map(not)));
    if (operator === "*" && isSize(term)) for (const one of operands.filter(isLiteral)) this.#coefficients.add(one);
    if (symbol && !this.#symbols.has(symbol)) this.#symbols.set(symbol, this.#unique(symbol.name));
    return list(symbol ? this.#symbols.get(symbol)! : operator, texts(operands));
  }

  #axiom({ variables, triggers, body, isVerbatim, isLazy, defersCycles = false }: Axiom): string {
    this.#defersCycles = defersCycles;
    const names = new Map(variables.map((one) => [one, `y${this.#variableCount++}`]));
    const text = isVerbatim ? this.text(body, names) : this.formula(body, names);
    if (variables.length === 0) return `(assert ${text})`;
    const patterns = triggers.map((trigger) => trigger.map((term) => this.text(term, names)).join(" "));
    return `(assert ${this.#quantifier("forall", [...names], text, patterns, isLazy)})`;
  }

  /** Prints nested existentials as one quantifier, as far as `isMerged` allows. */
  #exists(root: Term, outer: Names): string {
    const binders: Binder[] = [];
    const conjuncts = new Set<string>();
    const candidates: Candidate<Binder>[] = [];
    const collect = (term: Term, names: Names): void => {
      const [bound, body] = term.operands as readonly [Term, Term];
      if (term.operator === "and") for (const part of term.operands) collect(part, names);
      else if (
        term.operator === "exists" &&
        isMerged(
          term,
          binders.map(([one]) => one),
        )
      ) {
        const binder = [bound, `y${this.#variableCount++}`] as const;
        binders.push(binder);
        collect(body, new Map([...names, binder]));
      } else {
        conjuncts.add(this.text(term, names));
        const inScope = binders.filter(([one, name]) => names.get(one) === name);
        for (const call of candidatesIn(term))
          candidates.push({
            text: this.text(call, names),
            mentions: inScope.filter(([one]) => call.free.includes(one)),
          });
      }
    };
    collect(root, outer);

    const markOf = (binder: Binder) => this.text(seen(binder[0]), new Map([binder]));
    const patterns = triggersOf(binders, candidates, root.free.length > 0, markOf);
    const body = conjuncts.size > 1 ? list("and", [...conjuncts]) : [...conjuncts][0]!;
    // Without a candidate, `seen` is the trigger, and an inner quantifier marks a new value in each instance.
    const isCyclic = candidates.every(({ mentions }) => mentions.length === 0) && hasQuantifier(root.operands[1]!);
    return this.#quantifier("exists", binders, body, patterns, this.#defersCycles && isCyclic);
  }

  #quantifier(
    word: string,
    binders: readonly Binder[],
    body: string,
    patterns: readonly string[],
    isLazy = false,
  ): string {
    const declared = binders.map(([{ sort }, name]) => `(${name} ${this.#sort(sort)})`).join(" ");
    const annotations =
      patterns.map((pattern) => ` :pattern (${pattern})`).join("") + (isLazy ? ` :weight ${lazyWeight}` : "");
    return `(${word} (${declared}) ${annotations ? `(! ${body}${annotations})` : body})`;
  }

  #sort({ name, role }: Sort): string {
    if (role === "builtin") return name;
    if (!this.#sorts.has(name)) this.#sorts.set(name, this.#unique(name));
    return this.#sorts.get(name)!;
  }

  /** The `$` keeps a user's name apart from those of the solver, such as `seq.len`. */
  #unique(name: string): string {
    const wanted = `$${printedName(name).replace(/[^\w.]/g, "_")}`;
    let text = wanted;
    for (let count = 2; this.#taken.has(text); count++) text = `${wanted}.${count}`;
    this.#taken.add(text);
    return text;
  }
}

const quantified = new WeakMap<Term, boolean>();

function hasQuantifier(term: Term): boolean {
  if (!quantified.has(term)) quantified.set(term, term.operator === "exists" || term.operands.some(hasQuantifier));
  return quantified.get(term)!;
}
